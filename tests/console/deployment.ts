/** A deployment with clusters in every state that people see, as the API tells of them: made by the product's own code. */
import { migrateRequestSchema, migrationView, migrationViewSchema } from '../../functions/act-on-cluster/migrate.ts';
import {
  asleepConditions,
  awakeConditions,
  readyConditions,
  withCondition,
} from '../../functions/common/cluster/conditions.ts';
import type { ClusterRecord } from '../../functions/common/cluster/record.ts';
import { clusterSpecSchema, type ClusterSpec } from '../../functions/common/cluster/spec.ts';
import { ALL_RETAINED, withEarlier } from '../../functions/common/deletion/choices.ts';
import { comeBack } from '../../functions/common/deletion/come-back.ts';
import { clusterListSchema, clusterView, clusterViewSchema } from '../../functions/common/http/cluster-view.ts';
import type { ExecutionView } from '../../functions/common/http/execution.ts';
import { operationListSchema } from '../../functions/common/http/operation-view.ts';
import { clusterNotFound } from '../../functions/common/http/problem.ts';
import { tasksView, type TasksView } from '../../functions/common/http/task-view.ts';
import { noteUse, trafficView } from '../../functions/common/idle/traffic.ts';
import type { IdleView } from '../../functions/common/idle/view.ts';
import {
  configured,
  configureRequestSchema,
  scaled,
  scaleRequestSchema,
  upgraded,
  upgradeRequestSchema,
} from '../../functions/common/reshape/request.ts';
import { reshapeView, reshapeViewSchema } from '../../functions/common/reshape/view.ts';
import { deleteRequestSchema } from '../../functions/delete-cluster/request.ts';
import { deletionView, deletionViewSchema } from '../../functions/delete-cluster/view.ts';
import { aRecord, NOW } from '../fixtures/clusters.ts';
import {
  aCost,
  anArchive,
  anExecution,
  anOperation,
  archiveList,
  ARCHIVE,
  ok,
  OLDER,
  problem,
  type Script,
} from '../unit/cli/api.ts';

const at = (minutesAgo: number) => new Date(NOW.getTime() - minutesAgo * 60_000).toISOString();
const now = at(0);
const ready = readyConditions(now);

const idle: IdleView = {
  ...{ because: 'active', reason: `it was last asked something at ${at(4)}: Search` },
  ...{ lastActivity: { at: at(4), what: 'Search' }, idleSince: at(4), nextPossibleSleep: at(-26) },
};

/** A job each night, and people who come and go in office hours. */
function isUsed(moment: Date, slot: number): boolean {
  const [day, hour] = [moment.getUTCDay(), moment.getUTCHours()];
  if (hour === 2) return moment.getUTCMinutes() < 10;
  return day % 6 !== 0 && hour >= 8 && hour < 18 && Math.sin(slot / 4) + Math.sin(slot) > 0.2;
}
const WEEK = 7 * 24 * 60;
const TRAFFIC = trafficView(
  Array.from({ length: WEEK / 5 }, (_, slot) => new Date(at(WEEK - slot * 5)))
    .filter(isUsed)
    .reduce((known, moment) => noteUse(known, moment), noteUse(undefined, new Date(at(2 * WEEK)))),
  NOW,
);

type Changes = Partial<Omit<ClusterRecord, 'spec'>> & { readonly spec?: object };

function resting(name: string, phase: ClusterRecord['phase'], { spec, ...changes }: Changes = {}): ClusterRecord {
  const { owner, ...record } = aRecord({
    ...{ name, phase, generation: 4, spec: clusterSpecSchema.parse({ name, ...spec }) },
    ...{ createdAt: at(60 * 24 * 40), phaseSince: at(47), conditions: ready },
    ...changes,
  });
  return record;
}

export const RECORDS: readonly ClusterRecord[] = [
  resting('catalogue', 'awake', {
    metadataLeader: { ordinal: 1, since: at(46) },
    spec: { hosts: ['search.example.com'], roles: { querynode: { replicas: 3 }, proxy: { replicas: 2 } } },
  }),
  resting('images', 'asleep', { phaseSince: at(60 * 9), conditions: asleepConditions(ready, now) }),
  resting('papers', 'asleep', { phaseSince: at(60 * 24 * 3), conditions: asleepConditions(ready, now) }),
  resting('recipes', 'waking', {
    ...{ owner: 'recipes-wake-5', phaseSince: at(0.1) },
    conditions: [ready.ComputeReady, ready.EndpointsReady].reduce(
      (all, one) => withCondition(all, { ...one, status: 'Unknown', reason: 'Starting', message: 'Not there yet.' }),
      ready,
    ),
  }),
  resting('staging', 'awake', {
    conditions: awakeConditions('products (default)', now),
    spec: { metadata: { members: 1 }, roles: { querynode: { range: { least: 1, most: 4 }, replicas: 2 } } },
  }),
  resting('trial', 'failed', {
    phaseSince: at(60 * 5),
    conditions: withCondition(ready, {
      ...{ type: 'ComputeReady', status: 'False', reason: 'TasksNotRunning', observedAt: now },
      message: 'Tasks of querynode do not start.',
    }),
    failure: {
      ...{ error: 'TasksNotRunning', message: 'Tasks of querynode do not start.', at: at(60 * 5) },
      advice: 'Look at the events of the ECS services: capacity, subnets and the image are the usual reasons.',
    },
  }),
];

