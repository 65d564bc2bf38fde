import { replicaTaskDefinition } from '../../../functions/launch-members/replica-definition.ts';
import {
  initialMembers,
  memberCommand,
  memberEnvironment,
  memberTaskDefinition,
} from '../../../functions/launch-members/task-definition.ts';
import { milvusEnvironment, roleTaskDefinition } from '../../../functions/launch-services/task-definition.ts';
import { planRoles, profileOf } from '../../../functions/common/releases/plan.ts';
import { FARGATE_SIZES, RELEASES } from '../../../functions/common/releases/profiles.ts';
import { clusterSpecSchema } from '../../../functions/common/cluster/spec.ts';

const settings = {
  image: 'milvus:v{release}',
  namespaceName: 'redkite.internal',
  bucket: 'bucket',
  objects: { address: 's3', port: '443', tls: true },
  brokers: ['b-1:9096', 'b-2:9096'],
  messagesSecretArn: 'arn:secret',
  taskRoleArn: 'arn:role',
};
const placement = {
  stage: 'dev',
  ecsCluster: 'redkite-dev',
  network: {},
  executionRoleArn: 'arn:execution',
  region: 'eu-central-1',
  cpuArchitecture: 'X86_64' as const,
};

const member = {
  cluster: 'demo',
  ordinal: 1,
  namespace: 'redkite.internal',
  token: 'demo-1',
  state: 'new' as const,
  initialCluster: initialMembers('demo', 3, 'redkite.internal'),
  image: 'etcd',
};

