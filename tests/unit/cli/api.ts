/**
 * A small HTTP server in place of the API. It knows the requests of docs/openapi.json and no others, and what it answers is
 * made and checked by the product's own schemas.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { ClusterRecord } from '../../../functions/common/cluster/record.ts';
import { choosePrices } from '../../../functions/common/cost/prices.ts';
import { archiveListSchema, archiveViewSchema, type ArchiveView } from '../../../functions/common/http/archive-view.ts';
import { clusterView, clusterViewSchema, type ClusterView } from '../../../functions/common/http/cluster-view.ts';
import { costView, costViewSchema, type CostView } from '../../../functions/common/http/cost-view.ts';
import { executionViewSchema, type ExecutionView } from '../../../functions/common/http/execution.ts';
import { operationViewSchema, type OperationView } from '../../../functions/common/http/operation-view.ts';
import { Problem, problemBody, PROBLEMS } from '../../../functions/common/http/problem.ts';
import { aRecord, NOW } from '../../fixtures/clusters.ts';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: unknown;
}
export interface Reply {
  /** 0: none, it hangs up. */
  readonly status: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}
/** By method and path: one for every time that it is asked, the last one again and again; or what makes it from the request. */
export type Script = Readonly<Record<string, readonly Reply[] | ((request: Request) => Reply)>>;

export interface FakeApi {
  readonly url: string;
  readonly requests: Request[];
  /** Replaces what it answers, and forgets what it was asked. */
  readonly play: (script: Script) => void;
  readonly close: () => Promise<void>;
}

const root = join(import.meta.dirname, '../../..');
const { paths } = JSON.parse(readFileSync(join(root, 'docs/openapi.json'), 'utf8')) as {
  readonly paths: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
};
const operations = Object.entries(paths).flatMap(([path, methods]) =>
  Object.keys(methods).map((method) => ({
    method: method.toUpperCase(),
    pattern: new RegExp(`^${path.replaceAll(/\{\w+\}/g, '[^/]+')}$`),
  })),
);

export async function startApi(): Promise<FakeApi> {
  const requests: Request[] = [];
  let script: Script = {};
  const replyTo = (asked: Request): Reply => {
    const { method, path } = asked;
    if (!operations.some((operation) => operation.method === method && operation.pattern.test(path))) {
      return { status: 404, body: { message: 'Not Found' } };
    }
    const replies = script[`${method} ${path}`] ?? [];
    if (typeof replies === 'function') return replies(asked);
    const times = requests.filter((request) => request.method === method && request.path === path).length;
    return replies[Math.min(times, replies.length) - 1] ?? { status: 500, body: `nothing is scripted for ${path}` };
  };
  const server = createServer((incoming, response) => {
    void (async () => {
      const url = new URL(incoming.url ?? '', 'http://api');
      const { method = '', headers } = incoming;
      const body = headers['content-type'] === undefined ? undefined : await json(incoming);
      const request = { method, path: url.pathname, query: Object.fromEntries(url.searchParams), headers, body };
      requests.push(request);
      const reply = replyTo(request);
      if (reply.status === 0) {
        incoming.socket.destroy();
        return;
      }
      response.writeHead(reply.status, { date: NOW.toUTCString(), ...reply.headers });
      response.end(typeof reply.body === 'string' ? reply.body : JSON.stringify(reply.body));
    })();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    play: (next) => {
      script = next;
      requests.length = 0;
    },
    close: async () => {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}

export const NO_ANSWER: Reply = { status: 0, body: undefined };
export const ok = (body: unknown, status = 200): Reply => ({ status, body });
export const problem = (...given: ConstructorParameters<typeof Problem>): Reply => ({
  status: PROBLEMS[given[0]].status,
  body: problemBody(new Problem(...given)),
});

export const aCluster = (changes: Partial<ClusterRecord> = {}): ClusterView =>
  clusterViewSchema.parse(clusterView(aRecord(changes), NOW));

/** At rest: nobody owns it. */
export const resting = (phase: 'awake' | 'asleep' | 'failed', changes: Partial<ClusterRecord> = {}): ClusterView => {
  const { owner, ...record } = aRecord({ phase, ...changes });
  return clusterViewSchema.parse(clusterView(record, NOW));
};

export const ARCHIVE = '20260301T110000000Z-0000000000000042';
export const OLDER = '20260301T100000000Z-0000000000000007';

export const anArchive = (changes: Partial<ArchiveView> = {}): ArchiveView =>
  archiveViewSchema.parse({
    ...{ name: ARCHIVE, createdAt: '2026-03-01T11:00:00.000Z', ageSeconds: 3_600, revision: 42, keys: 1_234 },
    ...{ verifiedAt: '2026-03-01T11:00:01.000Z', bytes: 2_500_000, leasedKeys: 3, read: 'linearizable' },
    ...{ milvusVersion: '2.3.5', etcdVersion: '3.6.16', undoes: false },
    changeLog: { continues: true, revision: 50, until: '2026-03-01T11:59:00.000Z' },
    ...changes,
  });
export const archiveList = (...archives: readonly ArchiveView[]) => archiveListSchema.parse({ archives, unusable: [] });

export const anExecution = (changes: Partial<ExecutionView> = {}): ExecutionView =>
  executionViewSchema.parse({ name: 'demo-archive-0123456789abcdef', kind: 'archive', status: 'RUNNING', ...changes });

/** A sleep that went well, unless it says otherwise. */
export const anOperation = (
  changes: { readonly [Name in keyof OperationView]?: OperationView[Name] | undefined } = {},
) =>
  operationViewSchema.parse({
    ...{ operation: 'sleep', dryRun: false, execution: 'demo-sleep-4', status: 'SUCCEEDED' },
    ...{ startedAt: '2026-03-01T11:00:00.000Z', endedAt: '2026-03-01T11:00:25.000Z', reason: 'asleep: it is idle' },
    arn: `arn:aws:states:eu-central-1:1:execution:redkite-dev-sleep-cluster:${changes.execution ?? 'demo-sleep-4'}`,
    ...changes,
  });

/** Of a month of 300 hours of which it slept for 100, unless it says otherwise. */
export function aCost(cluster: string, running = 200): CostView {
  const { spec } = aRecord({ name: cluster });
  return costViewSchema.parse(
    costView({
      ...{ cluster, spec, own: false, clusters: 2, prices: choosePrices('eu-central-1', undefined) },
      deployment: {
        ...{ brokers: 3, brokerType: 'kafka.t3.small', brokerVolumeGib: 20, outbound: 'public' },
        ...{ spotRoles: [], architecture: 'x86_64', alarms: true },
      },
      hours: {
        ...{ month: '2026-03', until: NOW.toISOString(), elapsed: 300, running, asleep: 300 - running },
        ...{ failed: 0, unaccounted: 0, wakes: 3, sleeps: 3 },
      },
      // Less at weekends, and no two days alike.
      days: Array.from({ length: 30 }, (_, index) => ({
        day: new Date(NOW.getTime() - (29 - index) * 24 * 3_600_000).toISOString().slice(0, 10),
        running: Math.min(24, (running / 10) * (index % 7 < 2 ? 0.2 : 1 + Math.sin(index + running) / 5)),
      })),
    }),
  );
}
