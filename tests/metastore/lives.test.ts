/**
 * Replicas started as ECS starts them: the file and the command of the image, the environment of the task definition, the user out of a secret. What a
 * create, a sleep and a wake do with them is done by the functions' own code.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CreateSecretCommand, PutSecretValueCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import mysql from 'mysql2/promise';
import { shipChanges } from '../../functions/common/archive/changes.ts';
import { writeArchive } from '../../functions/common/archive/write.ts';
import type { DatabaseRecord } from '../../functions/common/cluster/record.ts';
import { connectEtcd } from '../../functions/common/etcd/client.ts';
import { systemClock, within } from '../../functions/common/lambda/polling.ts';
import { connectMembers } from '../../functions/common/quorum/members.ts';
import { replicaStart } from '../../functions/launch-members/member-start.ts';
import { decideQuorum, nameHistory, toObservation } from '../../functions/probe-quorum/probe.ts';
import { restoreMetadata } from '../../functions/restore-metadata/restore.ts';
import { startEmulator, stopEmulator } from '../../local/emulator/emulator.ts';
import { awsEnvironment } from '../../local/settings.ts';
import { ensurePython } from '../../local/setup/python.ts';
import { awsClient } from '../../local/stack/aws.ts';
import { bundle } from '../../metastore/bundle.ts';
import { catalogOf, fieldKey, fill, temporaryStore } from '../fixtures/archive.ts';
import { emulatorSettings } from '../fixtures/emulator.ts';
import { freePorts } from '../fixtures/ports.ts';
import { imageArguments } from './world/image.ts';
import { startDatabase } from './world/database.ts';
import { listens, part } from './world/process.ts';
import type { Database, Part } from './world/world.ts';

const REPLICAS = 2;
const PLACEMENT = {
  ...{ stage: 'test', ecsCluster: 'redkite-test', network: {}, executionRoleArn: 'arn:execution' },
  ...{ region: 'eu-central-1', cpuArchitecture: 'X86_64' as const },
};
const settings = await emulatorSettings('lives');
const secrets = awsClient(settings, SecretsManagerClient);
const folder = settings.stateDir;
const file = join(folder, 'metastore.mjs');
const store = temporaryStore();
const started: Part[] = [];
let database: Database;
let databaseSecretArn = '';

const secretOf = (password: string) => JSON.stringify({ username: new URL(database.url).username, password });

beforeAll(async () => {
  writeFileSync(file, await bundle());
  database = await startDatabase(folder);
  const python = await ensurePython(settings, () => undefined);
  await startEmulator(settings, { python, extraEnv: { REDKITE_GATEWAY_ADDRESS: '' } });
  const SecretString = secretOf(new URL(database.url).password);
  ({ ARN: databaseSecretArn = '' } = await secrets.send(new CreateSecretCommand({ Name: 'metadata', SecretString })));
});
afterAll(async () => {
  for (const replica of started) await replica.kill();
  await database.kill();
  await stopEmulator(settings);
  store.clear();
  rmSync(folder, { recursive: true, force: true });
});

function environmentFor(databaseAddress: string, record: DatabaseRecord, ordinal: number): Record<string, string> {
  const metastore = { image: 'metastore', databaseAddress, databaseSecretArn, taskRoleArn: 'arn:role' };
  const member = { cluster: 'demo', ordinal, namespace: 'redkite.test', metastore, database: record };
  const { definition, environment } = replicaStart(PLACEMENT, member);
  const [container] = definition.containerDefinitions ?? [];
  return {
    ...Object.fromEntries((container?.environment ?? []).map(({ name = '', value = '' }) => [name, value])),
    ...awsEnvironment(settings),
    ...environment,
  };
}

interface Started {
  readonly name: string;
  readonly endpoint: string;
  readonly env: Readonly<Record<string, string>>;
  readonly ready?: () => Promise<boolean>;
}

const logOf = (name: string) => join(folder, `${name}.log`);

async function start({ name, endpoint, env, ready = () => listens(endpoint) }: Started): Promise<Part> {
  const replica = part({
    ...{ name, env, ready, logFile: logOf(name) },
    ...{ command: process.execPath, args: imageArguments(file, endpoint) },
  });
  started.push(replica);
  await replica.start();
  return replica;
}

/** As ECS does it, which kills what has not ended after ten seconds. */
async function stop(replica: Part): Promise<void> {
  expect(replica.pid()).toBeDefined();
  await within(replica.kill('SIGTERM'), 5_000);
  expect(replica.pid()).toBeUndefined();
}

