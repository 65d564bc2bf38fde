/** Requests to the API, by way of whoever serves this page. Addresses, bodies and answers are typed by docs/openapi.json. */
import { SILENCE_MS } from '../../cli/follow/judge.ts';
import { endToken, signIn, tokenNow } from '../sign-in/session.ts';
import type * as Api from './contract/types.gen.ts';
import { ApiTrouble, asTrouble, commandGone, deploymentGone, isPassing, signedOut, troubleOf } from './trouble.ts';

const TOKEN = 'redkite-token';

/** `redkite open` hands it over in the address; it is taken out of there, so that nobody copies it along. False when there is none. */
export function takeToken(): boolean {
  const token = /^#token=(?<token>[\w-]+)$/.exec(location.hash)?.groups?.['token'];
  if (token === undefined) return false;
  localStorage.setItem(TOKEN, token);
  history.replaceState(null, '', `${location.pathname}#/`);
  return true;
}

interface Call {
  readonly url: string;
  readonly path?: Readonly<Record<string, string>> | undefined;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>> | undefined;
  readonly body?: unknown;
}

/** A page of many clusters asks for many things; a browser would open six connections, and the API has functions for more clients than one. */
const AT_ONCE = 6;
const waiting: (() => void)[] = [];
let underWay = 0;

async function ask<Answer>(
  method: 'GET' | 'POST' | 'PUT',
  { url, path = {}, query = {}, body }: Call,
): Promise<Answer> {
  const address = url.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(path[name] ?? ''));
  const search = new URLSearchParams(
    Object.entries(query).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  );
  if (underWay >= AT_ONCE) await new Promise<void>((resolve) => waiting.push(resolve));
  underWay += 1;
  try {
    return (await answerOf(`api${address}${search.size === 0 ? '' : `?${search}`}`, {
      method,
      headers: {
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        // The same request may come twice when the network breaks; this tells the API so.
        ...(method === 'POST' ? { 'idempotency-key': crypto.randomUUID() } : {}),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })) as Answer;
  } finally {
    underWay -= 1;
    waiting.shift()?.();
  }
}

const TRIES = 3;
const PAUSE_MS = 300;

/**
 * A browser breaks off all that is under way when the machine joins another network, although this never leaves it. Every request may
 * come twice: what starts something is known by its key.
 */
async function fetchAgain(address: string, request: RequestInit): Promise<Response> {
  for (let tried = 1; tried < TRIES; tried += 1) {
    try {
      return await fetch(address, request);
    } catch {
      await new Promise((resolve) => setTimeout(resolve, tried * PAUSE_MS));
    }
  }
  return fetch(address, request).catch(() => {
    throw signIn === undefined ? commandGone() : deploymentGone();
  });
}

interface Sent {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** `redkite open` signs the requests of whoever has its token; a deployment wants to know who has signed in. */
function credentials(): Readonly<Record<string, string>> {
  if (signIn === undefined) return { 'x-redkite-token': localStorage.getItem(TOKEN) ?? '' };
  const token = tokenNow();
  if (token === undefined) throw signedOut();
  return { authorization: `Bearer ${token}` };
}

async function answerOf(address: string, request: Sent): Promise<unknown> {
  const headers = { ...request.headers, ...credentials() };
  const response = await fetchAgain(address, { ...request, headers });
  const body: unknown = await response.json().catch(() => undefined);
  // API Gateway itself says no more than "Unauthorized".
  if (response.status === 401 && signIn !== undefined) {
    endToken();
    throw signedOut();
  }
  if (!response.ok) throw troubleOf(response.status, body);
  return body;
}

const MOST_ON_A_PAGE = 100;

export interface About {
  /** Which deployment it is, for people. */
  readonly deployment: string;
}
export const about = async (): Promise<About> => signIn ?? ((await answerOf('about', {})) as About);

export const allClusters = () => everyPage({});
/** Those that can come back. */
export const deletedClusters = () => everyPage({ deleted: true });

async function everyPage(of: { readonly deleted?: true }): Promise<Api.Cluster[]> {
  const found: Api.Cluster[] = [];
  let after: string | undefined;
  do {
    const query = { limit: MOST_ON_A_PAGE, ...of, ...(after === undefined ? {} : { after }) };
    const call: Api.ListClustersData = { url: '/clusters', query };
    const { clusters, next } = await ask<Api.ListClustersResponse>('GET', call);
    found.push(...clusters);
    after = next;
  } while (after !== undefined);
  return found;
}

export const showCluster = (name: string, query: Api.ShowClusterData['query'] = {}) =>
  ask<Api.ShowClusterResponse>('GET', { url: '/clusters/{name}', path: { name }, query } satisfies Api.ShowClusterData);

export const showCost = (name: string) =>
  ask<Api.ShowCostResponse>('GET', { url: '/clusters/{name}/cost', path: { name } } satisfies Api.ShowCostData);

export const createCluster = (body: Api.ClusterSpec) =>
  ask<Api.CreateClusterResponse>('POST', { url: '/clusters', body } satisfies Api.CreateClusterData);

export const cloneCluster = (name: string, body: Api.CloneRequest) =>
  ask<Api.CloneClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/clone', path: { name }, body },
  } satisfies Api.CloneClusterData);

