/**
 * First step of a create: is everything there that a cluster stands on, and what has to run? It reads only, so a create
 * that cannot succeed ends before anything is made.
 */
import { DescribeClusterV2Command, GetBootstrapBrokersCommand, type KafkaClient } from '@aws-sdk/client-kafka';
import { HeadBucketCommand, type S3Client } from '@aws-sdk/client-s3';
import { requiredMetastore, type Metastore } from '../common/aws/metastore.ts';
import { memberCount } from '../common/cluster/member-tasks.ts';
import type { OriginRecord, Ownership } from '../common/cluster/record.ts';
import { BUILDING } from '../common/cluster/phases.ts';
import { memberGroups, serviceGroup } from '../common/cluster/names.ts';
import { RedkiteError, isAwsUnavailable } from '../common/lambda/errors.ts';
import { getOwned, type RegistryTable } from '../common/registry/registry.ts';
import { planRoles } from '../common/releases/plan.ts';

export interface PlanDeps {
  readonly registry: RegistryTable;
  readonly kafka: KafkaClient;
  readonly s3: S3Client;
  readonly messagesArn: string;
  readonly bucket: string;
  /** Undefined where this deployment has none; to be said all the same, so that no function forgets it. */
  readonly metastore: Metastore | undefined;
}

export interface CreatePlan extends Ownership {
  readonly origin?: OriginRecord;
  /** host:port of each broker's SASL/SCRAM listener. */
  readonly brokers: readonly string[];
  readonly members: readonly { readonly group: string; readonly count: number }[];
  readonly roles: readonly { readonly group: string; readonly count: number }[];
}

export async function planCluster(deps: PlanDeps, operation: Ownership): Promise<CreatePlan> {
  const record = await getOwned(deps.registry, operation, BUILDING);
  if (record.spec.metadata.store === 'aurora') requiredMetastore(deps.metastore, record.name);
  const [brokers] = await Promise.all([findBrokers(deps), checkBucket(deps)]);
  return {
    cluster: operation.cluster,
    generation: operation.generation,
    ...(record.origin === undefined ? {} : { origin: record.origin }),
    brokers,
    members: memberGroups(record.name, memberCount(record.spec.metadata)).map((group) => ({ group, count: 1 })),
    roles: planRoles(record.spec).map(({ role, replicas }) => ({
      group: serviceGroup(record.name, role),
      count: replicas,
    })),
  };
}

/**
 * In its other states (ACTIVE, and MAINTENANCE, HEALING, REBOOTING_BROKER or UPDATING, which MSK enters by itself) clients produce and
 * consume, perhaps with a broker less. Whether they can is for check-messaging to find out.
 * https://docs.aws.amazon.com/msk/latest/developerguide/msk-cluster-states.html
 */
const UNUSABLE: ReadonlySet<string> = new Set(['CREATING', 'DELETING', 'FAILED']);

async function findBrokers({ kafka, messagesArn }: PlanDeps): Promise<string[]> {
  // Side by side, as a request waits for both. What the state says comes first: this one is thrown where it is waited for.
  const asked = kafka.send(new GetBootstrapBrokersCommand({ ClusterArn: messagesArn }));
  asked.catch(() => undefined);
  const { ClusterInfo } = await kafka.send(new DescribeClusterV2Command({ ClusterArn: messagesArn }));
  const { State = 'of an unknown state' } = ClusterInfo ?? {};
  if (ClusterInfo?.State === undefined || UNUSABLE.has(State)) {
    throw new RedkiteError('MessagingUnreachable', `The MSK cluster is ${State}: no client can use it.`);
  }
  const { BootstrapBrokerStringSaslScram } = await asked;
  if (!BootstrapBrokerStringSaslScram) {
    throw new RedkiteError('MessagingUnreachable', 'The MSK cluster has no SASL/SCRAM listener.');
  }
  return BootstrapBrokerStringSaslScram.split(',');
}

async function checkBucket({ s3, bucket }: PlanDeps): Promise<void> {
  try {
    await s3.send(new HeadBucketCommand({ Bucket: bucket }));
  } catch (cause) {
    // Asked again by the machine; anything else stays as it is.
    if (isAwsUnavailable(cause)) throw cause;
    throw new RedkiteError('StorageUnreachable', `The bucket ${bucket} does not answer: ${(cause as Error).message}`, {
      cause,
    });
  }
}
