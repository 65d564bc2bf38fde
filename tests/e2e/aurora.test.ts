/**
 * A cluster whose metadata is in MySQL, for real: MariaDB in a container where Aurora is on AWS, two replicas of the metastore as tasks before it,
 * and Milvus behind them, with a standby for each coordinator, from its create to its delete.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  DescribeDBClustersCommand,
  DescribeDBInstancesCommand,
  ModifyDBClusterCommand,
  RDSClient,
  RebootDBInstanceCommand,
  type DBCluster,
} from '@aws-sdk/client-rds';
import type { MetadataSpec } from '../../functions/common/cluster/metadata.ts';
import { databaseName } from '../../functions/common/cluster/names.ts';
import { connectEtcd } from '../../functions/common/etcd/client.ts';
import type { ClusterView } from '../../functions/common/http/cluster-view.ts';
import { nodeSessions, sessionsOf } from '../../functions/common/milvus/sessions.ts';
import { checked } from '../../functions/common/milvus/status.ts';
import { ETCD, type RoleName } from '../../functions/common/releases/profiles.ts';
import { GOALS, prove } from '../../local/demo/prove.ts';
import { DATABASE_CONTAINER } from '../../local/metadata/database.ts';
import { podman } from '../../local/runtime/podman.ts';
import type { LocalSettings } from '../../local/settings.ts';
import { callApi, showCluster } from '../../local/stack/api.ts';
import { awsClient } from '../../local/stack/aws.ts';
import { DEMO, DEMO_REQUEST, ensureAwake } from '../../local/stack/cluster.ts';
import { bringUpStack, entryOf } from '../../local/up.ts';
import { processOf, Quorum } from '../chaos/quorum.ts';
import { runningTasks } from '../chaos/role-tasks.ts';
import { startSearching, type Searcher } from '../chaos/searcher.ts';
import { LOOK_AT_ENDS_MS, Stack, until } from '../chaos/stack.ts';
import { leftOnAws } from '../fixtures/left-on-aws.ts';
import { leave } from '../fixtures/leaving.ts';
import { create } from '../naps/rows.ts';
import { sameRows } from '../naps/same-rows.ts';
import { COLLECTION, World } from '../naps/world.ts';

const stack = new Stack();
const settings: LocalSettings = { ...stack.settings, metadata: 'aurora' };
const replicas = new Quorum(stack, DEMO);
const rds = awsClient(settings, RDSClient);
const REPLICAS = 2;
/** That a paused Aurora says nothing, from its first connection on. */
const RESUME_MS = 15_000;
const FIRST_START_MS = 20 * 60_000;
const NAP_MS = 15 * 60_000;
const CHANGE_MS = 5 * 60_000;
/** Above what each of its waits is bounded by: they say what they waited for. */
const WHOLE_MS = 2 * CHANGE_MS;
let apiUrl = '';
let world: World;
let searcher: Searcher | undefined;

beforeAll(async () => {
  apiUrl = await bringUpStack(settings);
  await ensureAwake(settings, apiUrl, () => undefined, { ...DEMO_REQUEST, activeStandby: true });
  await prove(await entryOf(settings), () => undefined);
  world = await World.of(apiUrl);
}, FIRST_START_MS);
afterEach(() => searcher?.stop());
afterAll(() => world.stop());
// By itself: where the first start has failed there is no world to stop, and all else is to be stopped nevertheless.
afterAll(() => leave(settings));

async function rowsOf(statement: string): Promise<string[]> {
  const question = ['--batch', '--skip-column-names', '--execute', statement];
  const answer = await podman(settings, [
    ...['exec', DATABASE_CONTAINER, 'mariadb', '--socket=/run/mysqld/mysqld.sock'],
    ...question,
  ]);
  return answer.split('\n').filter((name) => name !== '');
}

const databases = () => rowsOf("SHOW DATABASES LIKE 'redkite%'");
const connections = () => rowsOf("SELECT id FROM information_schema.processlist WHERE user='redkite'");
const passwordHash = () => rowsOf("SELECT authentication_string FROM mysql.user WHERE user='redkite'");

async function aurora(): Promise<DBCluster> {
  const { DBClusters: [only = {}] = [] } = await rds.send(new DescribeDBClustersCommand({}));
  return only;
}

/** Stands still from now on; `resumed` when replicas have waited for it as for an Aurora that had paused. */
async function pause(): Promise<{ readonly resumed: Promise<unknown> }> {
  const pid = Number(await podman(settings, ['inspect', '--format', '{{.State.Pid}}', DATABASE_CONTAINER]));
  expect(pid).toBeGreaterThan(0);
  process.kill(pid, 'SIGSTOP');
  const asked = until('a replica', CHANGE_MS, async () => (await replicas.members())[0], LOOK_AT_ENDS_MS);
  return { resumed: asked.then(() => sleep(RESUME_MS)).finally(() => process.kill(pid, 'SIGCONT')) };
}