describe('task definitions', () => {
  test('every member knows the whole quorum by name before any has an address', () => {
    const command = memberCommand(member);
    expect(command[command.indexOf('--name') + 1]).toBe('etcd-1');
    expect(memberEnvironment(member)).toEqual({
      ETCD_INITIAL_CLUSTER: [0, 1, 2].map((n) => `etcd-${n}=http://etcd-${n}.demo.redkite.internal:2380`).join(','),
      ETCD_INITIAL_CLUSTER_STATE: 'new',
      ETCD_INITIAL_CLUSTER_TOKEN: 'demo-1',
    });
    // On the command line they would win over the environment.
    expect(command.filter((argument) => argument.startsWith('--initial-cluster'))).toEqual([]);
  });

  test('a member that is started without being told of a quorum is not one by itself', () => {
    const [container] = memberTaskDefinition(placement, member).containerDefinitions ?? [];
    const [{ name, value } = {}, ...more] = container?.environment ?? [];
    // etcd ends with "couldn't find local name in the initial cluster configuration".
    expect([name, value?.split('=')[0]]).toEqual(['ETCD_INITIAL_CLUSTER', 'untold']);
    expect(Object.keys(memberEnvironment(member))).toContain(name);
    expect(more.map(({ name }) => name)).toEqual([
      'ETCD_WARNING_APPLY_DURATION',
      'ETCD_WARNING_UNARY_REQUEST_DURATION',
    ]);
  });

  test('what a start is told of the largest quorum fits into what ECS takes as overrides', () => {
    const initialCluster = initialMembers('a'.repeat(32), 5, `${'n'.repeat(90)}.internal`);
    const environment = Object.entries(memberEnvironment({ ...member, initialCluster })).map(([name, value]) => ({
      name,
      value,
    }));
    // 8,192 characters, and ECS adds some of its own.
    expect(JSON.stringify({ containerOverrides: [{ name: 'etcd', environment }] }).length).toBeLessThan(4_096);
  });

  test('every role of every release has a size that Fargate has', () => {
    for (const { roles } of Object.values(RELEASES)) {
      for (const { cpu, memory } of roles) expect(FARGATE_SIZES[cpu]).toContain(memory);
    }
  });

  test('active-standby starts two of each coordinator and tells them so', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo', activeStandby: true, roles: { proxy: { replicas: 3 } } });
    const roles = planRoles(spec);
    expect(Object.fromEntries(roles.map(({ role, replicas }) => [role, replicas]))).toEqual({
      rootcoord: 2,
      datacoord: 2,
      querycoord: 2,
      indexnode: 1,
      querynode: 1,
      datanode: 1,
      proxy: 3,
    });
    const rootcoord = roles.find(({ role }) => role === 'rootcoord');
    if (rootcoord === undefined) throw new Error('no rootcoord');
    const environment = milvusEnvironment(
      { spec, role: rootcoord, profile: profileOf(spec), settings },
      'eu-central-1',
    );
    expect(environment['ROOT_COORD_ENABLE_ACTIVE_STANDBY']).toBe('true');
  });

  test('every role of every release reads a log from its beginning when its position is gone', () => {
    for (const release of Object.keys(RELEASES)) {
      const spec = clusterSpecSchema.parse({ name: 'demo', release });
      for (const role of planRoles(spec)) {
        const definition = roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings });
        const environment = definition.containerDefinitions?.[0]?.environment;
        // With its dots: Milvus finds a setting of librdkafka by no other spelling.
        expect(environment).toContainEqual({ name: 'kafka.consumer.auto.offset.reset', value: 'earliest' });
        // Through the shell that holds the role, which hands on no such name.
        expect(definition.containerDefinitions?.[0]?.command).toContain('kafka.consumer.auto.offset.reset=earliest');
      }
    }
  });

  test('a nap may be longer than any lag between search and log that Milvus would refuse', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    const lag = Number(profileOf(spec).environment['QUERYNODE_SCHEDULER_MAXTIMESTAMPLAG']);
    expect(lag).toBeGreaterThan(5 * 365 * 86_400);
    // Milvus counts it in nanoseconds of 63 bits.
    expect(lag * 1e9).toBeLessThan(2 ** 63);
  });

  test('every role is held until the name of its metadata can be found', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    for (const role of planRoles(spec)) {
      const definition = roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings });
      const { command, environment } = definition.containerDefinitions?.[0] ?? {};
      const name = 'metadata.demo.redkite.internal';
      expect(command?.slice(-3)).toEqual(['milvus', 'run', role.role]);
      expect(command).toContain(name);
      expect(environment).toContainEqual({ name: 'ETCD_ENDPOINTS', value: `${name}:2379` });
    }
  });

  test('a member of etcd whose machine is gone is given up before the sessions that were renewed through it lapse', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    for (const role of planRoles(spec)) {
      const definition = roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings });
      const controls = definition.containerDefinitions?.[0]?.systemControls ?? [];
      const controlled: Partial<Record<string, number>> = Object.fromEntries(
        controls.map(({ namespace = '', value }) => [namespace, Number(value)]),
      );
      // Linux waits 0.2 s for the first answer, and each time twice as long.
      const givenUp = 0.2 * (2 ** ((controlled['net.ipv4.tcp_retries2'] ?? Infinity) + 1) - 1);
      const lasts = Number(profileOf(spec).environment['COMMON_SESSION_TTL']);
      // It is renewed every third of that; another member has to be reached within what is left.
      expect(lasts - lasts / 3 - givenUp).toBeGreaterThan(20);
      // Where nothing is sent, Go asks every 15 s. Done before the member is replaced, which takes a minute.
      expect(15 * (1 + (controlled['net.ipv4.tcp_keepalive_probes'] ?? Infinity))).toBeLessThan(60);
    }
  });

  test('after a restore, the files that the restored state does not know are kept by the role that would remove them', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    const told = planRoles(spec).map((role) => {
      const input = { spec, role, profile: profileOf(spec), settings, unknownTolerance: 90_000 };
      return [role.role, milvusEnvironment(input, 'eu-central-1')['DATACOORD_GC_MISSINGTOLERANCE']];
    });
    expect(told.filter(([, seconds]) => seconds !== undefined)).toEqual([['datacoord', '90000']]);
  });

  test('a task runs on the processors that the deployment has chosen', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    const [role] = planRoles(spec);
    if (role === undefined) throw new Error('no role');
    const arm = { ...placement, cpuArchitecture: 'ARM64' as const };
    const platform = { cpuArchitecture: 'ARM64', operatingSystemFamily: 'LINUX' };
    expect(roleTaskDefinition(arm, { spec, role, profile: profileOf(spec), settings }).runtimePlatform).toEqual(
      platform,
    );
    expect(memberTaskDefinition(arm, member).runtimePlatform).toEqual(platform);
  });

  test('Milvus and the metastore have a role each, and etcd none', () => {
    const metastore = {
      image: 'metastore',
      databaseAddress: 'aurora:3306',
      databaseSecretArn: 'arn:secret',
      taskRoleArn: 'arn:role',
    };
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    const roles = planRoles(spec).map((role) =>
      roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings }),
    );
    const replica = replicaTaskDefinition(placement, { ...member, metastore });
    const others = [memberTaskDefinition(placement, member), replica];
    expect(roles.map(({ taskRoleArn }) => taskRoleArn)).toEqual(roles.map(() => settings.taskRoleArn));
    expect(others.map(({ taskRoleArn }) => taskRoleArn)).toEqual([undefined, metastore.taskRoleArn]);
  });

  test('no secret stands in a task definition', () => {
    const spec = clusterSpecSchema.parse({ name: 'demo' });
    for (const role of planRoles(spec)) {
      const definition = roleTaskDefinition(placement, { spec, role, profile: profileOf(spec), settings });
      const container = definition.containerDefinitions?.[0];
      expect(container?.environment?.filter(({ name }) => /PASSWORD|SECRET|KEY/.test(name ?? ''))).toEqual([]);
      expect(container?.secrets?.map(({ valueFrom }) => valueFrom)).toEqual([
        'arn:secret:username::',
        'arn:secret:password::',
      ]);
    }
  });
});
