/** The tasks of a cluster for whoever looks at it: what ECS is asked, and what is made of its answers. */
import { DescribeServicesCommand, DescribeTasksCommand, ECSClient, ListTasksCommand } from '@aws-sdk/client-ecs';
import { mockClient } from 'aws-sdk-client-mock';
import { memberGroup } from '../../../functions/common/cluster/names.ts';
import { clusterSpecSchema } from '../../../functions/common/cluster/spec.ts';
import { readTasks } from '../../../functions/show-cluster/tasks.ts';
import { awsError } from '../../fixtures/aws-errors.ts';
import { aRecord } from '../../fixtures/clusters.ts';

const ecs = mockClient(ECSClient);
const source = { ecs: new ECSClient({ region: 'eu-central-1' }), ecsCluster: 'redkite-test' };
const record = aRecord({ spec: clusterSpecSchema.parse({ name: 'demo', roles: { querynode: { replicas: 3 } } }) });

const member = (ordinal: number, lastStatus: string, container = lastStatus) => ({
  ...{ taskArn: `task/${ordinal}-${lastStatus}`, group: memberGroup('demo', ordinal) },
  ...{ lastStatus, desiredStatus: 'RUNNING', containers: [{ lastStatus: container }] },
  attachments: [{ details: [{ name: 'privateIPv4Address', value: `10.0.0.${ordinal + 1}` }] }],
});

beforeEach(() => {
  ecs.reset();
  // The process of the second one has died, which ECS goes on calling RUNNING for a while.
  const tasks = [member(0, 'RUNNING'), member(1, 'RUNNING', 'STOPPED'), member(2, 'PENDING')];
  ecs.on(ListTasksCommand).resolves({ taskArns: tasks.map(({ taskArn }) => taskArn) });
  ecs.on(DescribeTasksCommand).resolves({ tasks });
  ecs.on(DescribeServicesCommand).resolves({
    services: [{ serviceName: 'demo_querynode', runningCount: 1, pendingCount: 1 }],
  });
});

test('each member by itself, each role as its service counts, and none where a service is gone: in three calls', async () => {
  const { tasks } = await readTasks(source, record);
  expect(tasks?.members).toEqual([
    { name: 'etcd-0', wanted: 1, running: 1, starting: 0 },
    { name: 'etcd-1', wanted: 1, running: 0, starting: 0 },
    { name: 'etcd-2', wanted: 1, running: 0, starting: 1 },
  ]);
  expect(tasks?.roles).toContainEqual({ name: 'querynode', wanted: 3, running: 1, starting: 1 });
  expect(tasks?.roles).toContainEqual({ name: 'proxy', wanted: 1, running: 0, starting: 0 });
  expect(ecs.calls()).toHaveLength(3);
});

test.each([
  ['throttles', () => Promise.reject(awsError('ThrottlingException', 400))],
  ['does not answer', () => new Promise(() => undefined)],
])('where ECS %s that is said, and no task is claimed', async (_, answer) => {
  ecs.on(DescribeServicesCommand).callsFake(answer);
  expect(await readTasks(source, record, 20)).toEqual({ tasksMissing: expect.stringContaining('Ask again') as string });
});

test('a role that may not ask is an error', async () => {
  ecs.on(ListTasksCommand).rejects(awsError('AccessDeniedException', 400, 'not allowed'));
  await expect(readTasks(source, record)).rejects.toThrow('not allowed');
});
