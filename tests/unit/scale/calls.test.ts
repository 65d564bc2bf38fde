/** What scale/product.ts says of one cluster, counted: the steps of a wake run against AWS clients that only count. */
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import {
  CreateServiceCommand as CreateEcsServiceCommand,
  DescribeServicesCommand,
  DescribeTasksCommand,
  ECSClient,
  ListTasksCommand,
  RegisterTaskDefinitionCommand,
  RunTaskCommand,
  UpdateServiceCommand,
} from '@aws-sdk/client-ecs';
import {
  CreateRuleCommand,
  CreateTargetGroupCommand,
  DescribeRulesCommand,
  DescribeTargetHealthCommand,
  ElasticLoadBalancingV2Client,
  RegisterTargetsCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2';
import {
  CreateServiceCommand,
  RegisterInstanceCommand,
  ServiceDiscoveryClient,
} from '@aws-sdk/client-servicediscovery';
import { SFNClient } from '@aws-sdk/client-sfn';
import { DynamoDBDocumentClient, GetCommand, PutCommand, QueryCommand, UpdateCommand } from '@aws-sdk/lib-dynamodb';
import { mockClient } from 'aws-sdk-client-mock';
import { awaitTasks } from '../../../functions/await-tasks/await-tasks.ts';
import { observeTargets } from '../../../functions/check-targets/check.ts';
import { memberGroups, serviceGroup } from '../../../functions/common/cluster/names.ts';
import { memberCount } from '../../../functions/common/cluster/member-tasks.ts';
import type { ClusterRecord, EntryRecord } from '../../../functions/common/cluster/record.ts';
import { systemClock } from '../../../functions/common/lambda/polling.ts';
import { planRoles } from '../../../functions/common/releases/plan.ts';
import { launchMembers } from '../../../functions/launch-members/launch.ts';
import { launchServices } from '../../../functions/launch-services/launch.ts';
import { openMetadata } from '../../../functions/open-metadata/open.ts';
import { prepareEntry } from '../../../functions/prepare-entry/prepare.ts';
import { memberInstanceId } from '../../../functions/register-task/decide.ts';
import { clusterNeeds } from '../../../scale/product.ts';
import { aRecord, aTask } from '../../fixtures/clusters.ts';

const region = { region: 'eu-central-1' };
const dynamo = mockClient(DynamoDBDocumentClient);
const ecs = mockClient(ECSClient);
const elb = mockClient(ElasticLoadBalancingV2Client);
const names = mockClient(ServiceDiscoveryClient);
const registry = { client: DynamoDBDocumentClient.from(new DynamoDBClient(region)), table: 'registry' };
const client = new ECSClient(region);
const namespace = { client: new ServiceDiscoveryClient(region), namespaceId: 'ns' };
const placement = {
  ...{ stage: 'dev', ecsCluster: 'redkite-dev', network: {}, executionRoleArn: 'arn:execution' },
  ...{ region: region.region, cpuArchitecture: 'X86_64' as const },
};
const entry = {
  ...{ elb: new ElasticLoadBalancingV2Client(region), stage: 'dev', vpcId: 'vpc' },
  ...{ httpListenerArn: undefined, httpsListenerArn: 'arn:https' },
};
const operation = { cluster: 'demo', generation: 1 };
const needs = clusterNeeds(aRecord().spec);
const members = Array.from({ length: memberCount(aRecord().spec.metadata) }, (_, n) =>
  aTask({ taskId: `m${n}`, group: `member-demo-${n}`, address: `10.0.0.${n}` }),
);
const proxy = aTask({ taskId: 'p', group: 'service:demo_proxy', address: '10.0.1.1' });

beforeEach(() => {
  for (const mock of [dynamo, ecs, elb, names]) mock.reset();
  dynamo.on(UpdateCommand).resolves({});
  dynamo.on(GetCommand).resolves({ Item: { value: aRecord() } });
  ecs.on(ListTasksCommand).resolves({ taskArns: [] });
  ecs.on(DescribeServicesCommand).resolves({});
  ecs.on(RegisterTaskDefinitionCommand).resolves({ taskDefinition: { taskDefinitionArn: 'arn:definition:1' } });
  ecs.on(RunTaskCommand).resolves({ tasks: [{ lastStatus: 'PROVISIONING' }] });
  // Services of a cluster that was awake before are there.
  ecs
    .on(CreateEcsServiceCommand)
    .rejects(Object.assign(new Error('it is there'), { name: 'InvalidParameterException' }));
  names.on(CreateServiceCommand).resolves({ Service: { Id: 'srv' } });
  elb.on(CreateTargetGroupCommand).callsFake(({ Name }: { Name: string }) => ({
    TargetGroups: [{ TargetGroupArn: Name }],
  }));
  elb.on(DescribeRulesCommand).resolves({ Rules: [] });
  elb.on(CreateRuleCommand).resolves({ Rules: [{ RuleArn: 'arn:rule' }] });
});

/** Of the cluster itself; what else is asked for by its key was put before. */
function keepsWhatIsPut(record: () => ClusterRecord): void {
  const items = new Map<string, object>();
  dynamo.on(PutCommand).callsFake(({ Item: { pk, sk, ...item } }: { Item: { pk: string; sk: string } }) => {
    items.set(`${pk} ${sk}`, item);
    return {};
  });
  dynamo.on(GetCommand).callsFake(({ Key: { pk, sk } }: { Key: { pk: string; sk: string } }) => ({
    Item: pk === 'demo' ? { value: record() } : items.get(`${pk} ${sk}`),
  }));
}

const launcher = {
  ...{ registry, source: { ecs: client, ecsCluster: 'e' }, placement, namespace, namespaceName: 'n', image: 'etcd' },
  ...{ now: () => new Date(), attemptId: () => 'attempt', clock: systemClock },
};

test('members: names, tasks, and definitions that the next wake finds again', async () => {
  let record = aRecord();
  keepsWhatIsPut(() => record);
  await launchMembers(launcher, operation);
  expect(names.commandCalls(CreateServiceCommand)).toHaveLength(needs.names);
  expect(ecs.commandCalls(RunTaskCommand)).toHaveLength(needs.wake.runTask);
  expect(ecs.commandCalls(RegisterTaskDefinitionCommand)).toHaveLength(needs.definitions - needs.services);

  ecs.resetHistory();
  record = aRecord({ generation: 2 });
  await launchMembers(launcher, { cluster: 'demo', generation: 2 });
  expect(ecs.commandCalls(RunTaskCommand)).toHaveLength(needs.wake.runTask);
  expect(ecs.commandCalls(RegisterTaskDefinitionCommand)).toHaveLength(0);
});

test('roles: definitions and services, each brought to its count', async () => {
  const milvus = {
    ...{ image: 'milvus', namespaceName: 'n', bucket: 'b', messagesSecretArn: 'arn:s', taskRoleArn: 'arn:t' },
    objects: { address: 's3', port: '443', tls: true },
  };
  const deps = { registry, ecs: client, placement, milvus, spotRoles: [], now: () => new Date(), clock: systemClock };
  await launchServices(deps, operation, ['b:9096']);
  expect(ecs.commandCalls(RegisterTaskDefinitionCommand)).toHaveLength(needs.services);
  expect(ecs.commandCalls(UpdateServiceCommand)).toHaveLength(needs.wake.updateService);
  const tasks = ecs
    .commandCalls(UpdateServiceCommand)
    .reduce((sum, { args: [{ input }] }) => sum + (input.desiredCount ?? 0), 0);
  expect(tasks + needs.wake.runTask).toBe(needs.tasks);
});

test('tasks: listed before members are launched, then by both waits, which describe what they find', async () => {
  dynamo.on(QueryCommand).resolves({ Items: [{ sk: 'record', value: aRecord() }] });
  ecs.on(DescribeTasksCommand).resolves({ tasks: [] });
  await launchMembers(launcher, operation);
  ecs.on(ListTasksCommand).resolves({ taskArns: ['arn:task'] });
  const roles = planRoles(aRecord().spec).map(({ role }) => serviceGroup('demo', role));
  for (const groups of [memberGroups('demo', members.length), roles]) {
    const wants = groups.map((group) => ({ group, count: 1 }));
    const failures = { toleratedFailures: 0, failureName: 'RoleFailedToStart', since: '2026-03-01T12:00:00.000Z' };
    const barrier = { id: 'tasks', kind: 'serving' as const, wants, ...failures, token: 'token' };
    await awaitTasks(
      { registry, source: launcher.source, sfn: new SFNClient(region) },
      { cluster: 'demo', barrier, now: new Date() },
    );
  }
  const reads = [...ecs.commandCalls(ListTasksCommand), ...ecs.commandCalls(DescribeTasksCommand)];
  expect(reads).toHaveLength(needs.wake.taskReads);
});

test('names: each member under the one that all share, and the registrar puts it under its own', async () => {
  const record = aRecord({ discovery: { metadata: 'srv-m', members: ['srv-0', 'srv-1', 'srv-2'] } });
  dynamo.on(QueryCommand).resolves({
    Items: [{ sk: 'record', value: record }, ...members.map((task) => ({ sk: `task#${task.taskId}`, value: task }))],
  });
  await openMetadata({ registry, namespace }, operation, new Date());
  const shared = names.commandCalls(RegisterInstanceCommand).map(({ args: [{ input }] }) => input.InstanceId);
  expect(shared).toEqual(members.map((_, ordinal) => memberInstanceId(ordinal)));
  expect(2 * shared.length).toBe(needs.instances);
  expect(needs.wake.registerInstance).toBe(needs.instances);
});

test('the entry: target groups, rules and targets, and the calls that open it', async () => {
  dynamo.on(QueryCommand).resolves({
    Items: [
      { sk: 'record', value: aRecord() },
      { sk: 'task#p', value: proxy },
    ],
  });
  const { targetGroups } = await prepareEntry({ ...entry, registry }, operation);
  expect(elb.commandCalls(CreateTargetGroupCommand)).toHaveLength(needs.targetGroups);
  expect(elb.commandCalls(CreateRuleCommand)).toHaveLength(needs.rules);
  expect(elb.commandCalls(RegisterTargetsCommand)).toHaveLength(needs.wake.elbTargets);
  expect(needs.targets).toBe(needs.wake.elbTargets);

  // A wake finds its rules, opens each of them (functions/open-entry), and looks at each group at least once.
  elb.on(DescribeTargetHealthCommand).resolves({});
  for (const group of targetGroups) await observeTargets(entry.elb, group);
  const written = dynamo
    .commandCalls(UpdateCommand)
    .map(({ args: [{ input }] }) => input.ExpressionAttributeValues?.[':entry'] as EntryRecord | undefined)
    .find((value) => value !== undefined);
  const looks = elb.commandCalls(DescribeRulesCommand).length + elb.commandCalls(DescribeTargetHealthCommand).length;
  expect(looks + (written?.rules.length ?? 0)).toBe(needs.wake.elbCalls);
});
