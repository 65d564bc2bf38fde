/** POST /clusters/{name}/actions/clone: what the new cluster is, and which state of `{name}` it begins with. The rest is a create. */
import * as z from 'zod';
import { loadManifest } from '../common/archive/read.ts';
import type { ObjectStore } from '../common/archive/store/store.ts';
import { storeSchema } from '../common/cluster/metadata.ts';
import { lateOf, type ClusterRecord, type OriginRecord } from '../common/cluster/record.ts';
import { clusterNameSchema } from '../common/cluster/name-schema.ts';
import { clusterSpecSchema, type ClusterSpec } from '../common/cluster/spec.ts';
import { canComeBack } from '../common/deletion/choices.ts';
import { comeBack } from '../common/deletion/come-back.ts';
import { invalidFields } from '../common/http/api.ts';
import { archiveProblem } from '../common/http/path.ts';
import { clusterNotFound, Problem } from '../common/http/problem.ts';
import { archiveNameSchema } from '../common/recovery/choice.ts';
import { getCluster, type RegistryTable } from '../common/registry/registry.ts';
import { getTombstone } from '../common/registry/tombstone.ts';

export const cloneRequestSchema = z
  .strictObject({
    name: clusterNameSchema.meta({ description: 'Of the new cluster.', example: 'staging' }),
    archive: archiveNameSchema.optional().meta({ description: 'The state to begin with; the present one without.' }),
    hosts: clusterSpecSchema.shape.hosts,
    metadata: storeSchema.optional(),
  })
  .meta({ id: 'CloneRequest' });

export interface CloneDeps {
  readonly registry: RegistryTable;
  readonly stores: (cluster: string) => ObjectStore;
}

/** Changes nothing; throws the problem that the caller is told. */
export async function planClone(
  { registry, stores }: CloneDeps,
  cluster: string,
  { name, archive: chosen, hosts, metadata }: z.output<typeof cloneRequestSchema>,
  now: Date,
): Promise<{ readonly spec: ClusterSpec; readonly origin: OriginRecord }> {
  if (name === cluster) throw invalidFields([{ field: 'name', message: `must be another one than ${cluster}` }]);
  const record = (await getCluster(registry, cluster)) ?? (await deleted(registry, cluster, now));
  const spec = { ...record.spec, name, hosts, metadata: metadata ?? record.spec.metadata };
  const archive = chosen ?? presentArchive(record);
  if (archive === undefined) return { spec, origin: { cluster } };
  const { milvusVersion } = await loadManifest(stores(cluster), archive, { cluster, now }).catch((error: unknown) => {
    throw archiveProblem(error, cluster, archive);
  });
  // A state that people chose may be from before an upgrade.
  return { spec: chosen === undefined ? spec : { ...spec, release: milvusVersion }, origin: { cluster, archive } };
}

async function deleted(registry: RegistryTable, cluster: string, now: Date): Promise<ClusterRecord> {
  const tombstone = await getTombstone(registry, cluster);
  if (tombstone === undefined) throw clusterNotFound(cluster);
  if (!canComeBack(tombstone.data)) throw new Problem('not_retained', `Cluster ${cluster} was deleted with its data.`);
  return comeBack(tombstone, now);
}

/** Holds all that the cluster has; undefined where one has to be taken for that. */
function presentArchive(record: ClusterRecord): string | undefined {
  const { name, phase, nap } = record;
  if (phase === 'awake') return undefined;
  const isLate = lateOf(record) !== undefined;
  if (phase === 'asleep' && !isLate && nap?.archive !== undefined) return nap.archive.name;
  const how = isLate ? 'may have rows that are in no archive yet' : `is ${phase}`;
  throw new Problem('wrong_phase', `Cluster ${name} ${how}. Clone it when it is awake, or name one of its archives.`);
}