/** Of a cluster that was created, or has woken, in its present generation. */
const databaseOf = ({ generation, createdAt }: ClusterView) => databaseName(DEMO, generation, createdAt);

/** The digits that the first start has stored. */
async function searched(): Promise<void> {
  const { recallAt10, timings } = await prove(await entryOf(settings), () => undefined);
  expect(recallAt10).toBeGreaterThanOrEqual(GOALS.recallAt10);
  expect(Object.keys(timings)).not.toContain('insert');
}

/** Both run, and Milvus finds both. */
const whole = () =>
  until(`${REPLICAS} replicas that can be found`, CHANGE_MS, async () => {
    const addresses = (await replicas.members()).map(({ address }) => address).toSorted();
    const registered = await replicas.registered();
    return addresses.length === REPLICAS && registered.join() === addresses.join() ? true : undefined;
  });

test(
  'two replicas keep the metadata, in a database of this life of the cluster',
  async () => {
    const view = await world.show();
    expect(view.spec.metadata).toEqual({ store: 'aurora', replicas: REPLICAS });
    expect(view.conditions.map(({ status }) => status)).toEqual(['True', 'True', 'True', 'True', 'True']);
    await whole();
    expect(await databases()).toEqual([databaseOf(view)]);
    expect(await connections()).not.toEqual([]);
    expect(await aurora()).toMatchObject({
      Engine: 'aurora-mysql',
      ServerlessV2ScalingConfiguration: { MinCapacity: 0 },
    });
  },
  WHOLE_MS,
);

describe('what looks after members of etcd', () => {
  test('finds nothing wrong each minute, and ships what has changed', async () => {
    const { clusters, troubled, failed } = await stack.watch();
    expect({ clusters, troubled, failed }).toEqual({ clusters: 1, troubled: [], failed: [] });
  });

  test.each(['replace-member', 'recover-quorum', 'maintain-quorum'])(
    'has nothing to do where it is asked to: %s',
    async (machine) => {
      const before = await replicas.members();
      const { status, cause } = await stack.ended(await stack.start(machine, { cluster: DEMO }), CHANGE_MS);
      expect({ status, cause }).toEqual({ status: 'SUCCEEDED', cause: undefined });
      expect(await replicas.members()).toEqual(before);
    },
    WHOLE_MS,
  );
});

test(
  'asleep nothing of it keeps Aurora awake; a search wakes both, and every row is there, in another database',
  () =>
    world.explained(async () => {
      await world.asleep();
      expect(await replicas.members()).toEqual([]);
      expect(await connections()).toEqual([]);
      const { resumed } = await pause();
      // Whoever asks knows nothing of it.
      const client = world.newClient('node');
      try {
        expect(await client.search(COLLECTION, 0)).toBe(0);
      } finally {
        await Promise.all([client.close(), resumed]);
      }
      const view = await world.awake();
      await sameRows(world);
      await searched();
      expect(await databases()).toEqual([databaseOf(view)]);
    }),
  NAP_MS,
);

test(
  'a replica that is killed is replaced, and no search fails meanwhile',
  () =>
    world.explained(async () => {
      const [victim] = await replicas.members();
      if (victim === undefined) throw new Error('No replica runs.');
      searcher = await startSearching(await entryOf(settings));
      await replicas.kill(victim);
      await replicas.successor(victim, CHANGE_MS);
      await whole();
      const { searches, failures } = await searcher.stop();
      expect(searches).toBeGreaterThan(0);
      expect(failures).toEqual([]);
      // Which is a change of the catalog.
      await world.withMilvus((milvus) => create(milvus, 'after_the_loss', 1));
      await sameRows(world);
    }),
  WHOLE_MS,
);

test(
  'RDS rotates the password and reboots, and the same replicas go on',
  () =>
    world.explained(async () => {
      const before = { replicas: await replicas.members(), password: await passwordHash() };
      const { DBClusterIdentifier, DBClusterMembers: [{ DBInstanceIdentifier } = {}] = [] } = await aurora();
      await rds.send(
        new ModifyDBClusterCommand({ DBClusterIdentifier, RotateMasterUserPassword: true, ApplyImmediately: true }),
      );
      await rds.send(new RebootDBInstanceCommand({ DBInstanceIdentifier }));
      await until('the end of the reboot', CHANGE_MS, async () => {
        const { DBInstances = [] } = await rds.send(new DescribeDBInstancesCommand({ DBInstanceIdentifier }));
        return DBInstances.find(({ DBInstanceStatus }) => DBInstanceStatus === 'available');
      });
      expect(await passwordHash()).not.toEqual(before.password);
      await world.withMilvus((milvus) => create(milvus, 'after_the_reboot', 1));
      await sameRows(world);
      expect(await replicas.members()).toEqual(before.replicas);
    }),
  WHOLE_MS,
);