export const actOnCluster = (name: string, action: 'sleep' | 'wake') =>
  ask<Api.ActOnClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/{action}', path: { name, action } },
  } satisfies Api.ActOnClusterData);

export const scaleCluster = (name: string, body: Api.ScaleRequest) =>
  ask<Api.ScaleClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/scale', path: { name }, body },
  } satisfies Api.ScaleClusterData);

export const configureCluster = (name: string, body: Api.ConfigureRequest) =>
  ask<Api.ConfigureClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/configure', path: { name }, body },
  } satisfies Api.ConfigureClusterData);

export const upgradeCluster = (name: string, body: Api.UpgradeRequest) =>
  ask<Api.UpgradeClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/upgrade', path: { name }, body },
  } satisfies Api.UpgradeClusterData);

export const migrateCluster = (name: string, body: Api.MigrateRequest) =>
  ask<Api.MigrateClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/migrate', path: { name }, body },
  } satisfies Api.MigrateClusterData);

export const pauseCluster = (name: string, body: Api.PauseRequest) =>
  ask<Api.PauseClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/pause', path: { name }, body },
  } satisfies Api.PauseClusterData);

export const resumeCluster = (name: string) =>
  ask<Api.ResumeClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/resume', path: { name } },
  } satisfies Api.ResumeClusterData);

export const undeleteCluster = (name: string) =>
  ask<Api.UndeleteClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/undelete', path: { name } },
  } satisfies Api.UndeleteClusterData);

export const setIdlePolicy = (name: string, body: Api.IdlePolicy) =>
  ask<Api.SetIdlePolicyResponse>('PUT', {
    ...{ url: '/clusters/{name}/idle', path: { name }, body },
  } satisfies Api.SetIdlePolicyData);

export const deleteCluster = (name: string, body: Api.DeleteRequest) =>
  ask<Api.DeleteClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/delete', path: { name }, body },
  } satisfies Api.DeleteClusterData);

export const listArchives = (name: string, before?: string) =>
  ask<Api.ListArchivesResponse>('GET', {
    ...{ url: '/clusters/{name}/archives', path: { name } },
    query: before === undefined ? {} : { before },
  } satisfies Api.ListArchivesData);

export const listOperations = (name: string, limit: number) =>
  ask<Api.ListOperationsResponse>('GET', {
    ...{ url: '/clusters/{name}/operations', path: { name }, query: { limit } },
  } satisfies Api.ListOperationsData);

export const showExecution = (name: string, execution: string, query: { readonly steps?: true } = {}) =>
  ask<Api.ShowExecutionResponse>('GET', {
    ...{ url: '/clusters/{name}/executions/{execution}', path: { name, execution }, query },
  } satisfies Api.ShowExecutionData);

/** Those five take longer than a request may: what comes of them is told by `endOf`. */
export const takeArchive = (name: string) =>
  ask<Api.TakeArchiveResponse>('POST', {
    url: '/clusters/{name}/archives',
    path: { name },
  } satisfies Api.TakeArchiveData);

export const verifyArchive = (name: string, archive: string) =>
  ask<Api.VerifyArchiveResponse>('POST', {
    ...{ url: '/clusters/{name}/archives/{archive}/verify', path: { name, archive } },
  } satisfies Api.VerifyArchiveData);

export const compareArchives = (name: string, from: string, to: string) =>
  ask<Api.CompareArchivesResponse>('GET', {
    ...{ url: '/clusters/{name}/archives/compare', path: { name }, query: { from, to } },
  } satisfies Api.CompareArchivesData);

export const restoreCluster = (name: string, body: Api.RestoreRequest) =>
  ask<Api.RestoreClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/restore', path: { name }, body },
  } satisfies Api.RestoreClusterData);

export const recoverCluster = (name: string, body: Api.RecoverRequest) =>
  ask<Api.RecoverClusterResponse>('POST', {
    ...{ url: '/clusters/{name}/actions/recover', path: { name }, body },
  } satisfies Api.RecoverClusterData);

const LOOK_MS = 2_000;

/** The result of what was started, once it has one. */
export async function endOf(name: string, started: Api.Execution): Promise<unknown> {
  let seen = started;
  let heardAt = Date.now();
  while (seen.status === 'RUNNING') {
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    try {
      seen = await showExecution(name, started.name);
      heardAt = Date.now();
    } catch (error) {
      const trouble = asTrouble(error);
      if (!isPassing(trouble)) throw trouble;
      if (trouble.code === 'signed_out' || Date.now() - heardAt > SILENCE_MS) throw notHeardOf(name, seen, trouble);
    }
  }
  if (seen.status === 'SUCCEEDED') return seen.result;
  throw new ApiTrouble(`The ${seen.kind} of ${name} has failed: ${seen.cause ?? seen.status}`, {
    ...{ code: seen.error ?? 'failed', advice: 'The page of the cluster tells how it is now.' },
  });
}

/** Nobody knows how it ended, so it is not to be tried again just like that. */
const notHeardOf = (name: string, { kind }: Api.Execution, { message }: ApiTrouble) =>
  new ApiTrouble(`${message} Only this page has stopped waiting: the ${kind} of ${name} goes on.`, {
    ...{ code: 'unfinished', advice: 'The page of the cluster tells how it is, when it can be reached again.' },
  });
