/**
 * An etcd member as a task definition (decision 1 of the design): its identity is its Cloud Map name, known before the
 * task has an address, so a stock image needs no start script. The definition says what a member is whenever it starts; what is
 * otherwise at each start (which quorum, and who is in it) is given to the task. So a wake registers nothing: ECS takes one
 * definition a second of a whole account, and many starts of tasks.
 */
import type { RegisterTaskDefinitionCommandInput } from '@aws-sdk/client-ecs';
import { fargateTask, logConfiguration, taskTags, type Placement } from '../common/aws/placement.ts';
import { memberHost, memberName, memberPeerUrl } from '../common/cluster/names.ts';
import { ETCD } from '../common/releases/profiles.ts';

export const ETCD_CONTAINER = 'etcd';

/** What a member is, whenever it starts. */
export interface MemberIdentity {
  readonly cluster: string;
  readonly ordinal: number;
  readonly namespace: string;
  readonly image: string;
}

export interface MemberInput extends MemberIdentity {
  readonly token: string;
  /** `new`: one of the first members. `existing`: takes the place of a lost one, in a quorum that has added it already. */
  readonly state: 'new' | 'existing';
  /** Every member of the quorum, as `name=peer URL,...`; with `existing` exactly as etcd lists them. */
  readonly initialCluster: string;
}

/** What the members of a new quorum are told of each other. */
export function initialMembers(cluster: string, members: number, namespace: string): string {
  return Array.from({ length: members }, (_, n) => `${memberName(n)}=${memberPeerUrl(cluster, n, namespace)}`).join(
    ',',
  );
}

/** Of one start: etcd reads from its environment whatever its command does not say. */
export function memberEnvironment({ token, state, initialCluster }: MemberInput): Readonly<Record<string, string>> {
  return {
    ETCD_INITIAL_CLUSTER: initialCluster,
    ETCD_INITIAL_CLUSTER_STATE: state,
    ETCD_INITIAL_CLUSTER_TOKEN: token,
  };
}

export function memberCommand({ cluster, ordinal, namespace }: MemberIdentity): string[] {
  return [
    'etcd',
    ...['--name', memberName(ordinal)],
    ...['--data-dir', '/tmp/etcd'],
    ...['--listen-peer-urls', `http://0.0.0.0:${ETCD.peerPort}`],
    ...['--listen-client-urls', `http://0.0.0.0:${ETCD.clientPort}`],
    ...['--initial-advertise-peer-urls', memberPeerUrl(cluster, ordinal, namespace)],
    ...['--advertise-client-urls', `http://${memberHost(cluster, ordinal)}.${namespace}:${ETCD.clientPort}`],
    ...['--auto-compaction-mode', ETCD.autoCompaction.mode],
    ...['--auto-compaction-retention', ETCD.autoCompaction.retention],
    ...['--quota-backend-bytes', String(ETCD.quotaBytes)],
    ...['--max-txn-ops', String(ETCD.maxTxnOps)],
    // As Milvus' own chart sets it (values.yaml of https://github.com/zilliztech/milvus-helm), for members on little processor.
    ...['--election-timeout', '2500'],
    // Also the step in which members draw lots for who stands first: with the chart's 500 ms a new quorum needs a second and more for its
    // first leader (server/etcdserver/server.go, adjustTicks).
    ...['--heartbeat-interval', '100'],
    // With `info` it tells every step of a transaction that took 0.1 s.
    ...['--log-level', 'warn'],
  ];
}

/**
 * etcd warns of a request that took 0.1 s, and writes all of it down: 70 KB for a thousand keys, by each member. A restore on a slow machine
 * became slower by that, and filled gigabytes of log. As variables, because a release that does not know one goes on without it.
 */
const SLOW_REQUESTS = [
  { name: 'ETCD_WARNING_APPLY_DURATION', value: '5s' },
  { name: 'ETCD_WARNING_UNARY_REQUEST_DURATION', value: '5s' },
];

export function memberTaskDefinition(placement: Placement, member: MemberIdentity): RegisterTaskDefinitionCommandInput {
  const name = memberName(member.ordinal);
  return {
    ...fargateTask(placement, { cluster: member.cluster, part: name }, ETCD),
    containerDefinitions: [
      {
        name: ETCD_CONTAINER,
        image: member.image,
        essential: true,
        command: memberCommand(member),
        // In place of the default, by which a task that is told nothing, started by hand say, would be a quorum of its own: it does not find
        // itself in this one, and ends.
        environment: [{ name: 'ETCD_INITIAL_CLUSTER', value: 'untold=http://untold:2380' }, ...SLOW_REQUESTS],
        portMappings: [{ containerPort: ETCD.clientPort }, { containerPort: ETCD.peerPort }],
        logConfiguration: logConfiguration(placement, 'metadata', `${member.cluster}/${name}`),
        // A member that stops has no data to save. Without a quorum it would look for somebody to lead for ten seconds.
        stopTimeout: 2,
      },
    ],
    tags: taskTags(placement, member.cluster),
  };
}
