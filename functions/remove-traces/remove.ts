/**
 * What a cluster leaves behind when its tasks are gone: names in Cloud Map, looked for by name, because a clean-up that came too early may
 * have left some that no record has; its database in Aurora; and every revision of its task definitions. Throws while Cloud Map still takes addresses away.
 */
import { deregisterAll, findHosts, removeHost, type Namespace } from '../common/aws/discovery.ts';
import { deregisterFamily } from '../common/aws/task-definitions.ts';
import { mostMembers } from '../common/cluster/member-tasks.ts';
import { memberHost, memberName, metadataHost, taskFamily } from '../common/cluster/names.ts';
import type { Ownership } from '../common/cluster/record.ts';
import { forgetDefinitions } from '../common/registry/definitions.ts';
import { getOwned, type RegistryTable } from '../common/registry/registry.ts';
import { planRoles } from '../common/releases/plan.ts';
import { dropDatabase, type DatabaseDeps } from './database.ts';

export interface TracesDeps extends DatabaseDeps {
  readonly registry: RegistryTable;
  readonly namespace: Namespace;
}

export interface RemovedTraces {
  readonly names: number;
  readonly definitions: number;
}

export async function removeTraces(deps: TracesDeps, operation: Ownership): Promise<RemovedTraces> {
  const { registry, ecs, placement, namespace } = deps;
  const record = await getOwned(registry, operation, ['deleting'], 'retreat');
  const { name, spec } = record;
  const ordinals = Array.from({ length: mostMembers(record) }, (_, ordinal) => ordinal);
  const hosts = [metadataHost(name), ...ordinals.map((ordinal) => memberHost(name, ordinal))];
  const services = await findHosts(namespace, hosts);
  for (const id of services) {
    await deregisterAll(namespace, id);
    await removeHost(namespace, id, 'empty-or-fail');
  }
  await dropDatabase(deps, record);
  // Before they go: a cluster that comes back must not be started with one that is not there.
  await forgetDefinitions(registry, name);
  let definitions = 0;
  for (const part of [...ordinals.map(memberName), ...planRoles(spec).map(({ role }) => role)]) {
    definitions += await deregisterFamily(ecs, taskFamily(placement.stage, name, part));
  }
  return { names: services.length, definitions };
}
