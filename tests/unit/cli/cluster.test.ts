/** redkite cluster ...: what is asked of the API, what is shown, and how it ends. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterListSchema } from '../../../functions/common/http/cluster-view.ts';
import { NOW } from '../../fixtures/clusters.ts';
import { aCluster, anExecution, NO_ANSWER, ok, problem, resting, startApi, type FakeApi, type Reply } from './api.ts';
import { redkite, useAwsEnvironment } from './command.ts';

let api: FakeApi;
beforeAll(async () => {
  useAwsEnvironment();
  api = await startApi();
});
afterAll(() => api.close());
const cluster = (...args: string[]) => redkite(['cluster', ...args, '--api-url', api.url]);
const asked = () => api.requests.map(({ method, path }) => `${method} ${path}`);

describe('create', () => {
  test('waits until it is awake, says on the way what it is, and shows it', async () => {
    api.play({
      'POST /clusters': [ok(aCluster(), 202)],
      'GET /clusters/demo': [ok(aCluster()), ok(aCluster()), ok(resting('awake'))],
    });
    const { code, out, err, waitedMs } = await cluster(
      'create',
      'demo',
      '--members',
      '1',
      '--host',
      'a.b',
      '--host',
      'c.d',
    );
    expect(code).toBe(0);
    expect(api.requests[0]?.body).toEqual({ name: 'demo', metadata: { members: 1 }, hosts: ['a.b', 'c.d'] });
    expect(out).toContain('phase           awake, since 2026-03-01T12:00:00.000Z');
    expect(err.match(/demo is creating/g)).toHaveLength(1);
    expect(err).toContain('redkite cluster sleep demo');
    expect(waitedMs).toBe(4_000);
  });

  test.each([
    [['--metadata', 'aurora'], { store: 'aurora' }],
    [['--metadata', 'aurora', '--members', '3'], { store: 'aurora', replicas: 3 }],
    [['--metadata', 'etcd', '--members', '1'], { store: 'etcd', members: 1 }],
  ])('%j is metadata %j', async (flags, metadata) => {
    api.play({ 'POST /clusters': [ok(aCluster(), 202)] });
    await cluster('create', 'demo', '--no-wait', ...flags);
    expect(api.requests[0]?.body).toEqual({ name: 'demo', metadata });
  });

  test('with --no-wait it ends at once, and says how to wait', async () => {
    api.play({ 'POST /clusters': [ok(aCluster(), 202)] });
    const { code, err } = await cluster('create', 'demo', '--no-wait');
    expect(code).toBe(0);
    expect(asked()).toEqual(['POST /clusters']);
    expect(err).toContain('redkite cluster show demo --watch');
  });

  test('one that fails tells the reason and the advice of the API', async () => {
    const failure = {
      error: 'ImageNotFound',
      message: 'There is no such image.',
      advice: 'Push it.',
      at: '2026-03-01T12:01:00.000Z',
    };
    api.play({
      'POST /clusters': [ok(aCluster(), 202)],
      'GET /clusters/demo': [ok({ ...resting('failed'), failure })],
    });
    const { code, out, err } = await cluster('create', 'demo', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toEqual({
      error: {
        ...{ code: 'ImageNotFound', message: 'Cluster demo has failed: There is no such image.' },
        ...{ exitCode: 1, advice: 'Push it.' },
      },
    });
    expect(err).not.toContain('Error');
  });

  test('what is wrong with a value is said by its field, in JSON too', async () => {
    const fields = [{ field: 'name', message: 'is taken by an existing cluster' }];
    api.play({ 'POST /clusters': [problem('cluster_exists', 'There is a cluster demo.', fields)] });
    const { code, out } = await cluster('create', 'demo', '--json');
    expect(code).toBe(4);
    expect(JSON.parse(out)).toMatchObject({ error: { code: 'cluster_exists', fields } });
  });

  describe('--spec', () => {
    const folder = mkdtempSync(join(tmpdir(), 'redkite-cli-'));
    const file = join(folder, 'spec.json');
    afterAll(() => {
      rmSync(folder, { recursive: true, force: true });
    });

    test('has everything else; flags go before it', async () => {
      writeFileSync(file, JSON.stringify({ name: 'other', release: '1', activeStandby: true }));
      api.play({ 'POST /clusters': [ok(aCluster(), 202)] });
      await cluster('create', 'demo', '--no-wait', '--spec', file, '--release', '2.3.5');
      expect(api.requests[0]?.body).toEqual({ name: 'demo', release: '2.3.5', activeStandby: true });
    });

    test.each([
      ['{', 'cannot be read as JSON'],
      ['[]', 'is no JSON object'],
    ])('a file with %s is refused before anything is asked', async (text, message) => {
      writeFileSync(file, text);
      api.play({});
      const { code, err } = await cluster('create', 'demo', '--spec', file);
      expect([code, asked()]).toEqual([2, []]);
      expect(err).toContain(message);
    });
  });
});

test('list shows all pages as one table, and as one JSON document', async () => {
  const pages = [
    clusterListSchema.parse({ clusters: [resting('awake')], next: 'demo' }),
    clusterListSchema.parse({
      clusters: [resting('asleep', { name: 'other', phaseSince: '2026-03-01T09:00:00.000Z' })],
    }),
  ];
  api.play({ 'GET /clusters': pages.map((page) => ok(page)) });
  const { code, out } = await cluster('list');
  expect(code).toBe(0);
  expect(out).toBe(
    [
      'CLUSTER  PHASE   SINCE    MILVUS  HOSTS',
      'demo     awake   0 s ago  2.3.5   demo.*',
      'other    asleep  3 h ago  2.3.5   other.*\n',
    ].join('\n'),
  );
  expect(api.requests.map(({ query }) => query['after'])).toEqual([undefined, 'demo']);
  api.play({ 'GET /clusters': pages.map((page) => ok(page)) });
  expect(JSON.parse((await cluster('list', '--json')).out)).toEqual({
    clusters: pages.flatMap(({ clusters }) => clusters),
  });
});

test('list --deleted shows those that can come back, and since when they are gone', async () => {
  api.play({ 'GET /clusters': [ok(clusterListSchema.parse({ clusters: [resting('asleep')] }))] });
  const { code, out, err } = await cluster('list', '--deleted');
  expect([code, api.requests.map(({ query }) => query)]).toEqual([0, [{ limit: '100', deleted: 'true' }]]);
  expect(out).toMatch(/^CLUSTER +PHASE +DELETED /);
  expect(err).toContain('redkite cluster undelete <name>');
});

describe('sleep and wake', () => {
  const falling = aCluster({ phase: 'falling-asleep', generation: 2, owner: 'demo-sleep-2' });
  const begun = ok({ ...resting('awake'), operation: 'demo-sleep-2' }, 202);

  test('a cluster that is awake still, because its sleep has not begun, is waited for', async () => {
    api.play({
      'POST /clusters/demo/actions/sleep': [begun],
      'GET /clusters/demo': [ok(resting('awake')), ok(falling), ok(resting('asleep', { generation: 2 }))],
    });
    const { code, out, err } = await cluster('sleep', 'demo');
    expect(code).toBe(0);
    expect(out).toContain('asleep, since');
    expect(err).toContain('redkite cluster wake demo');
  });

  test('a sleep that turned round has failed, with the reason', async () => {
    const turnedRound = { at: '2026-03-01T12:00:30.000Z', point: 'diverted', reason: 'somebody searched' } as const;
    const awake = { ...resting('awake', { generation: 2 }), turnedRound };
    api.play({ 'POST /clusters/demo/actions/sleep': [begun], 'GET /clusters/demo': [ok(falling), ok(awake)] });
    const { code, err } = await cluster('sleep', 'demo');
    expect(code).toBe(1);
    expect(err).toContain('Error: Cluster demo is awake again: somebody searched');
  });

  test('a wake that comes while it falls asleep goes on over the sleep', async () => {
    api.play({
      'POST /clusters/demo/actions/wake': [ok(falling, 202)],
      'GET /clusters/demo': [
        ok(falling),
        ok(resting('asleep', { generation: 2 })),
        ok(aCluster({ phase: 'waking', generation: 3, owner: 'demo-wake-3' })),
        ok(resting('awake', { generation: 3 })),
      ],
    });
    expect(await cluster('wake', 'demo')).toMatchObject({ code: 0 });
  });

  test('a cluster that stays asleep after its sleep was asked to wake it is said to', async () => {
    const asleep = ok(resting('asleep', { generation: 2 }));
    api.play({ 'POST /clusters/demo/actions/wake': [ok(falling, 202)], 'GET /clusters/demo': [ok(falling), asleep] });
    const { code, err, waitedMs } = await cluster('wake', 'demo');
    expect(code).toBe(1);
    expect(err).toContain('Wake it again: redkite cluster wake demo');
    expect(waitedMs).toBe(62_000);
  });

  test('an API that is away for a while is waited for, and said to be', async () => {
    const away = [...Array<Reply>(30).fill(NO_ANSWER), { status: 503, body: 'Service Unavailable' }];
    api.play({
      'POST /clusters/demo/actions/sleep': [begun],
      'GET /clusters/demo': [ok(falling), ...away, ok(falling), ok(resting('asleep', { generation: 2 }))],
    });
    const { code, err } = await cluster('sleep', 'demo');
    expect(code).toBe(0);
    expect(err.match(/cannot be reached: the connection broke. It is asked again\n/g)).toHaveLength(1);
  });

  test('one that is away for good ends the wait after ten minutes, and nothing else', async () => {
    api.play({ 'POST /clusters/demo/actions/sleep': [begun], 'GET /clusters/demo': [ok(falling), NO_ANSWER] });
    const { code, err, waitedMs } = await cluster('sleep', 'demo');
    expect(code).toBe(7);
    expect(err).toContain('Look again: redkite cluster show demo --watch');
    expect(waitedMs).toBeGreaterThan(600_000);
    expect(waitedMs).toBeLessThan(630_000);
  });

  test('what goes on for ever is left alone after an hour', async () => {
    api.play({ 'POST /clusters/demo/actions/sleep': [begun], 'GET /clusters/demo': [ok(falling)] });
    const { code, err, waitedMs } = await cluster('sleep', 'demo');
    expect(code).toBe(7);
    expect(err).toContain('redkite cluster show demo --watch');
    expect(waitedMs).toBeGreaterThan(3_600_000);
  });
});

describe('show', () => {
  test('tells why it is awake and when it may fall asleep', async () => {
    const idle = { because: 'active', reason: 'it was searched', nextPossibleSleep: '2026-03-01T12:30:00.000Z' };
    api.play({ 'GET /clusters/demo': [ok({ ...resting('awake'), idle })] });
    const { out } = await cluster('show', 'demo');
    expect(out).toContain('because         it was searched\nmay sleep       2026-03-01T12:30:00.000Z');
  });

  test('tells which member of etcd leads, and since when that is seen', async () => {
    const metadataLeader = { ordinal: 1, since: '2026-03-01T11:00:00.000Z' };
    api.play({ 'GET /clusters/demo': [ok(resting('awake', { metadataLeader }))] });
    const { out } = await cluster('show', 'demo');
    expect(out).toMatch(/^etcd leader +etcd-1, seen since 2026-03-01T11:00:00.000Z \(60 min ago\)$/m);
    api.play({ 'GET /clusters/demo': [ok(resting('awake'))] });
    expect((await cluster('show', 'demo')).out).not.toContain('leader');
  });

  test('tells how many tasks run, and which are missing', async () => {
    const members = [{ name: 'etcd-0', wanted: 1, running: 1, starting: 0 }];
    const roles = [{ name: 'querynode', wanted: 3, running: 1, starting: 1 }];
    api.play({ 'GET /clusters/demo': [ok({ ...resting('awake'), tasks: { members, roles } })] });
    expect((await cluster('show', 'demo')).out).toMatch(
      /^tasks +2 of 4 running, 1 starting; querynode: 1 of 3 running, 1 starting$/m,
    );
    expect(api.requests[0]?.query).toEqual({ tasks: 'true' });
    api.play({ 'GET /clusters/demo': [ok({ ...resting('awake'), tasksMissing: 'ECS is away.' })] });
    expect((await cluster('show', 'demo')).out).toMatch(/^tasks +ECS is away\.$/m);
  });

  test('what others wrote steers no terminal', async () => {
    const by = { error: 'Aborted', advice: 'Ask Ann.', at: '2026-03-01T12:01:00.000Z' };
    const failure = { ...by, message: 'ended by \u001B[31mAnn\u001B[0m\r\u009B2J' };
    api.play({ 'GET /clusters/demo': [ok({ ...resting('failed'), failure })] });
    expect((await cluster('show', 'demo')).out).toMatch(/^failure +ended by Ann \(Aborted\)$/m);
    api.play({ 'GET /clusters/demo': [problem('conflict', 'No\u0007\u001B]0;title\u0007.')] });
    expect((await cluster('show', 'demo')).err).toMatch(/^Error: No\.$/m);
  });

  test('--watch on a terminal is one line that changes', async () => {
    api.play({ 'GET /clusters/demo': [ok(aCluster()), ok(aCluster()), ok(aCluster()), ok(resting('awake'))] });
    const { err } = await redkite(['cluster', 'show', 'demo', '--watch', '--api-url', api.url], {
      interactive: true,
      columns: 30,
    });
    const lines = err.split('\r\u001B[K').slice(1);
    expect(lines).toEqual(['demo is creating, 0 s: 0 of 5', 'demo is creating, 2 s: 0 of 5', '']);
  });

  test('and names the step that is under way, where the deployment tells it', async () => {
    const step = { name: 'AwaitRoles', machine: 'start-compute', depth: 0, startedAt: NOW.toISOString(), retries: 0 };
    api.play({
      'GET /clusters/demo': [ok(aCluster()), ok(aCluster()), ok(resting('awake'))],
      'GET /clusters/demo/executions/demo-create-1': [
        ok(anExecution({ status: 'RUNNING', steps: [{ ...step, status: 'RUNNING' }] })),
      ],
    });
    const { err } = await redkite(['cluster', 'show', 'demo', '--watch', '--api-url', api.url], { interactive: true });
    expect(err).toContain('demo is creating, 0 s: AwaitRoles');
  });

  test('a name that there is not', async () => {
    api.play({ 'GET /clusters/nobody': [problem('cluster_not_found', 'There is no cluster nobody.')] });
    const { code, err } = await cluster('show', 'nobody');
    expect(code).toBe(3);
    expect(err).toContain(
      'Error: There is no cluster nobody.\nSee which there are: redkite cluster list; with --deleted',
    );
  });
});

describe('idle', () => {
  const present = resting('awake');

  test('without a flag it only shows', async () => {
    api.play({ 'GET /clusters/demo': [ok(present)] });
    const { out } = await cluster('idle', 'demo');
    expect(out).toBe('falls asleep  after 30 min without a request\n');
    expect(asked()).toEqual(['GET /clusters/demo']);
  });

  test('changes what is named, and leaves the rest', async () => {
    const before = { window: 60, minimumAwake: 5, keepAwake: [], never: true };
    const spec = { ...present.spec, idle: before };
    api.play({ 'GET /clusters/demo': [ok({ ...present, spec })], 'PUT /clusters/demo/idle': [ok(present)] });
    await cluster('idle', 'demo', '--window', '45', '--keep-awake', '0 8,13 * * 1-5 for 600 in Europe/Berlin');
    expect(api.requests[1]?.body).toEqual({
      ...{ window: 45, minimumAwake: 5, never: false },
      keepAwake: [{ start: '0 8,13 * * 1-5', duration: 600, timeZone: 'Europe/Berlin' }],
    });
  });

  test('a time that is none is refused before anything is asked', async () => {
    api.play({});
    const { code, err } = await cluster('idle', 'demo', '--keep-awake', 'office hours');
    expect([code, asked()]).toEqual([2, []]);
    expect(err).toContain('Write: "<cron pattern> for <minutes> in <time zone>"');
  });
});

test.each([
  [['cluster'], 'A verb is missing after redkite cluster.'],
  [['cluster', 'lst'], "Unknown command 'lst' (Did you mean list?)\nredkite cluster --help"],
  [['cluster', 'create'], "Missing required argument 'name'.\nredkite cluster create --help"],
  [['cluster', 'create', 'a', 'b'], 'Too many arguments'],
  [['cluster', 'create', 'a', '--members', 'x'], 'It must be a whole number.'],
  [['cluster', 'sleep', '--all'], "Unknown option '--all'."],
  [['archive', 'show', 'cluster', '--all'], 'redkite archive show --help'],
  [['cluster', 'show', 'Demo/../x'], 'is not the name of a cluster'],
])('%j is refused with a way out', async (args, message) => {
  api.play({});
  const { code, out, err } = await redkite([...args, '--api-url', api.url]);
  expect([code, out, asked()]).toEqual([2, '', []]);
  expect(err).toContain(message);
});
