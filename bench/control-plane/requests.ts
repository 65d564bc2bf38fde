/**
 * How long the API takes to answer, beside an empty function behind the same API: what lies between the two is ours, the rest is the
 * emulator's (on AWS it is another one).
 */
import { DeleteCommand, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';
import { archiveName } from '../../functions/common/archive/manifest.ts';
import { requestKey, requestName } from '../../functions/common/http/execution.ts';
import { RECORD_KEY } from '../../functions/common/registry/conditional.ts';
import type { RegistryTable } from '../../functions/common/registry/registry.ts';
import { DEFAULT_RELEASE, RELEASES } from '../../functions/common/releases/profiles.ts';
import { callApi, type ApiRequest } from '../../local/stack/api.ts';
import { clusterName } from '../../tests/fixtures/fleet.ts';
import { percentile } from '../measurement.ts';
import type { World } from './world.ts';

/**
 * The function of this path is the empty one: whoever asks for a recovery waits up to 20 s for its execution, so how long that takes says
 * nothing of the API.
 */
export const EMPTY_FUNCTION = 'recoverCluster';
/** In the registry beside the fleet: what cannot be put to sleep yet. */
export const WAKING = 'waking';
/** So long that no cluster is found idle while others are measured. */
export const IDLE_MINUTES = 24 * 60;

export interface Request extends ApiRequest {
  readonly expected: readonly number[];
}

interface Asked {
  readonly name: string;
  /** Of the nth cluster. */
  readonly request: (nth: number, clusters: number) => Request;
  /** The cluster whose record it changes, or makes: it is put back afterwards, so that the fleet stays as it is. */
  readonly changes?: (nth: number) => string;
}

const ofCluster = (nth: number) => `/clusters/${clusterName(nth)}`;
const newCluster = (nth: number) => `new-${clusterName(nth)}`;
/** Every machine ends at once: whether its execution still runs when it is looked at is chance. */
const STARTED = [200, 202];
/** With the same one, a cluster is archived by an execution of the same name. */
const KEY = 'bench';
const archiving = (nth: number) => {
  const [cluster, kind] = [clusterName(nth), 'archive'] as const;
  return requestName(cluster, kind, requestKey({ cluster, kind }, new Date(), KEY));
};
/** No cluster has it: what is done with one that is there takes an execution, which is waited for. */
const NO_ARCHIVE = archiveName(new Date(0), 1);
const OTHER_RELEASE = Object.keys(RELEASES).find((release) => release !== DEFAULT_RELEASE) ?? DEFAULT_RELEASE;

const get = (path: string, expected = 200): Request => ({ method: 'GET', path, expected: [expected] });
const post = (path: string, body: object, ...expected: readonly number[]): Request => ({
  method: 'POST',
  path,
  body,
  expected,
});

/** At least one of each function behind the API, in this order. */
export const REQUESTS: readonly Asked[] = [
  { name: 'list a page of 100', request: () => get('/clusters?limit=100') },
  {
    name: 'list a page of 100 from the middle',
    request: (_, clusters) => get(`/clusters?limit=100&after=${clusterName(Math.floor(clusters / 2))}`),
  },
  { name: 'show', request: (nth) => get(ofCluster(nth)) },
  { name: 'show, with its tasks', request: (nth) => get(`${ofCluster(nth)}?tasks=true`) },
  { name: 'cost', request: (nth) => get(`${ofCluster(nth)}/cost`) },
  { name: 'operations', request: (nth) => get(`${ofCluster(nth)}/operations`) },
  {
    name: 'idle policy',
    request: (nth) => ({
      method: 'PUT',
      path: `${ofCluster(nth)}/idle`,
      body: { window: IDLE_MINUTES + (nth % 2) },
      expected: [200],
    }),
  },
  {
    name: 'create, accepted',
    request: (nth) => post('/clusters', { name: newCluster(nth) }, 202),
    changes: newCluster,
  },
  {
    name: 'create, refused: the name is taken',
    request: (nth) => post('/clusters', { name: clusterName(nth), metadata: { members: 5 } }, 409),
  },
  { name: 'sleep, accepted', request: (nth) => post(`${ofCluster(nth)}/actions/sleep`, {}, 202) },
  { name: 'sleep, refused', request: () => post(`/clusters/${WAKING}/actions/sleep`, {}, 409) },
  { name: 'wake, of one that is awake', request: (nth) => post(`${ofCluster(nth)}/actions/wake`, {}, 200) },
  {
    name: 'scale, accepted',
    request: (nth) => post(`${ofCluster(nth)}/actions/scale`, { roles: { querynode: { replicas: 2 } } }, 202),
    changes: clusterName,
  },
  {
    name: 'configure, planned',
    request: (nth) => {
      const settings = { 'queryNode.scheduler.maxReadConcurrentRatio': 2 };
      return post(`${ofCluster(nth)}/actions/configure`, { settings, dryRun: true }, 200);
    },
  },
  {
    name: 'upgrade, planned',
    request: (nth) => post(`${ofCluster(nth)}/actions/upgrade`, { release: OTHER_RELEASE, dryRun: true }, 200),
  },
  {
    name: 'archive, begun',
    request: (nth) => ({ ...post(`${ofCluster(nth)}/archives`, {}, ...STARTED), headers: { 'idempotency-key': KEY } }),
  },
  { name: 'execution', request: (nth) => get(`${ofCluster(nth)}/executions/${archiving(nth)}`) },
  { name: 'archives', request: (nth) => get(`${ofCluster(nth)}/archives`) },
  { name: 'archive, not there', request: (nth) => get(`${ofCluster(nth)}/archives/${NO_ARCHIVE}`, 404) },
  {
    name: 'verify an archive, not there',
    request: (nth) => post(`${ofCluster(nth)}/archives/${NO_ARCHIVE}/verify`, {}, 404),
  },
  {
    name: 'compare archives, not there',
    request: (nth) => get(`${ofCluster(nth)}/archives/compare?from=${NO_ARCHIVE}&to=${NO_ARCHIVE}`, 404),
  },
  {
    name: 'restore, begun',
    request: (nth) => post(`${ofCluster(nth)}/actions/restore`, { time: new Date().toISOString() }, ...STARTED),
  },
  {
    name: 'clone, to a name that is taken',
    request: (nth) => post(`${ofCluster(nth)}/actions/clone`, { name: clusterName(nth + 1) }, 409),
  },
  { name: 'delete, begun', request: (nth) => post(`${ofCluster(nth)}/actions/delete`, {}, 202) },
  { name: 'undelete, of one that is there', request: (nth) => post(`${ofCluster(nth)}/actions/undelete`, {}, 200) },
];

export const EMPTY: Asked = {
  name: 'an empty function',
  request: (nth) => post(`${ofCluster(nth)}/actions/recover`, {}, 200),
};

/** Milliseconds. */
export interface Latency {
  readonly median: number;
  readonly p99: number;
}

export interface Latencies {
  readonly floor: Latency;
  /** By the name of the request. */
  readonly of: ReadonlyMap<string, Latency>;
}

/** One at a time, all kinds in turns, so that each meets what else the machine does as often as the others. */
export async function latencies(
  { settings, apiUrl, registry }: World,
  { clusters, calls }: { readonly clusters: number; readonly calls: number },
): Promise<Latencies> {
  const all = [EMPTY, ...REQUESTS];
  const times = new Map(all.map(({ name }) => [name, [] as number[]]));
  const ask = async ({ name, request, changes }: Asked, nth: number): Promise<number> => {
    const { expected, ...sent } = request(nth, clusters);
    const putBack = changes === undefined ? undefined : await remembered(registry, changes(nth));
    const begun = performance.now();
    const { status, body } = await callApi(settings, apiUrl, sent);
    const took = performance.now() - begun;
    await putBack?.();
    if (expected.includes(status)) return took;
    throw new Error(`${name}: ${status}, not ${expected.join(' or ')}: ${JSON.stringify(body)}`);
  };
  // The first call of each starts its function.
  for (const asked of all) await ask(asked, 0);
  for (let call = 0; call < calls; call += 1) {
    const nth = Math.floor((call * clusters) / calls);
    for (const asked of all) times.get(asked.name)?.push(await ask(asked, nth));
  }
  const of = new Map([...times].map(([name, values]) => [name, latencyOf(values)]));
  const floor = latencyOf(times.get(EMPTY.name) ?? []);
  return { floor, of };
}

/** Resolves to what makes the record of a cluster what it is now, or takes away one that is not there yet. */
async function remembered({ client, table }: RegistryTable, cluster: string): Promise<() => Promise<unknown>> {
  const at = { TableName: table, Key: { pk: cluster, sk: RECORD_KEY } };
  const { Item } = await client.send(new GetCommand({ ...at, ConsistentRead: true }));
  return () =>
    Item === undefined ? client.send(new DeleteCommand(at)) : client.send(new PutCommand({ TableName: table, Item }));
}

const latencyOf = (values: readonly number[]): Latency => ({
  median: percentile(values, 50),
  p99: percentile(values, 99),
});
