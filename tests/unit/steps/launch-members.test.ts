/** That no second new quorum can form: what is asked of ECS, however often and whatever it answers. */
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import {
  DescribeTasksCommand,
  ECSClient,
  ListTasksCommand,
  RegisterTaskDefinitionCommand,
  RunTaskCommand,
  StopTaskCommand,
} from '@aws-sdk/client-ecs';
import { CreateServiceCommand, ServiceDiscoveryClient } from '@aws-sdk/client-servicediscovery';
import { DynamoDBDocumentClient, GetCommand, PutCommand, UpdateCommand } from '@aws-sdk/lib-dynamodb';
import { mockClient } from 'aws-sdk-client-mock';
import type { DatabaseRecord } from '../../../functions/common/cluster/record.ts';
import { clusterSpecSchema } from '../../../functions/common/cluster/spec.ts';
import { launchMembers } from '../../../functions/launch-members/launch.ts';
import { aRecord } from '../../fixtures/clusters.ts';

const region = { region: 'eu-central-1' };
const dynamo = mockClient(DynamoDBDocumentClient);
const ecs = mockClient(ECSClient);
const names = mockClient(ServiceDiscoveryClient);
let attempts = 0;
/** Milliseconds. */
let waited = 0;
const deps = {
  registry: { client: DynamoDBDocumentClient.from(new DynamoDBClient(region)), table: 'registry' },
  source: { ecs: new ECSClient(region), ecsCluster: 'redkite-dev' },
  namespace: { client: new ServiceDiscoveryClient(region), namespaceId: 'ns' },
  namespaceName: 'redkite.internal',
  placement: {
    ...{ stage: 'dev', ecsCluster: 'redkite-dev', network: {}, executionRoleArn: 'arn:execution' },
    ...{ region: region.region, cpuArchitecture: 'X86_64' as const },
  },
  image: 'etcd:v3.6.16',
  now: () => new Date('2026-11-25T09:00:00Z'),
  attemptId: () => `attempt-${(attempts += 1)}`,
  clock: { now: () => waited, sleep: (milliseconds: number) => Promise.resolve(void (waited += milliseconds)) },
};
const record = aRecord({
  generation: 4,
  discovery: { metadata: 'srv-m', members: ['srv-0', 'srv-1', 'srv-2'] },
});
const launch = (generation = 4) => launchMembers(deps, { cluster: 'demo', generation });
const conflict = Object.assign(new Error('known'), { name: 'ConflictException', resourceIds: ['arn:first'] });
const task = (ordinal: number, lastStatus = 'RUNNING') => ({
  taskArn: `arn:aws:ecs:eu-central-1:1:task/redkite-dev/t${ordinal}`,
  ...{ group: `member-demo-${ordinal}`, lastStatus, desiredStatus: 'RUNNING', version: 2 },
});
const running = (...tasks: readonly ReturnType<typeof task>[]) => {
  ecs.on(ListTasksCommand).resolves({ taskArns: tasks.map(({ taskArn }) => taskArn) });
  ecs.on(DescribeTasksCommand).resolves({ tasks: [...tasks] });
};
/** By its member: the items of definitions#demo. */
let kept: Record<string, unknown> = {};
const asked = () => ecs.commandCalls(RunTaskCommand).map(({ args }) => args[0].input);

const of = (value: object) =>
  dynamo.on(GetCommand).callsFake(({ Key: { pk, sk } }: { Key: { pk: string; sk: string } }) => ({
    Item: pk === 'demo' ? { value } : { value: kept[sk] },
  }));
const environments = () =>
  asked().map(({ overrides }) =>
    Object.fromEntries(
      (overrides?.containerOverrides?.[0]?.environment ?? []).map(({ name = '', value = '' }) => [name, value]),
    ),
  );

beforeEach(() => {
  for (const mock of [dynamo, ecs, names]) mock.reset();
  dynamo.on(UpdateCommand).resolves({});
  of(record);
  kept = {};
  waited = 0;
  dynamo.on(PutCommand).callsFake(({ Item }: { Item: { pk: string; sk: string; value: unknown } }) => {
    expect(Item.pk).toBe('definitions#demo');
    kept[Item.sk] = Item.value;
    return {};
  });
  running();
  ecs.on(RegisterTaskDefinitionCommand).resolves({ taskDefinition: { taskDefinitionArn: 'arn:definition:1' } });
  ecs.on(RunTaskCommand).resolves({ tasks: [{ lastStatus: 'PROVISIONING' }] });
});

test('every member once in a generation: the token says which it is, and a repeated call has the same', async () => {
  expect(await launch()).toEqual({ launched: [0, 1, 2] });
  const tokens = asked().map(({ clientToken }) => clientToken);
  expect(new Set(tokens).size).toBe(3);
  await launch();
  expect(asked().map(({ clientToken }) => clientToken)).toEqual([...tokens, ...tokens]);
  of({ ...record, generation: 5 });
  await launch(5);
  const later = asked().slice(6);
  expect(later.some(({ clientToken }) => tokens.includes(clientToken))).toBe(false);
});

