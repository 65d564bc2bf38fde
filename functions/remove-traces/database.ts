/**
 * What a cluster has in Aurora is of its last life, and no other life reads it: one that comes back is filled from its archive. Only tasks reach
 * the database, so one is started that drops it and ends. Nobody waits for that, as Aurora may have to resume first; a second one does no harm.
 */
import { RunTaskCommand, type ECSClient } from '@aws-sdk/client-ecs';
import type { Metastore } from '../common/aws/metastore.ts';
import type { Placement } from '../common/aws/placement.ts';
import { registerDefinition } from '../common/aws/task-definitions.ts';
import type { ClusterRecord } from '../common/cluster/record.ts';
import { RedkiteError } from '../common/lambda/errors.ts';
import { replicaStart } from '../launch-members/member-start.ts';

export interface DatabaseDeps {
  readonly ecs: ECSClient;
  readonly placement: Placement;
  readonly namespaceName: string;
  readonly metastore: Metastore | undefined;
}

/** Also of one that has moved to etcd since. Registers a definition in the family of its first member. */
export async function dropDatabase(
  { ecs, placement, namespaceName: namespace, metastore }: DatabaseDeps,
  { name: cluster, database }: Pick<ClusterRecord, 'name' | 'database'>,
): Promise<void> {
  if (database === undefined || metastore === undefined) return;
  const replica = replicaStart(placement, { cluster, ordinal: 0, namespace, metastore, database });
  const variables = Object.entries({ ...replica.environment, METASTORE_DROP: 'true' });
  const environment = variables.map(([name, value]) => ({ name, value }));
  // In no group of ours: it is no member, and gets no name.
  const { failures: [failure] = [] } = await ecs.send(
    new RunTaskCommand({
      cluster: placement.ecsCluster,
      taskDefinition: await registerDefinition(ecs, replica.definition),
      overrides: { containerOverrides: [{ name: replica.container, environment }] },
      launchType: 'FARGATE',
      networkConfiguration: placement.network,
      propagateTags: 'TASK_DEFINITION',
    }),
  );
  if (failure !== undefined) {
    throw new RedkiteError('AwsUnavailable', `No task was started to drop ${database.name}: ${failure.reason ?? ''}`);
  }
}