/** All replicas of one life, found ready as a bootstrap finds them. */
async function begin(record: DatabaseRecord) {
  const endpoints = (await freePorts(REPLICAS)).map((port) => `127.0.0.1:${port}`);
  const replicas = await Promise.all(
    endpoints.map((endpoint, ordinal) =>
      start({
        ...{ name: `${record.name}-${ordinal}`, endpoint },
        env: environmentFor(new URL(database.url).host, record, ordinal),
      }),
    ),
  );
  const members = connectMembers(endpoints, 2_000, (endpoint) => endpoint);
  const etcd = connectEtcd(endpoints, { timeoutMs: 10_000 });
  const quorum = decideQuorum((await members.ask()).map(toObservation), REPLICAS);
  members.close();
  expect(await nameHistory(quorum, etcd)).toMatchObject({ ready: true, reason: `${REPLICAS} replicas answer` });
  return {
    etcd,
    end: async () => {
      etcd.close();
      await Promise.all(replicas.map(stop));
    },
  };
}

async function databases(): Promise<string[]> {
  const connection = await mysql.createConnection(database.url);
  const [rows] = await connection.query({ sql: "SHOW DATABASES LIKE 'redkite%'", rowsAsArray: true });
  await connection.end();
  return (rows as unknown as string[][]).flat();
}

test('what a cluster had when it fell asleep is there when it wakes, in another database, and the former one goes', async () => {
  const awake = await begin({ name: 'redkite_demo_1_a' });
  await fill(awake.etcd, 3_000);
  await awake.etcd.put({ key: 'session', value: '', lease: await awake.etcd.leaseGrant(60) });
  const now = () => new Date();
  const { name, history, revision } = await writeArchive(awake.etcd, store, {
    ...{ cluster: 'demo', milvusVersion: '2.3.5', mode: 'linearizable', now: now() },
  });
  await fill(awake.etcd, 500, 30, 2_800);
  await awake.etcd.deleteRange({ key: fieldKey(5), rangeEnd: fieldKey(50) });
  const after = { history: history ?? '', revision, sha256: null };
  const shipped = await shipChanges(awake.etcd, store, { cluster: 'demo', after, now });
  if (shipped.outcome !== 'shipped') throw new Error(shipped.outcome);
  const catalog = await catalogOf(awake.etcd);
  await awake.end();

  const woken = await begin({ name: 'redkite_demo_3_a', former: 'redkite_demo_1_a' });
  const deps = { store, etcd: woken.etcd, clock: systemClock };
  const request = { cluster: 'demo', archive: name, revision: shipped.point.revision };
  expect(await restoreMetadata(deps, request, 60_000)).toMatchObject({
    done: true,
    already: false,
    keys: catalog.size,
  });
  expect(await restoreMetadata(deps, request, 60_000)).toMatchObject({ done: true, already: true });
  expect(await catalogOf(woken.etcd)).toEqual(catalog);
  const deadline = Date.now() + 10_000;
  while ((await databases()).length > 1 && Date.now() < deadline) await sleep(100);
  expect(await databases()).toEqual(['redkite_demo_3_a']);
  await woken.end();
});

test('the password is rotated while they run, and no request fails', async () => {
  // Its own database is never the former one, whatever it is told.
  const { etcd, end } = await begin({ name: 'rotated', former: 'rotated' });
  const rotate = async (password: string, stage: string) => {
    const version = { SecretId: databaseSecretArn, SecretString: secretOf(password), VersionStages: [stage] };
    await secrets.send(new PutSecretValueCommand(version));
    await database.setPassword(password);
    expect(await database.cutConnections()).toBeGreaterThan(0);
    await etcd.put({ key: 'key', value: password });
    expect((await etcd.get('key'))?.toString()).toBe(password);
  };
  await rotate('second-password', 'AWSPENDING');
  await rotate('third-password', 'AWSCURRENT');
  await rotate(new URL(database.url).password, 'AWSCURRENT');
  await end();
  for (const name of ['rotated-0', 'rotated-1']) expect(readFileSync(logOf(name), 'utf8')).not.toContain('-password');
});

test('one that waits for its database ends when it is asked to', async () => {
  const [port = 0] = await freePorts(1);
  const name = 'waiting';
  const says = (what: string) => readFileSync(logOf(name), 'utf8').includes(what);
  const replica = await start({
    ...{ name, endpoint: '127.0.0.1:0' },
    env: environmentFor(`127.0.0.1:${port}`, { name: 'redkite_demo_1_a' }, 0),
    ready: () => Promise.resolve(says('the database did not answer')),
  });
  await stop(replica);
  expect(says('"stopping"')).toBe(true);
});