/** As an undelete brings them back: the first had fallen asleep before it was deleted. */
const DELETED: readonly ClusterRecord[] = [
  deleted('drafts', at(60 * 24 * 3), {
    nap: {
      ...{ point: 'resting', way: 'sleep', reason: 'it is deleted', unarchived: false, takeovers: 0, failedWakes: 0 },
      archive: { name: ARCHIVE, revision: 42 },
    },
  }),
  deleted('orders', at(60 * 5)),
];

function deleted(name: string, deletedAt: string, changes: Changes = {}): ClusterRecord {
  const record = resting(name, 'deleting', changes);
  return comeBack({ record, data: ALL_RETAINED, deletedAt }, new Date(deletedAt));
}

/** Hours awake of the 300 that the month has had. */
const AWAKE_HOURS = [212, 31, 4, 88, 260, 120];

const shown = (record: ClusterRecord, idle?: Parameters<typeof clusterView>[2]) =>
  clusterView(record, new Date(), idle);

/** The answer about one cluster. */
export const answerOf = (record: ClusterRecord, idle?: IdleView, tasks?: TasksView) =>
  ok(clusterViewSchema.parse({ ...shown(record, idle), tasks }));

/** All of them run, but of one that sleeps, the workers of one that wakes, and the query nodes of one that has failed. */
export function tasksOf(record: ClusterRecord): TasksView {
  const { roles, members } = tasksView(record, { members: [], countOf: () => undefined });
  const counted = (part: TasksView['roles'][number]) => {
    if (record.phase === 'asleep' || (record.phase === 'failed' && part.name === 'querynode')) return part;
    return { ...part, [record.phase === 'waking' && part.name.endsWith('node') ? 'starting' : 'running']: part.wanted };
  };
  return { roles: roles.map(counted), members: members.map(counted) };
}

/** Answers to what changes a cluster, or asks what that would mean. */
function changes(record: ClusterRecord): Script {
  const { name, spec } = record;
  const path = `/clusters/${name}`;
  const execution = (kind: ExecutionView['kind'], result: unknown) =>
    ok(anExecution({ name: `${name}-${kind}-0123456789abcdef`, kind, status: 'SUCCEEDED', result }));
  const reshape = (body: unknown, after: ClusterSpec) => {
    const { dryRun } = body as { readonly dryRun?: boolean };
    const state = dryRun ? { state: 'planned' as const } : { state: 'changing' as const, operation: `${name}-scale-5` };
    return ok(reshapeViewSchema.parse(reshapeView(spec, after, { ...state, runs: true })), dryRun ? 200 : 202);
  };
  return {
    [`POST ${path}/actions/sleep`]: [ok(clusterViewSchema.parse(shown(record)), 202)],
    [`POST ${path}/actions/wake`]: [ok(clusterViewSchema.parse(shown(record)), 202)],
    [`PUT ${path}/idle`]: [answerOf(record)],
    [`POST ${path}/actions/scale`]: ({ body }) => reshape(body, scaled(spec, scaleRequestSchema.parse(body))),
    [`POST ${path}/actions/configure`]: ({ body }) =>
      reshape(body, configured(spec, configureRequestSchema.parse(body))),
    [`POST ${path}/actions/delete`]: ({ body }) => {
      const { dryRun, ...wanted } = deleteRequestSchema.parse(body);
      const state = dryRun
        ? { state: 'planned' as const }
        : { state: 'deleting' as const, operation: `${name}-delete-5` };
      return ok(deletionViewSchema.parse(deletionView(record, withEarlier(wanted, undefined), 'objects', state)));
    },
    [`GET ${path}/archives`]: [ok(archiveList(...ARCHIVES))],
    [`GET ${path}/operations`]: ({ query }) => operationsOf(record, Number(query['limit'])),
    [`GET ${path}/executions/${name}-wake-9`]: ({ query }) =>
      ok(query['steps'] === 'true' ? WAKING : { ...WAKING, steps: undefined }),
    [`POST ${path}/archives/${ARCHIVE}/verify`]: [execution('verify', { archive: ARCHIVE, keys: 1_234 })],
    [`POST ${path}/actions/upgrade`]: ({ body }) =>
      reshape(body, upgraded(spec, upgradeRequestSchema.parse(body), 'milvus:{release}')),
    [`POST ${path}/actions/recover`]: ({ body }) =>
      (body as { readonly dryRun?: boolean }).dryRun
        ? execution('recover', {
            phase: 'failed',
            reason: 'it was awake and has failed',
            next: 'recover-quorum',
            done: [],
          })
        : execution('recover', { phase: 'awake', reason: 'it answers', done: [{ step: 'recover-quorum' }] }),
    [`POST ${path}/actions/migrate`]: ({ body }) => {
      const { metadata, dryRun } = migrateRequestSchema.parse(body);
      const view = dryRun
        ? migrationView(record, metadata, 'planned')
        : migrationView(record, metadata, 'moving', `${name}-sleep-5`);
      return ok(migrationViewSchema.parse(view), dryRun ? 200 : 202);
    },
    [`POST ${path}/actions/undelete`]: [answerOf(record)],
    [`GET ${path}/archives/compare`]: [
      execution('compare', {
        counts: { added: 52, removed: 1, changed: 0 },
        first: { added: ['by-dev/meta/root-coord/collection/1'], removed: ['by-dev/kv/gid'], changed: [] },
      }),
    ],
    [`POST ${path}/actions/pause`]: [answerOf(record)],
    [`POST ${path}/actions/restore`]: [
      execution('plan', {
        ...{ verdict: 'possible', source: { asOf: '2026-03-01T11:00:00.000Z' } },
        ...{ lost: 'Everything that was changed after 11:00.', notes: [] },
      }),
    ],
  };
}