test('all members of a generation know the same peers and the same quorum, those of another one another quorum', async () => {
  const told = (name: string) => new Set(environments().map((environment) => environment[name]));
  await launch();
  for (const name of ['ETCD_INITIAL_CLUSTER', 'ETCD_INITIAL_CLUSTER_TOKEN', 'ETCD_INITIAL_CLUSTER_STATE']) {
    expect([name, told(name).size]).toEqual([name, 1]);
  }
  expect([...told('ETCD_INITIAL_CLUSTER_STATE')]).toEqual(['new']);
  of({ ...record, generation: 5 });
  await launch(5);
  expect(told('ETCD_INITIAL_CLUSTER_TOKEN').size).toBe(2);
  // Or ECS would take a repeated request for the first one, and answer with its task even where that is dead.
  expect(told('REDKITE_ATTEMPT').size).toBe(6);
});

test('the names that members are found by are made once, and say whose they are', async () => {
  const { discovery: _, ...unnamed } = record;
  of(unnamed);
  names.on(CreateServiceCommand).callsFake(({ Name }: { Name: string }) => ({ Service: { Id: Name } }));
  await launch();
  const made = names.commandCalls(CreateServiceCommand).map(({ args: [{ input }] }) => input);
  expect(made.map(({ Name }) => Name)).toEqual(['metadata.demo', 'etcd-0.demo', 'etcd-1.demo', 'etcd-2.demo']);
  for (const { Tags } of made) {
    expect(Tags).toEqual([
      { Key: 'redkite:stage', Value: 'dev' },
      { Key: 'redkite:cluster', Value: 'demo' },
    ]);
  }
  of(record);
  await launch();
  expect(names.commandCalls(CreateServiceCommand)).toHaveLength(made.length);
});

test('names that are missing are made, where the store before had fewer tasks; none goes where it had more', async () => {
  const told = () =>
    dynamo.commandCalls(UpdateCommand).at(-1)?.args[0].input.ExpressionAttributeValues?.[':discovery'] as unknown;
  names.on(CreateServiceCommand).callsFake(({ Name }: { Name: string }) => ({ Service: { Id: Name } }));
  of({ ...record, discovery: { metadata: 'srv-m', members: ['srv-0', 'srv-1'] } });
  await launch();
  expect(told()).toEqual({ metadata: 'metadata.demo', members: ['etcd-0.demo', 'etcd-1.demo', 'etcd-2.demo'] });
  of({ ...record, spec: clusterSpecSchema.parse({ name: 'demo', metadata: { members: 1 } }) });
  await launch();
  expect(told()).toEqual(record.discovery);
});

describe('definitions', () => {
  const registered = () => ecs.commandCalls(RegisterTaskDefinitionCommand).length;

  test('the next generation registers none, and starts the same ones', async () => {
    await launch();
    of({ ...record, generation: 5 });
    await launch(5);
    expect(registered()).toBe(3);
    expect(new Set(asked().map(({ taskDefinition }) => taskDefinition))).toEqual(new Set(['arn:definition:1']));
  });

  test('another image is another definition', async () => {
    await launch();
    await launchMembers({ ...deps, image: 'etcd:v3.6.17' }, { cluster: 'demo', generation: 4 });
    expect(registered()).toBe(6);
  });

  test('one that somebody has deregistered is registered again, and the member starts once', async () => {
    await launch();
    ecs
      .on(RunTaskCommand, { taskDefinition: 'arn:definition:1' })
      .rejects(Object.assign(new Error('TaskDefinition is inactive'), { name: 'ClientException' }));
    ecs.on(RegisterTaskDefinitionCommand).resolves({ taskDefinition: { taskDefinitionArn: 'arn:definition:2' } });
    expect(await launch()).toEqual({ launched: [0, 1, 2] });
    expect(registered()).toBe(6);
    expect(await launch()).toEqual({ launched: [0, 1, 2] });
    expect(registered()).toBe(6);
  });
});

test('a member that runs is not asked for again', async () => {
  running(task(0), task(2, 'PENDING'));
  expect(await launch()).toEqual({ launched: [1] });
  expect(asked().map(({ group }) => group)).toEqual(['member-demo-1']);
});

test('what an earlier life has left running is stopped, and takes no place in this one', async () => {
  const madeAfter = (seconds: number, ordinal: number) => ({
    ...task(ordinal),
    createdAt: new Date(Date.parse(record.phaseSince) + seconds * 1_000),
  });
  running(madeAfter(-1, 0), madeAfter(1, 1));
  expect(await launch()).toEqual({ launched: [0, 2] });
  expect(ecs.commandCalls(StopTaskCommand).map(({ args }) => args[0].input.task)).toEqual([task(0).taskArn]);
});

test('what a store before had more of is stopped: it would be found by the same name as these', async () => {
  of({ ...record, spec: clusterSpecSchema.parse({ name: 'demo', metadata: { members: 1 } }) });
  running(task(0), task(2));
  expect(await launch()).toEqual({ launched: [] });
  expect(ecs.commandCalls(StopTaskCommand).map(({ args }) => args[0].input.task)).toEqual([task(2).taskArn]);
});

