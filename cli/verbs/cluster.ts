/** redkite cluster create, clone, list, show, sleep, wake. */
import { readFileSync } from 'node:fs';
import { clusterSchema, clustersSchema, type Cluster } from '../answers.ts';
import type { Answer } from '../api.ts';
import type { Context, Outcome } from '../context.ts';
import { usageError } from '../errors.ts';
import { clusterPath, followCluster, generationOf } from '../follow/follow.ts';
import { clusterFacts, clusterTable } from '../text/cluster.ts';

export interface WaitOptions {
  readonly wait: boolean;
}

/** Where metadata is to be; what is not said is as the API has it. */
export interface MetadataOptions {
  readonly metadata?: string;
  readonly members?: number;
}

export interface CreateOptions extends WaitOptions, MetadataOptions {
  readonly release?: string;
  readonly host?: readonly string[];
  readonly spec?: string;
}

export async function createCluster(context: Context, name: string, options: CreateOptions): Promise<Outcome> {
  const { release, host, spec } = options;
  const body = {
    ...(spec === undefined ? {} : readSpec(spec)),
    name,
    ...(release === undefined ? {} : { release }),
    ...metadataOf(options),
    ...(host === undefined ? {} : { hosts: host }),
  };
  const begun = await context.api.ask({ method: 'POST', path: '/clusters', body }, clusterSchema);
  return awaited(context, begun, 'awake', options);
}

export interface CloneOptions extends Pick<CreateOptions, 'wait' | 'metadata' | 'host'> {
  readonly archive?: string;
}

export async function cloneCluster(
  context: Context,
  origin: string,
  name: string,
  options: CloneOptions,
): Promise<Outcome> {
  const body = { name, archive: options.archive, hosts: options.host, ...metadataOf(options) };
  const call = { method: 'POST', path: `${clusterPath(origin)}/actions/clone`, body } as const;
  return awaited(context, await context.api.ask(call, clusterSchema), 'awake', options);
}

export function metadataOf({ metadata: store, members }: MetadataOptions): object {
  if (store === undefined && members === undefined) return {};
  const count = store === 'aurora' ? { replicas: members } : { members };
  return { metadata: { ...(store === undefined ? {} : { store }), ...(members === undefined ? {} : count) } };
}

/** What the flags say goes before what the file says. */
function readSpec(file: string): object {
  let value: unknown;
  try {
    value = JSON.parse(readFileSync(file === '-' ? 0 : file, 'utf8'));
  } catch (error) {
    throw usageError(
      `--spec ${file} cannot be read as JSON: ${error instanceof Error ? error.message : String(error)}.`,
    );
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw usageError(`--spec ${file} is no JSON object.`, 'It is the body of POST /clusters: see docs/openapi.json');
  }
  return value;
}

export interface ListOptions {
  /** Those that can come back, in place of those that there are. */
  readonly deleted?: true;
}

export async function listClusters({ clock, ...context }: Context, options: ListOptions): Promise<Outcome> {
  const { data, clusters } = await allClusters(context, options);
  if (options.deleted) {
    return {
      data,
      text: clusterTable(clusters, clock.now(), 'DELETED'),
      ...(clusters.length === 0 ? {} : { next: [['redkite cluster undelete <name>', 'have one back']] }),
    };
  }
  return {
    data,
    text: clusterTable(clusters, clock.now()),
    ...(clusters.length === 0 ? { next: [['redkite cluster create <name>', 'create the first one']] } : {}),
  };
}

/** All pages, as one. */
export async function allClusters({ api }: Pick<Context, 'api'>, { deleted }: ListOptions = {}) {
  const clusters: Cluster[] = [];
  const bodies: unknown[] = [];
  let after: string | undefined;
  do {
    // Not said where it is not wanted: an older deployment does not know it.
    const query = { limit: '100', after, deleted: deleted && 'true' };
    const call = { method: 'GET', path: '/clusters', query } as const;
    const { body, view } = await api.ask(call, clustersSchema);
    clusters.push(...view.clusters);
    bodies.push(...(body as { clusters: unknown[] }).clusters);
    after = view.next;
  } while (after !== undefined);
  return { clusters, data: { clusters: bodies } };
}

export async function showCluster(context: Context, name: string, { watch }: { watch?: boolean }): Promise<Outcome> {
  const call = { method: 'GET', path: clusterPath(name), query: { tasks: 'true' } } as const;
  const found = await context.api.ask(call, clusterSchema);
  const goal = { wanted: 'rest', generation: generationOf(found.view) } as const;
  return shown(context, watch ? await followCluster(context, name, goal) : found);
}

export async function sleepCluster(context: Context, name: string, options: WaitOptions): Promise<Outcome> {
  const begun = await context.api.ask({ method: 'POST', path: `${clusterPath(name)}/actions/sleep` }, clusterSchema);
  return awaited(context, begun, 'asleep', options);
}

export async function wakeCluster(context: Context, name: string, options: WaitOptions): Promise<Outcome> {
  const begun = await context.api.ask({ method: 'POST', path: `${clusterPath(name)}/actions/wake` }, clusterSchema);
  return awaited(context, begun, 'awake', options);
}

async function awaited(
  context: Context,
  begun: Answer<Cluster>,
  wanted: 'awake' | 'asleep',
  { wait }: WaitOptions,
): Promise<Outcome> {
  const { name } = begun.view;
  if (!wait) {
    return { ...shown(context, begun), next: [[`redkite cluster show ${name} --watch`, 'wait for its end']] };
  }
  const ended = await followCluster(context, name, { wanted, generation: generationOf(begun.view) });
  return {
    ...shown(context, ended),
    next: [
      wanted === 'awake'
        ? [`redkite cluster sleep ${name}`, 'put it to sleep now; by itself it does when nobody uses it']
        : [`redkite cluster wake ${name}`, 'wake it now; by itself it does on the next request'],
      [`redkite cost ${name}`, 'what it costs'],
    ],
  };
}

const shown = ({ clock }: Pick<Context, 'clock'>, { body, view }: Answer<Cluster>): Outcome => ({
  data: body,
  text: clusterFacts(view, clock.now()),
});