/** In the middle of a wake, whose first step was not done at once. */
const WAKING = anExecution({
  ...{ name: 'recipes-wake-9', kind: 'wake', status: 'RUNNING', startedAt: at(0.1) },
  steps: [
    {
      ...{ name: 'BeginWake', machine: 'wake-cluster', depth: 0, status: 'SUCCEEDED', retries: 2 },
      ...{ startedAt: at(0.1), endedAt: at(0.08), error: 'AwsUnavailable', cause: 'AWS did not answer.' },
    },
    { name: 'StartParts', machine: 'wake-cluster', depth: 0, status: 'RUNNING', startedAt: at(0.08), retries: 0 },
    { name: 'StartCompute', machine: 'wake-cluster', depth: 1, status: 'RUNNING', startedAt: at(0.08), retries: 0 },
    { name: 'AwaitServices', machine: 'start-compute', depth: 2, status: 'RUNNING', startedAt: at(0.05), retries: 0 },
  ],
});

/** A wake in the morning and a sleep at night, for as many days as are asked for; the last sleep has failed. */
function operationsOf({ name, phase }: ClusterRecord, limit: number) {
  const operations = Array.from({ length: limit }, (_, index) => {
    if (index === 0 && phase === 'waking') {
      const running = { status: 'RUNNING', startedAt: at(0.1), endedAt: undefined, reason: undefined } as const;
      return anOperation({ operation: 'wake', execution: `${name}-wake-9`, ...running });
    }
    const wakes = index % 2 === 0;
    const execution = `${name}-${wakes ? 'wake' : 'sleep'}-${limit - index}`;
    const times = { startedAt: at(47 + index * 720), endedAt: at(46.6 + index * 720) };
    if (wakes) return anOperation({ operation: 'wake', execution, ...times, reason: 'awake' });
    if (index > 1) return anOperation({ execution, ...times });
    const advice = 'Nothing was stopped and the cluster is awake.';
    return anOperation({
      ...{ execution, ...times, status: 'FAILED' },
      ...{ error: 'FlushRefused', reason: 'A data node refused the flush.', advice },
    });
  });
  return ok(operationListSchema.parse({ operations, next: `${at(47 + limit * 720)}#${name}-wake-0` }));
}

const ARCHIVES = [
  anArchive(),
  anArchive({ ...{ name: OLDER, createdAt: '2026-03-01T10:00:00.000Z', revision: 7 }, verifiedAt: undefined }),
  ...[9, 7, 4, 0].map((hour) => {
    const createdAt = `2026-03-01T0${hour}:00:00.000Z`;
    const changeLog = { continues: false, revision: 1, until: createdAt };
    return anArchive({ name: `20260301T0${hour}0000000Z-0000000000000001`, createdAt, revision: 1, changeLog });
  }),
];

export function script(records: readonly ClusterRecord[] = RECORDS): Script {
  const answers: Record<string, Script[string]> = {
    'GET /clusters': ({ query }) => {
      const { limit = '50', after = '', deleted } = query;
      const following = (deleted === 'true' ? DELETED : records).filter(({ name }) => name > after);
      const page = following.slice(0, Number(limit));
      const next = following.length > page.length ? page.at(-1)?.name : undefined;
      const clusters = page.map((record) => shown(record));
      return ok(clusterListSchema.parse({ clusters, ...(next === undefined ? {} : { next }) }));
    },
    'GET /clusters/gone': [problem(...problemOf(clusterNotFound('gone')))],
  };
  [...records, ...DELETED].forEach((record, index) => {
    answers[`GET /clusters/${record.name}`] = ({ query }) =>
      query['traffic'] === 'true'
        ? ok(clusterViewSchema.parse({ ...shown(record), traffic: TRAFFIC }))
        : answerOf(record, record.phase === 'awake' ? idle : undefined, query['tasks'] ? tasksOf(record) : undefined);
    Object.assign(answers, changes(record));
    answers[`GET /clusters/${record.name}/cost`] = [ok(aCost(record.name, AWAKE_HOURS[index % AWAKE_HOURS.length]))];
  });
  return answers;
}

const problemOf = ({ code, message, fields }: ReturnType<typeof clusterNotFound>) => [code, message, fields] as const;