/** The address of the coordinator that has the session without a number. */
async function activeOf(role: RoleName): Promise<string | undefined> {
  const endpoints = (await replicas.members()).map(({ address }) => `${address}:${ETCD.clientPort}`);
  const metadata = connectEtcd(endpoints, { timeoutMs: 10_000 });
  try {
    const { kvs } = await metadata.range({ key: `${sessionsOf(DEMO)}${role}` });
    return nodeSessions(role, kvs)[0]?.host;
  } finally {
    metadata.close();
  }
}

test.each(['rootcoord', 'datacoord', 'querycoord'] as const)(
  'the active %s is killed, and another one does its work',
  (role) =>
    world.explained(async () => {
      const [active, tasks] = await Promise.all([activeOf(role), runningTasks(stack, DEMO, role)]);
      const victim = tasks.find(({ address }) => address === active);
      if (victim === undefined || tasks.length !== 2)
        throw new Error(`${active} is active of ${JSON.stringify(tasks)}.`);
      process.kill(await processOf(settings, victim.taskArn), 'SIGKILL');
      const killed = Date.now();
      await until(`another active ${role}`, CHANGE_MS, async () => {
        const now = await activeOf(role);
        return now === active ? undefined : now;
      });
      process.stderr.write(`another ${role} is active after ${Date.now() - killed} ms\n`);
      // Each of the three has a part in it.
      await world.withMilvus(async (milvus) => {
        await create(milvus, `after_${role}`, 1);
        checked('load', await milvus.loadCollectionSync({ collection_name: `after_${role}` }));
        checked('drop', await milvus.dropCollection({ collection_name: `after_${role}` }));
      });
      await sameRows(world);
    }),
  WHOLE_MS,
);

/** Awake again, with its metadata there. The sleep on the way may turn round as any other: Milvus compacts when it likes. */
async function moveTo(metadata: MetadataSpec): Promise<ClusterView> {
  for (;;) {
    const { generation } = await world.show();
    const path = `/clusters/${DEMO}/actions/migrate`;
    const answer = await callApi(settings, apiUrl, { method: 'POST', path, body: { metadata } });
    expect(answer).toMatchObject({ status: 202, body: { state: 'moving' } });
    const look = async () => {
      const view = await world.show();
      return view.phase === 'awake' && view.generation > generation ? view : undefined;
    };
    const view = await until(`${DEMO} is awake again`, 2 * CHANGE_MS, look, LOOK_AT_ENDS_MS);
    const { spec, turnedRound, reverted } = view;
    if (turnedRound === undefined) {
      expect({ metadata: spec.metadata, reverted }).toEqual({ metadata });
      return view;
    }
    process.stderr.write(`the sleep turned round: ${JSON.stringify(turnedRound)}\n`);
  }
}

test(
  'its metadata goes to etcd and back, with every row, and with what was made in between',
  () =>
    world.explained(async () => {
      const made = { collection_name: 'made_on_etcd' };
      await moveTo({ store: 'etcd', members: 3 });
      await replicas.whole(3, [], CHANGE_MS);
      await sameRows(world);
      await world.withMilvus((milvus) => create(milvus, made.collection_name, 1));
      const view = await moveTo({ store: 'aurora', replicas: REPLICAS });
      await whole();
      await sameRows(world);
      await searched();
      expect(await world.withMilvus((milvus) => milvus.hasCollection(made))).toMatchObject({ value: true });
      // What it had there before etcd is gone.
      expect(await databases()).toEqual([databaseOf(view)]);
    }),
  2 * NAP_MS,
);

test(
  'deleted with its data, nothing of it is left on AWS, nor in the database',
  () =>
    world.explained(async () => {
      const path = `/clusters/${DEMO}/actions/delete`;
      const body = { objects: 'delete', archives: 'delete' };
      expect(await callApi(settings, apiUrl, { method: 'POST', path, body })).toMatchObject({ status: 202 });
      const look = async () => ((await showCluster(settings, apiUrl, DEMO)) === undefined ? true : undefined);
      await until(`${DEMO} is gone`, CHANGE_MS, look, LOOK_AT_ENDS_MS);
      expect(await leftOnAws(settings, DEMO)).toEqual([]);
      await until('no database', CHANGE_MS, async () => (await databases()).length === 0 || undefined, LOOK_AT_ENDS_MS);
    }),
  WHOLE_MS,
);
