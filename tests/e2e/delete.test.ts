/**
 * Delete for real: a cluster with data that a client searches is deleted through the API, comes back with all of it, is deleted with all of
 * it, and another one takes its name. Its clones, of it awake and of it deleted, have data of their own and outlive all that.
 */
import type { MilvusClient } from '@zilliz/milvus2-sdk-node';
import type { ClusterView } from '../../functions/common/http/cluster-view.ts';
import { connect, GOALS, prove } from '../../local/demo/prove.ts';
import { localSettings } from '../../local/settings.ts';
import { callApi, showCluster } from '../../local/stack/api.ts';
import { DEMO, ensureAwake } from '../../local/stack/cluster.ts';
import { bringUp, entryOf } from '../../local/up.ts';
import { create, ids, insert, remove } from '../chaos/collections.ts';
import { dataOf, leftOnAws } from '../fixtures/left-on-aws.ts';
import { leave } from '../fixtures/leaving.ts';
import { consumerGroups, topicNames } from '../naps/wal.ts';

const settings = localSettings();
const FIRST_START_MS = 20 * 60_000;
const DELETE_MS = 10 * 60_000;
let apiUrl = '';
let bucket = '';

beforeAll(async () => {
  ({ apiUrl } = await bringUp(settings));
}, FIRST_START_MS);

afterAll(async () => {
  await leave(settings);
});

const call = (path: string, body?: object) =>
  callApi(settings, apiUrl, { method: 'POST', path, ...(body === undefined ? {} : { body }) });
const act = (action: string, body?: object) => call(`/clusters/${DEMO}/actions/${action}`, body);

async function until(wanted: (view: ClusterView | undefined) => boolean, name = DEMO): Promise<void> {
  for (;;) {
    const view = await showCluster(settings, apiUrl, name);
    if (wanted(view)) return;
    if (view?.phase === 'failed') throw new Error(`The cluster failed: ${JSON.stringify(view.failure)}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
const gone = () => until((view) => view === undefined);
const awake = (name = DEMO) => until((view) => view?.phase === 'awake', name);

const entry = async (name: string) => ({ ...(await entryOf(settings)), host: `${name}.localhost` });

async function withClient<Result>(name: string, work: (client: MilvusClient) => Promise<Result>): Promise<Result> {
  const client = connect(await entry(name));
  try {
    return await work(client);
  } finally {
    await client.closeConnection();
  }
}
const rowsOf = (name: string) => withClient(name, (client) => ids(client, 'rows'));

/** Whether the client had to store its digits anew. */
async function searched(name = DEMO): Promise<'found' | 'inserted'> {
  const { recallAt10, timings } = await prove(await entry(name), () => undefined);
  expect(recallAt10).toBeGreaterThanOrEqual(GOALS.recallAt10);
  return 'insert' in timings ? 'inserted' : 'found';
}

test(
  'a clone has what was written and deleted a moment before, and neither sees what the other does afterwards',
  async () => {
    await withClient(DEMO, async (client) => {
      await create(client, 'rows');
      await insert(client, 'rows', 0, 4);
      await remove(client, 'rows', [1]);
    });
    expect(await act('clone', { name: 'my-demo' })).toMatchObject({ status: 202, body: { origin: { cluster: DEMO } } });
    await awake('my-demo');
    await withClient(DEMO, (client) => insert(client, 'rows', 10, 11));
    await withClient('my-demo', async (client) => {
      await insert(client, 'rows', 20, 21);
      await remove(client, 'rows', [2]);
    });
    expect([await rowsOf(DEMO), await rowsOf('my-demo')]).toEqual([
      [0, 2, 3, 10],
      [0, 3, 20],
    ]);
  },
  DELETE_MS,
);

test.each([
  [{ name: DEMO }, 'invalid_request'],
  [{ name: 'my-demo' }, 'cluster_exists'],
  [{ name: 'other', archive: '20260101T000000000Z-0000000000000001' }, 'archive_not_found'],
  [{ name: 'other', hosts: ['localhost'] }, 'host_taken'],
])('a clone as %j is refused, and nothing is made', async (body, code) => {
  expect(await act('clone', body)).toMatchObject({ body: { code } });
  expect(await showCluster(settings, apiUrl, 'other')).toBeUndefined();
});

test(
  'deleted, nothing of it runs, bills or can be found, and its data is where the answer says',
  async () => {
    const plan = await act('delete', { dryRun: true });
    expect(plan).toMatchObject({ status: 200, body: { state: 'planned' } });
    const { stays } = plan.body as { stays: { where: string }[] };
    bucket = new URL(stays[0]?.where ?? '').host;
    expect(await act('delete')).toMatchObject({ status: 202, body: { state: 'deleting' } });
    await gone();
    expect(await leftOnAws(settings, DEMO)).toEqual([]);
    const kept = await dataOf(settings, bucket, DEMO);
    expect(kept.some((key) => key.includes('/insert_log/'))).toBe(true);
    expect(kept.some((key) => key.includes('/archives/'))).toBe(true);
    // What comes back goes on from its place in them. Milvus keeps that in its catalog, and has no consumer group that could stay.
    expect(await topicNames(settings, DEMO)).toContain(`${DEMO}-rootcoord-dml_0`);
    expect(await consumerGroups(settings)).toEqual([]);
    expect(await act('delete')).toMatchObject({ status: 200, body: { state: 'deleted', stays } });
    expect(await call('/clusters', { name: DEMO })).toMatchObject({ status: 409, body: { code: 'data_retained' } });
  },
  DELETE_MS,
);

test(
  'what is retained can be had under another name',
  async () => {
    expect(await act('clone', { name: 'again', metadata: { members: 1 } })).toMatchObject({ status: 202 });
    await awake('again');
    expect(await rowsOf('again')).toEqual([0, 2, 3, 10]);
    await call('/clusters/again/actions/delete', { objects: 'delete', archives: 'delete' });
    // Meanwhile, for the last test. A delete is a sleep that is asked for again where it turns round.
    await call('/clusters/my-demo/actions/delete', {});
  },
  DELETE_MS,
);

test(
  'it comes back asleep, and the next search finds everything that was there',
  async () => {
    expect(await act('undelete')).toMatchObject({ status: 200, body: { phase: 'asleep' } });
    expect(await act('wake')).toMatchObject({ status: 202 });
    await awake();
    expect(await searched()).toBe('found');
  },
  DELETE_MS,
);

test(
  'deleted with its data, its name is free for another one, which begins with nothing',
  async () => {
    expect(await act('delete', { objects: 'delete', archives: 'delete' })).toMatchObject({ status: 202 });
    await gone();
    expect(await leftOnAws(settings, DEMO)).toEqual([]);
    expect(await dataOf(settings, bucket, DEMO)).toEqual([]);
    expect(await topicNames(settings, DEMO)).toEqual([]);
    expect(await act('undelete')).toMatchObject({ status: 409, body: { code: 'not_retained' } });
    await ensureAwake(settings, apiUrl, () => undefined);
    expect(await searched()).toBe('inserted');
  },
  DELETE_MS,
);

test(
  'its clone wakes with everything, when no file and no topic of it is left',
  async () => {
    await until((view) => view === undefined, 'my-demo');
    await call('/clusters/my-demo/actions/undelete');
    await ensureAwake(settings, apiUrl, () => undefined, { name: 'my-demo', hosts: [] });
    expect([await searched('my-demo'), await rowsOf('my-demo')]).toEqual(['found', [0, 3, 20]]);
  },
  DELETE_MS,
);
