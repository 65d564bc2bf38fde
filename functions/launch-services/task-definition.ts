/**
 * A Milvus role as a task definition. Milvus takes all of its configuration from environment variables, so the stock
 * image runs as it is; secrets come from Secrets Manager, the bucket is reached with the task's role.
 */
import type { KeyValuePair, RegisterTaskDefinitionCommandInput } from '@aws-sdk/client-ecs';
import { fargateTask, logConfiguration, taskTags, type Placement } from '../common/aws/placement.ts';
import { objectsRoot } from '../common/catalog/layout.ts';
import { metadataHost } from '../common/cluster/names.ts';
import type { ClusterSpec } from '../common/cluster/spec.ts';
import { requiredImage } from '../common/releases/image.ts';
import type { RolePlan } from '../common/releases/plan.ts';
import { ETCD, type ReleaseProfile } from '../common/releases/profiles.ts';
import { settingVariables } from '../common/releases/settings.ts';
import { shapeOf } from '../common/reshape/shape.ts';
import { heldUntilFound } from './gate.ts';

export interface MilvusSettings {
  /** Parameter of the deployment, as common/releases/image.ts takes it. */
  readonly image: string;
  readonly namespaceName: string;
  readonly bucket: string;
  /** host:port of the S3 endpoint, and whether it speaks TLS. */
  readonly objects: { readonly address: string; readonly port: string; readonly tls: boolean };
  readonly brokers: readonly string[];
  /** Secret with the JSON keys `username` and `password`. */
  readonly messagesSecretArn: string;
  readonly taskRoleArn: string;
}

export interface RoleInput {
  readonly spec: ClusterSpec;
  readonly role: RolePlan;
  readonly profile: ReleaseProfile;
  readonly settings: MilvusSettings;
  /** Seconds, where it is not the release's own: see common/cluster/undo.ts. */
  readonly unknownTolerance?: number | undefined;
}

/** Where every role of a cluster looks for its metadata. */
const metadataName = (spec: Pick<ClusterSpec, 'name'>, { namespaceName }: Pick<MilvusSettings, 'namespaceName'>) =>
  `${metadataHost(spec.name)}.${namespaceName}`;

/** What a role is, without the gate before it. */
export const roleCommand = ({ role }: Pick<RolePlan, 'role'>): string[] => ['milvus', 'run', role];

export function milvusEnvironment(
  { spec, role, profile, settings, unknownTolerance }: RoleInput,
  region: string,
): Record<string, string> {
  return {
    DEPLOY_MODE: 'DISTRIBUTED',
    ETCD_ENDPOINTS: `${metadataName(spec, settings)}:${ETCD.clientPort}`,
    ETCD_ROOTPATH: spec.name,
    COMMON_STORAGETYPE: 'remote',
    COMMON_CHANNAMEPREFIX_CLUSTER: spec.name,
    MINIO_ADDRESS: settings.objects.address,
    MINIO_PORT: settings.objects.port,
    MINIO_USESSL: String(settings.objects.tls),
    MINIO_USEIAM: 'true',
    MINIO_CLOUDPROVIDER: 'aws',
    MINIO_REGION: region,
    MINIO_BUCKETNAME: settings.bucket,
    MINIO_ROOTPATH: objectsRoot(spec.name),
    MQ_TYPE: 'kafka',
    KAFKA_BROKERLIST: settings.brokers.join(','),
    KAFKA_SECURITYPROTOCOL: 'SASL_SSL',
    KAFKA_SASLMECHANISMS: 'SCRAM-SHA-512',
    METRICS_PORT: String(profile.ports.management),
    LOG_STDOUT: 'true',
    // From the moment on in which a role has started; what it does until then it always tells.
    LOG_LEVEL: 'warn',
    // Query nodes would wait half an hour to hand segments to each other. A role that is killed loses nothing: what was
    // acknowledged is in Kafka. So short, because a sleep or a recovery (and everything that stops a cluster) waits for it.
    COMMON_GRACEFULSTOPTIMEOUT: '3',
    ...profile.environment,
    ...settingVariables(shapeOf(spec).settings),
    ...(spec.activeStandby && role.standbyVariable !== undefined ? { [role.standbyVariable]: 'true' } : {}),
    ...(unknownTolerance !== undefined && role.role === profile.garbage.role
      ? { [profile.garbage.unknownToleranceVariable]: String(unknownTolerance) }
      : {}),
  };
}

/**
 * A member of etcd whose machine is gone says no word, and Milvus' client asks nobody else as long as its connection stands.
 *
 * - `tcp_retries2`: where something is sent, it is given up after 13 s, not after the 15 minutes that Linux waits by itself. Sessions,
 *   which last 60 s, would lapse.
 * - `tcp_keepalive_probes`: where nothing is sent, after 45 s, not after 150 (Go asks every 15 s). The next request, which may be the first
 *   in minutes, would wait for the dead one until Milvus fails it.
 *
 * A member that stands still goes on acknowledging, and is not given up.
 */
const GIVES_UP_THE_DEAD = [
  { namespace: 'net.ipv4.tcp_retries2', value: '5' },
  { namespace: 'net.ipv4.tcp_keepalive_probes', value: '2' },
];

export function roleTaskDefinition(placement: Placement, input: RoleInput): RegisterTaskDefinitionCommandInput {
  const { spec, role, profile, settings } = input;
  const variables = milvusEnvironment(input, placement.region);
  const environment: KeyValuePair[] = Object.entries(variables).map(([name, value]) => ({ name, value }));
  return {
    ...fargateTask(placement, { cluster: spec.name, part: role.role }, role),
    taskRoleArn: settings.taskRoleArn,
    containerDefinitions: [
      {
        name: 'milvus',
        image: requiredImage(settings.image, spec.release),
        essential: true,
        command: heldUntilFound(metadataName(spec, settings), roleCommand(role), variables),
        environment,
        secrets: [
          { name: 'KAFKA_SASLUSERNAME', valueFrom: `${settings.messagesSecretArn}:username::` },
          { name: 'KAFKA_SASLPASSWORD', valueFrom: `${settings.messagesSecretArn}:password::` },
        ],
        portMappings: [
          ...(role.layer === 'access' ? [{ containerPort: profile.ports.client }] : []),
          { containerPort: profile.ports.management },
        ],
        logConfiguration: logConfiguration(placement, role.role, `${spec.name}/${role.role}`),
        // Measured: the coordinators, the proxy and the index node are gone within 1.3 s; the data node would take 21 s, and
        // the query node waits for as long as it may.
        stopTimeout: 5,
        systemControls: GIVES_UP_THE_DEAD,
      },
    ],
    tags: [
      ...taskTags(placement, spec.name),
      // Whose password may not change as long as this runs (decision 19).
      { key: 'redkite:messages-secret', value: settings.messagesSecretArn },
    ],
  };
}
