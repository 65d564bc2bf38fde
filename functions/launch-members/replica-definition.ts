/**
 * A replica of the metastore as a task definition (docs/metastore.md). It takes an etcd member's place: group, names and port are the same,
 * so whoever looks for members finds it. As with them, what is another at each start (here the database) is given to the task.
 */
import type { RegisterTaskDefinitionCommandInput } from '@aws-sdk/client-ecs';
import type { Metastore } from '../common/aws/metastore.ts';
import { fargateTask, logConfiguration, taskTags, type Placement } from '../common/aws/placement.ts';
import { memberName, metadataHost } from '../common/cluster/names.ts';
import type { DatabaseRecord } from '../common/cluster/record.ts';
import { ETCD, METASTORE } from '../common/releases/profiles.ts';

export const METASTORE_CONTAINER = 'metastore';

export interface ReplicaInput {
  readonly cluster: string;
  readonly ordinal: number;
  readonly namespace: string;
  readonly metastore: Metastore;
  readonly database: DatabaseRecord;
  /** Milvus has found its metadata there: where it is gone it is lost, and must not be begun anew. */
  readonly served?: boolean;
}

/** User and password come from the secret. */
export const replicaEnvironment = ({
  metastore,
  database,
  served = false,
}: Pick<ReplicaInput, 'metastore' | 'database' | 'served'>) => ({
  METASTORE_DATABASE: `mysql://${metastore.databaseAddress}/${database.name}`,
  ...(database.former === undefined ? {} : { METASTORE_FORMER_DATABASE: database.former }),
  ...(served ? { METASTORE_CREATE_DATABASE: 'false' } : {}),
});

/** The image has the command, and with it where to listen; the service reads every option from its environment too. */
export function replicaTaskDefinition(
  placement: Placement,
  { cluster, ordinal, namespace, metastore }: Omit<ReplicaInput, 'database'>,
): RegisterTaskDefinitionCommandInput {
  const name = memberName(ordinal);
  return {
    ...fargateTask(placement, { cluster, part: name }, METASTORE),
    taskRoleArn: metastore.taskRoleArn,
    containerDefinitions: [
      {
        name: METASTORE_CONTAINER,
        image: metastore.image,
        essential: true,
        environment: [
          {
            name: 'METASTORE_ADVERTISE_CLIENT_URL',
            value: `http://${metadataHost(cluster)}.${namespace}:${ETCD.clientPort}`,
          },
          // As members of etcd have it: a restore puts a thousand keys at a time.
          { name: 'METASTORE_MAX_TXN_OPS', value: String(ETCD.maxTxnOps) },
          { name: 'METASTORE_AUTO_COMPACTION_REVISIONS', value: String(METASTORE.keptRevisions) },
          // Not among the secrets that ECS hands over: it reads those at the start alone, and the password is rotated.
          { name: 'METASTORE_DATABASE_SECRET', value: metastore.databaseSecretArn },
        ],
        portMappings: [{ containerPort: ETCD.clientPort }],
        logConfiguration: logConfiguration(placement, 'metadata', `${cluster}/${name}`),
        // Whoever waits for a commit is answered first, within the timeout of a request.
        stopTimeout: 10,
      },
    ],
    tags: taskTags(placement, cluster),
  };
}
