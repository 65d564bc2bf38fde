/**
 * What clients got of a cluster between two looks at its proxies, for CloudWatch. Milvus counts from the start of a process, and CloudWatch wants
 * what each minute adds; the look at activity reads the page and remembers counters anyway, so this costs no call. Pure.
 */
import * as z from 'zod';
import type { Measurements } from '../lambda/metrics.ts';
import type { Sample } from './metrics.ts';

/** Of one proxy, since its process started. */
export const servedSchema = z.object({
  /** Answered, of those that count as activity; `failed` are among them. */
  requests: z.number(),
  failed: z.number(),
  /** Searches and queries that succeeded, how long they took together, and how many of them were not slow. */
  searches: z.number(),
  searchMs: z.number(),
  fastSearches: z.number(),
  rows: z.number(),
});
export type Served = z.infer<typeof servedSchema>;

/** One of the bounds of Milvus' histogram, which are powers of two. */
const SLOW_MS = '1024';
const NAMES = {
  requests: 'milvus_proxy_req_count',
  searches: 'milvus_proxy_sq_latency_count',
  searchMs: 'milvus_proxy_sq_latency_sum',
  buckets: 'milvus_proxy_sq_latency_bucket',
  rows: 'milvus_proxy_insert_vectors_count',
} as const;
export const SERVED_METRICS: readonly string[] = Object.values(NAMES);

/** `counts`: whether a function of Milvus is activity. Polls are left out: they would make every minute one to write down. */
export function readServed(samples: readonly Sample[], counts: (functionName: string) => boolean): Served {
  const sum = (metric: string, wanted: (labels: Sample['labels']) => boolean = () => true) =>
    samples
      .filter(({ name, labels, value }) => name === metric && wanted(labels) && Number.isFinite(value))
      .reduce((all, { value }) => all + value, 0);
  const ended = (...statuses: string[]) =>
    sum(NAMES.requests, ({ function_name: name = '', status = '' }) => statuses.includes(status) && counts(name));
  return {
    requests: ended('success', 'fail', 'abandon'),
    failed: ended('fail', 'abandon'),
    searches: sum(NAMES.searches),
    searchMs: sum(NAMES.searchMs),
    fastSearches: sum(NAMES.buckets, ({ le }) => le === SLOW_MS),
    rows: sum(NAMES.rows),
  };
}

type ByInstance = Readonly<Record<string, { readonly startedAt: number; readonly served?: Served | undefined }>>;

/** Undefined where nobody was answered: such a minute writes no metric, and an hour of them is not billed. */
export function measureServed(before: ByInstance, now: ByInstance): Measurements<'cluster'> | undefined {
  const added = (what: keyof Served) =>
    Object.entries(now).reduce((all, [instance, { startedAt, served }]) => {
      const known = before[instance];
      // Another process has begun at nothing. Of the same one without numbers it is not known what is new.
      const earlier = known?.startedAt === startedAt ? known.served?.[what] : 0;
      return served === undefined || earlier === undefined ? all : all + Math.max(0, served[what] - earlier);
    }, 0);
  const [requests, searches] = [added('requests'), added('searches')];
  if (requests === 0 && searches === 0) return undefined;
  return {
    Requests: requests,
    RequestsFailed: added('failed'),
    RowsInserted: added('rows'),
    ...(searches === 0
      ? {}
      : { SearchMilliseconds: added('searchMs') / searches, SlowSearches: searches - added('fastSearches') }),
  };
}
