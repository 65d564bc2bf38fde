/** The minute's look at activity, with the registry and the metrics pages as fakes. */
import { DynamoDBDocumentClient, PutCommand, QueryCommand, UpdateCommand } from '@aws-sdk/lib-dynamodb';
import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { mockClient } from 'aws-sdk-client-mock';
import { LOG_BEHIND, readyConditions, type Condition } from '../../../functions/common/cluster/conditions.ts';
import type { ClusterRecord } from '../../../functions/common/cluster/record.ts';
import { clusterSpecSchema } from '../../../functions/common/cluster/spec.ts';
import { observeWork } from '../../../functions/common/idle/observe.ts';
import type { ActivityState } from '../../../functions/common/idle/state.ts';
import { WORK_KINDS } from '../../../functions/common/idle/work.ts';
import { watchActivity } from '../../../functions/watch-clusters/activity.ts';
import { aRecord, aTask } from '../../fixtures/clusters.ts';
import { useMetricsPages } from '../../fixtures/metrics-pages.ts';

const dynamo = mockClient(DynamoDBDocumentClient);
const registry = { client: DynamoDBDocumentClient.from(new DynamoDBClient({})), table: 'registry' };
const AT = Date.UTC(2026, 0, 14, 12);
/** Nothing listens there: what Milvus does by itself cannot be seen. */
const NOWHERE = '127.0.0.1';
let searches = 5;
let pages = 0;
let answering = true;
let work: typeof observeWork = observeWork;
let isFlushed: (proxy: string, time: string) => Promise<boolean>;
let partition: Record<string, unknown>[] = [];

let published: unknown[] = [];
const publish = (...line: unknown[]) => published.push(line);

const page = (name: string, functionName: string, count: number) =>
  ['total', 'success']
    .map((status) => `${name}{function_name="${functionName}",node_id="1",status="${status}"} ${count}\n`)
    .join('');

beforeEach(() => {
  searches = 5;
  answering = true;
  work = observeWork;
  isFlushed = () => Promise.resolve(true);
  pages = 0;
  published = [];
  cluster();
  dynamo.reset();
  dynamo.on(QueryCommand).callsFake(() => ({ Items: partition }));
  dynamo.on(PutCommand).callsFake(({ Item }: { Item: Record<string, unknown> }) => {
    partition = [...partition.filter(({ sk }) => sk !== Item['sk']), Item];
    return {};
  });
});
useMetricsPages(() => {
  pages += 1;
  if (!answering) return Promise.reject(new Error('connect ECONNREFUSED'));
  return Promise.resolve(
    `process_start_time_seconds 1.7e+09\nprocess_resident_memory_bytes 4e+09\nprocess_cpu_seconds_total ${pages}\n` +
      page('milvus_proxy_req_count', 'Search', searches) +
      page('milvus_rootcoord_ddl_req_count', 'DescribeCollection', searches * 7),
  );
});

function cluster(changes: Partial<ClusterRecord> = {}): void {
  const record = aRecord({
    name: 'demo',
    phase: 'awake',
    metadataOpen: true,
    phaseSince: new Date(AT).toISOString(),
    ...changes,
  });
  const tasks = ['proxy', 'rootcoord', 'datanode', 'datacoord'].map((role) =>
    aTask({ taskId: role, group: `service:demo_${role}`, address: NOWHERE }),
  );
  partition = [
    { sk: 'record', kind: 'cluster', value: record },
    ...tasks.map((task) => ({ sk: `task#${task.taskId}`, value: task })),
  ];
}

const look = (minute: number, names = ['demo']) =>
  watchActivity(
    { registry, lookTimeoutMs: 500, observeWork: work, publish, isFlushed, clock: { now: () => AT + minute * 60_000 } },
    names,
  );
const remembered = () => partition.find(({ sk }) => sk === 'activity')?.['value'] as ActivityState;
const writes = () => dynamo.commandCalls(PutCommand).length;