test.each([
  ['whose process has ended', { containers: [{ lastStatus: 'STOPPED' }] }],
  ['that was asked to stop', { desiredStatus: 'STOPPED' }],
])('a task %s is no member, for as long as ECS goes on listing it', async (_, changes) => {
  running(task(0), { ...task(1), ...changes });
  expect(await launch()).toEqual({ launched: [1, 2] });
});

test('one that was started and is gone is never started as new again', async () => {
  const all = 'etcd-0, etcd-1, etcd-2';
  ecs.on(RunTaskCommand).rejects(conflict);
  await expect(launch()).rejects.toMatchObject({ name: 'MemberLost', message: expect.stringContaining(all) as string });
  ecs.on(RunTaskCommand).resolves({ tasks: [{ lastStatus: 'STOPPED' }] });
  await expect(launch()).rejects.toMatchObject({ name: 'MemberLost', message: expect.stringContaining(all) as string });
});

test('one whose answer got lost is not gone, however late ECS shows it', async () => {
  ecs.on(RunTaskCommand).rejects(conflict);
  ecs.on(DescribeTasksCommand).callsFake(() => ({ tasks: waited < 3_000 ? [] : [task(0, 'PENDING')] }));
  expect(await launch()).toEqual({ launched: [] });
});

test.each([
  ['of another generation', { ...record, generation: 5 }],
  ['that is awake', { ...record, phase: 'awake' as const }],
  ['that is being cleaned up', { ...record, retreating: true as const }],
])('nothing is started for a cluster %s', async (_, value) => {
  of(value);
  await expect(launch()).rejects.toMatchObject({ name: 'OwnershipLost' });
  expect(asked()).toEqual([]);
});

const isDatabase = (value: unknown): value is DatabaseRecord =>
  typeof value === 'object' && value !== null && 'former' in value;

describe('with its metadata in Aurora', () => {
  const metastore = {
    image: 'metastore:1',
    databaseAddress: 'aurora:3306',
    databaseSecretArn: 'arn:secret',
    taskRoleArn: 'arn:role',
  };
  const spec = clusterSpecSchema.parse({ name: 'demo', metadata: 'aurora' });
  const launchIn = (generation = 4) => launchMembers({ ...deps, metastore }, { cluster: 'demo', generation });

  test('replicas are started in the place of members, each generation with a database of its own', async () => {
    of({ ...record, spec });
    expect(await launchIn()).toEqual({ launched: [0, 1] });
    expect(asked().map(({ group }) => group)).toEqual(['member-demo-0', 'member-demo-1']);
    of({ ...record, spec, generation: 5, database: { name: 'redkite_demo_4_x' } });
    await launchIn(5);
    const databases = environments().map((environment) => environment['METASTORE_DATABASE'] ?? '');
    expect(databases[0]).toMatch(/^mysql:\/\/aurora:3306\/redkite_demo_4_[0-9a-z]+$/);
    expect(new Set(databases).size).toBe(2);
    // The record has it for replicas that are started later.
    const [written] = dynamo.commandCalls(UpdateCommand).map(({ args }) => JSON.stringify(args[0].input));
    expect(written).toContain(databases[0]?.split('/').at(-1));
    // And the next generation registers nothing.
    expect(ecs.commandCalls(RegisterTaskDefinitionCommand)).toHaveLength(2);
  });

  test('the database of the life before is dropped by the replicas of this one, also where a step is taken twice', async () => {
    const former = () => environments().map((environment) => environment['METASTORE_FORMER_DATABASE']);
    of({ ...record, spec });
    await launchIn();
    expect(former()).toEqual([undefined, undefined]);
    of({ ...record, spec, generation: 5, database: { name: 'redkite_demo_4_x', former: 'redkite_demo_3_x' } });
    await launchIn(5);
    const written = dynamo.commandCalls(UpdateCommand).map(({ args }) => args[0].input.ExpressionAttributeValues);
    const database = Object.values(written.at(-1) ?? {}).find(isDatabase);
    expect(database).toMatchObject({ former: 'redkite_demo_4_x' });
    of({ ...record, spec, generation: 5, ...(database === undefined ? {} : { database }) });
    await launchIn(5);
    expect(former().slice(2)).toEqual(Array.from({ length: 4 }, () => 'redkite_demo_4_x'));
  });

  test('no password is in a command or an environment', async () => {
    of({ ...record, spec });
    await launchIn();
    const [container] = ecs.commandCalls(RegisterTaskDefinitionCommand)[0]?.args[0].input.containerDefinitions ?? [];
    expect(container?.environment).toContainEqual({ name: 'METASTORE_DATABASE_SECRET', value: 'arn:secret' });
    expect(JSON.stringify(container)).not.toMatch(/password/i);
  });

  test('nothing is started where the deployment has no Aurora any more', async () => {
    of({ ...record, spec });
    await expect(launch()).rejects.toMatchObject({ name: 'DatabaseMissing' });
    expect(asked()).toEqual([]);
  });
});
