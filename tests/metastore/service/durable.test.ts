/** InnoDB shows a commit to others before it is on the disk. A replica does not: after a crash its revision would be another write's. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import mysql from 'mysql2/promise';
import { until } from '../../chaos/stack.ts';
import { startDatabase } from '../world/database.ts';
import { mariadbPrograms } from '../world/mariadb-programs.ts';
import type { Database } from '../world/world.ts';
import { startReplica, type Replica } from './replica.ts';

const folder = mkdtempSync(join(tmpdir(), 'redkite-metastore-'));
const key = 'key';
let database: Database;
let writer: Replica;
let reader: Replica;
let crash: () => Promise<unknown> = () => database.kill();

beforeAll(async () => {
  // Statistics that wait for the disk would keep everybody from their tables.
  database = await startDatabase(folder, ['--innodb-stats-persistent=0']);
  // It gives up soon, and does not write again what the crash has taken.
  writer = await startReplica(database.url, ['--request-timeout-ms', '3000']);
  reader = await startReplica(database.url, ['--request-timeout-ms', '60000']);
});
afterAll(async () => {
  await Promise.all([writer.close(), reader.close()]);
  await crash();
  rmSync(folder, { recursive: true, force: true });
});

/** From now on no write of the database reaches its files. Resolves to what kills it like that. */
async function stallDisk(): Promise<() => Promise<unknown>> {
  const { strace, env } = await mariadbPrograms();
  const delay = ['--trace=pwrite64', '--inject=pwrite64:delay_enter=100s', '--output=/dev/null'];
  const tracer = execa(strace, [...delay, '--follow-forks', `--attach=${String(database.pid())}`], {
    env,
    reject: false,
  });
  expect(String(await once(tracer.stderr, 'data'))).toContain('attached');
  return () => {
    const killed = database.kill();
    tracer.kill('SIGKILL');
    return Promise.all([killed, tracer]);
  };
}

async function storedValue(): Promise<string> {
  const connection = await mysql.createConnection(database.url);
  const [rows] = await connection.query({ sql: 'SELECT value FROM kv', rowsAsArray: true });
  await connection.end();
  return (rows as unknown as Buffer[][]).join();
}

test('nobody is told of a write that a crash takes back', async () => {
  const { revision } = await writer.client.put({ key, value: 'before' });
  crash = await stallDisk();
  const unanswered = expect(writer.client.put({ key, value: 'lost' })).rejects.toThrow('timed out');
  await until('a commit that is seen', 20_000, async () => (await storedValue()) === 'lost' || undefined);
  const compare = [{ key, target: 'modRevision', is: 'equal', to: revision }] as const;
  const watch = reader.client.watch({ key, startRevision: revision + 1 });
  const event = watch.next();
  const answers = Promise.all([
    reader.client.get(key).then(String),
    reader.client.txn({ compare, success: [] }).then(({ succeeded }) => succeeded),
    reader.client.deleteRange({ key: 'nothing' }).then((answer) => answer.revision),
  ]);
  await unanswered;
  await crash();
  await database.start();
  expect(await storedValue()).toBe('before');
  expect(await answers).toEqual(['before', true, revision]);
  await reader.client.put({ key, value: 'after' });
  expect((await event).value).toMatchObject({ events: [{ kv: { value: Buffer.from('after') } }] });
  await watch.return();
});