test('the first look is remembered; those that see nothing new write nothing', async () => {
  expect(await look(0)).toEqual({ idle: [], failed: [] });
  expect(remembered()).toMatchObject({
    instances: { 'proxy@127.0.0.1': { counted: { Search: { begun: 5, ended: 5 } } } },
  });
  for (const minute of [1, 2, 29]) expect(await look(minute)).toEqual({ idle: [], failed: [] });
  expect(writes()).toBe(1);
});

test('a search is remembered with the minute in which it was seen', async () => {
  await look(0);
  searches = 6;
  await look(17);
  expect(remembered().lastActivity).toEqual({
    at: new Date(AT + 17 * 60_000).toISOString(),
    what: 'Search (1) at proxy@127.0.0.1',
  });
});

test('each request is in the metrics once, and a minute without any writes none', async () => {
  await look(0);
  await look(1);
  searches = 7;
  await look(2);
  expect(published).toMatchObject([
    ['demo', { Requests: 5 }],
    ['demo', { Requests: 2 }],
  ]);
});

test('work that cannot be seen keeps it awake, and is remembered once', async () => {
  await look(0);
  expect(await look(30)).toEqual({ idle: [], failed: [] });
  expect(remembered().workUnseen?.problem).toMatch(
    /^what Milvus does by itself cannot be seen \(import: .*ECONNREFUSED/,
  );
  await look(31);
  expect(writes()).toBe(2);
});

test('a cluster with a range gets another query node when the one that it has is full, by a scale like any other', async () => {
  const spec = clusterSpecSchema.parse({ name: 'demo', roles: { querynode: { range: { least: 1, most: 2 } } } });
  // Only a change of tasks that was taken back would put that off.
  const failure = { error: 'QuorumNotFormed', message: 'm', advice: 'a', at: new Date(AT).toISOString() };
  cluster({ spec, reverted: { verb: 'migrate', ...failure, whole: true } });
  partition.push({ sk: 'task#q', value: aTask({ taskId: 'q', group: 'service:demo_querynode', address: NOWHERE }) });
  const taken: unknown[] = [];
  dynamo.on(UpdateCommand).callsFake(({ ExpressionAttributeValues: values }: { ExpressionAttributeValues: object }) => {
    taken.push(values);
    return {};
  });
  for (let minute = 0; minute < 5; minute += 1) {
    searches += 1;
    expect(await look(minute)).toEqual({ idle: [], failed: [] });
  }
  expect(taken).toMatchObject([{ ':phase': 'scaling', ':owner': 'demo-scale-2', ':reshape': { verb: 'scale' } }]);
  expect(partition.find(({ sk }) => sk === 'request#scale')).toMatchObject({
    value: { reason: 'a query node uses 93 % of its memory', details: { generation: 2 } },
  });
});

test('a cluster that is idle is asked to fall asleep, each minute until it does', async () => {
  work = () => Promise.resolve(WORK_KINDS.map((kind) => ({ kind, running: 0 })));
  await look(0);
  for (const minute of [30, 31]) {
    const { idle } = await look(minute);
    expect(idle).toEqual([{ cluster: 'demo', reason: expect.stringContaining(`for ${minute} minutes`) as string }]);
    expect(partition.find(({ sk }) => sk === 'request#sleep')).toMatchObject({
      pk: 'demo',
      value: { requestedAt: new Date(AT + minute * 60_000).toISOString(), details: { generation: 2 } },
    });
  }
});

test('a sleep that turned round does not begin the minimum anew', async () => {
  work = () => Promise.resolve(WORK_KINDS.map((kind) => ({ kind, running: 0 })));
  const spec = clusterSpecSchema.parse({ name: 'demo', idle: { window: 30, minimumAwake: 60 } });
  cluster({ spec, awakeSince: new Date(AT - 30 * 60_000).toISOString() });
  await look(0);
  expect((await look(30)).idle).toHaveLength(1);
  cluster({ spec });
  await look(0);
  expect((await look(30)).idle).toEqual([]);
});

test('an import begins the window anew', async () => {
  work = () => Promise.resolve([{ kind: 'import', running: 1 }]);
  await look(0);
  expect((await look(30)).idle).toEqual([]);
  work = () => Promise.resolve(WORK_KINDS.map((kind) => ({ kind, running: 0 })));
  expect((await look(59)).idle).toEqual([]);
  expect((await look(60)).idle).toHaveLength(1);
});

test('a cluster whose tasks do not answer stays awake and is said not to be seen', async () => {
  await look(0);
  answering = false;
  expect(await look(500)).toEqual({ idle: [], failed: [] });
  expect(remembered().unseen).toEqual({
    since: new Date(AT + 500 * 60_000).toISOString(),
    problem: expect.stringContaining('proxy@127.0.0.1: connect ECONNREFUSED') as string,
  });
});

test('of two looks at the same moment one is thrown away', async () => {
  await look(0);
  searches = 6;
  dynamo.on(PutCommand).rejects(Object.assign(new Error('no'), { name: 'ConditionalCheckFailedException' }));
  expect(await look(1)).toEqual({ idle: [], failed: [] });
});

test('a memory that cannot be read is forgotten', async () => {
  partition.push({ sk: 'activity', value: { generation: 'one' } });
  await look(3);
  expect(remembered()).toMatchObject({ revision: 1, lastActivity: { what: 'the first look at its counters' } });
});

test('a cluster that does not serve is not looked at', async () => {
  cluster({ phase: 'falling-asleep' });
  expect(await look(0)).toEqual({ idle: [], failed: [] });
  expect(pages).toBe(0);
});

test('what fails is said, and keeps none of the others', async () => {
  dynamo.on(QueryCommand).rejects(new Error('throttled'));
  expect(await look(0)).toEqual({ idle: [], failed: [{ cluster: 'demo', reason: 'throttled' }] });
});

interface Told {
  readonly ExpressionAttributeValues: { readonly ':condition': Condition };
}

describe('its log in Kafka', () => {
  /** Awake for an hour, at a minute of the sweep. */
  const FIRST = 67;

  test('is asked for every quarter of an hour, and behind when two answers in a row say so', async () => {
    let flushed = false;
    const asked: [proxy: string, time: Date][] = [];
    isFlushed = (proxy, time) => {
      asked.push([proxy, new Date(Number(BigInt(time) >> 18n))]);
      return Promise.resolve(flushed);
    };
    const told: Condition[] = [];
    dynamo.on(UpdateCommand).callsFake(({ ExpressionAttributeValues: values }: Told) => {
      const { ':condition': MessagingReady } = values;
      told.push(MessagingReady);
      cluster({ conditions: { ...readyConditions(new Date(AT).toISOString()), MessagingReady } });
      return {};
    });
    for (const minute of [7, FIRST - 1]) await look(minute);
    expect(asked).toEqual([]);
    for (const minute of [FIRST, FIRST + 1, FIRST + 15, FIRST + 30]) await look(minute);
    expect(asked[0]).toEqual([NOWHERE, new Date(AT + (FIRST - 60) * 60_000)]);
    expect(asked).toHaveLength(3);
    expect(told).toMatchObject([
      { reason: LOG_BEHIND, status: 'Unknown' },
      { reason: LOG_BEHIND, status: 'False' },
    ]);
    flushed = true;
    for (const minute of [FIRST + 45, FIRST + 60]) await look(minute);
    expect(told.slice(2)).toMatchObject([{ reason: 'TopicsWritable', status: 'True' }]);
  });

  test('that cannot be asked for is nothing that has failed', async () => {
    isFlushed = () => Promise.reject(new Error('deadline'));
    expect(await look(FIRST)).toEqual({ idle: [], failed: [] });
    expect(dynamo.commandCalls(UpdateCommand)).toEqual([]);
  });
});
