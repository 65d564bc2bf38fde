import fc from 'fast-check';
import {
  isPasswordRight,
  isTokenValid,
  issueToken,
  TOKEN_LIFETIME_MS,
  tokenKey,
} from '../../../metastore/auth/tokens.ts';
import { decideLook } from '../../../metastore/lease/next-look.ts';
import { loginAdvice, settingsFrom } from '../../../metastore/settings.ts';
import { databaseAddress } from '../../../metastore/storage/mysql/address.ts';
import { dropDatabases } from '../../../metastore/storage/mysql/drop.ts';
import { backoffMs, RECONNECTING } from '../../../metastore/storage/mysql/backoff.ts';
import { MIGRATIONS, planMigration, SCHEMA_VERSION } from '../../../metastore/storage/mysql/schema.ts';
import { decideCompaction } from '../../../metastore/upkeep/auto-compaction.ts';
import { fragmentLengths } from '../../../metastore/watch/fragments.ts';
import { nextLimit } from '../../../metastore/watch/page-size.ts';
import { groupSize } from '../../../metastore/writing/grouping.ts';
import { put, txn, range } from './arbitrary.ts';

describe('a group of writes', () => {
  const limits = { requests: 4, bytes: 1000 };
  test('takes at least one, and no more than its bounds', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(put, fc.nat(2000)), { minLength: 1, maxLength: 10 }), (entries) => {
        const waiting = entries.map(([request, size]) => ({ request, size }));
        const size = groupSize(waiting, limits);
        const bytes = waiting.slice(0, size).reduce((sum, one) => sum + one.size, 0);
        expect(size).toBeGreaterThanOrEqual(1);
        expect(size).toBeLessThanOrEqual(limits.requests);
        if (size > 1) expect(bytes).toBeLessThanOrEqual(limits.bytes);
      }),
    );
  });
  test('one that looks at the past is alone', () => {
    fc.assert(
      fc.property(put, txn, range, (first, transaction, look) => {
        const back = { ...transaction, success: [{ ...look, revision: 3 }] };
        const waiting = [first, back, first].map((request) => ({ request, size: 1 }));
        expect(groupSize(waiting, limits)).toBe(1);
        expect(groupSize(waiting.slice(1), limits)).toBe(1);
      }),
    );
  });
});

describe('fragments', () => {
  test('hold all events in their order, none empty, and more than one only below the bound', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(100), { minLength: 1, maxLength: 30 }), fc.nat(20), (sizes, overhead) => {
        const lengths = fragmentLengths(sizes, overhead, 120);
        expect(lengths.reduce((sum, length) => sum + length, 0)).toBe(sizes.length);
        let position = 0;
        for (const length of lengths) {
          const own = sizes.slice(position, position + length);
          position += length;
          expect(length).toBeGreaterThan(0);
          if (length > 1) expect(own.reduce((sum, size) => sum + size, overhead)).toBeLessThan(120);
        }
      }),
    );
  });
});

describe('looking for expired leases', () => {
  const quiet = { nextInMs: undefined, active: false, more: false, tookMs: 1, overdueMs: 0 };
  test('stops when nobody is here and there are no leases', () => {
    expect(decideLook(quiet)).toMatchObject({ waitMs: undefined, reason: 'nobody is here' });
  });
  test('waits for the next one to expire, and no longer than a second while clients are here', () => {
    expect(decideLook({ ...quiet, nextInMs: 60_000 }).waitMs).toBe(60_000);
    expect(decideLook({ ...quiet, nextInMs: 60_000, active: true }).waitMs).toBe(1_000);
    expect(decideLook({ ...quiet, nextInMs: 200, active: true }).waitMs).toBe(200);
  });
  test('removes nothing right after the database was away', () => {
    const { waitMs, remove } = decideLook({ ...quiet, tookMs: 15_000, nextInMs: 1, more: true });
    expect(remove).toBe(false);
    // Keep-alives come by then: a client asks again after half a second, and its replica may have waited that long for its next try.
    expect(waitMs).toBeGreaterThan(RECONNECTING.mostMs + 500);
  });
});

test('the schema of a later release is refused, every other one completed', () => {
  expect(planMigration(SCHEMA_VERSION + 1)).toEqual({ action: 'refuse' });
  expect(planMigration(SCHEMA_VERSION)).toEqual({ action: 'migrate', steps: [] });
  expect(planMigration(0)).toEqual({ action: 'migrate', steps: MIGRATIONS });
});

test('waits grow, stay bounded, and differ', () => {
  fc.assert(
    fc.property(fc.nat(1000), fc.double({ min: 0, max: 1, noNaN: true }), (failures, random) => {
      const wait = backoffMs(failures, random, RECONNECTING);
      expect(wait).toBeGreaterThan(0);
      expect(wait).toBeLessThanOrEqual(RECONNECTING.mostMs);
    }),
  );
  expect(backoffMs(0, 1, RECONNECTING)).toBeLessThan(backoffMs(5, 0, RECONNECTING));
});

test('compacts what is older than what is kept', () => {
  expect(decideCompaction({ revision: 100, compactRevision: 10 }, 0)).toMatchObject({ reason: 'switched off' });
  expect(decideCompaction({ revision: 100, compactRevision: 10 }, 50)).toEqual({ action: 'compact', revision: 50 });
  expect(decideCompaction({ revision: 100, compactRevision: 60 }, 50)).toMatchObject({
    reason: 'nothing is old enough',
  });
  expect(decideCompaction({ revision: 20, compactRevision: -1 }, 50)).toMatchObject({ action: 'wait' });
});

test('large events come in small pages', () => {
  const event = (size: number) => ({ revision: 2, sub: 0, key: Buffer.alloc(1), kv: undefined, previous: kvOf(size) });
  const kvOf = (size: number) => ({
    key: Buffer.alloc(1),
    value: Buffer.alloc(size),
    createRevision: 1,
    modRevision: 1,
    version: 1,
    lease: 0n,
  });
  expect(
    nextLimit(
      256,
      Array.from({ length: 8 }, () => event(1024 * 1024)),
    ),
  ).toBe(64);
  expect(nextLimit(4, [event(8 * 1024 * 1024)])).toBe(4);
  expect(
    nextLimit(
      256,
      Array.from({ length: 256 }, () => event(10)),
    ),
  ).toBe(512);
  expect(nextLimit(256, [])).toBe(256);
});

describe('tokens', () => {
  const user = { name: 'milvus', password: 'right' };
  let key: Buffer;
  beforeAll(async () => {
    key = await tokenKey(user);
  });
  test('end with their time, and with the password', async () => {
    const token = issueToken(key, 1_000);
    expect(isTokenValid(key, token, 1_000)).toBe(true);
    expect(isTokenValid(key, token, 1_000 + TOKEN_LIFETIME_MS)).toBe(false);
    expect(isTokenValid(await tokenKey({ ...user, password: 'other' }), token, 1_000)).toBe(false);
    expect(isTokenValid(key, token.replace(/^./, '9'), 1_000)).toBe(false);
    expect(isTokenValid(key, '', 1_000)).toBe(false);
  });
  test('need the name and the password', async () => {
    expect(await isPasswordRight(user, user, key)).toBe(true);
    expect(await isPasswordRight(user, { ...user, password: 'wrong' }, key)).toBe(false);
    expect(await isPasswordRight(user, { ...user, name: 'root' }, key)).toBe(false);
  });
});

describe('settings', () => {
  const read = () => 'secret\n';
  const database = ['--database', 'mysql://u:p@h/d'];
  test('flags before variables before defaults', () => {
    const env = { METASTORE_MAX_TXN_OPS: '256', METASTORE_LISTEN: '0.0.0.0:1' };
    const settings = settingsFrom([...database, '--listen', '127.0.0.1:2'], env, read);
    expect(settings).toMatchObject({ listen: '127.0.0.1:2', maxTxnOps: 256, maxRequestBytes: 1_572_864 });
  });
  test('what is missing or does not fit is named', () => {
    expect(() => settingsFrom([], {}, read)).toThrow('METASTORE_DATABASE');
    expect(() => settingsFrom([...database, '--max-txn-ops', 'many'], {}, read)).toThrow('--max-txn-ops');
    expect(() => settingsFrom([...database, '--user', 'u'], {}, read)).toThrow('METASTORE_PASSWORD');
    expect(() => settingsFrom([...database, '--cert-file', 'c'], {}, read)).toThrow('--key-file');
    expect(() => settingsFrom([...database, '--create-database', 'no'], {}, read)).toThrow('--create-database');
  });
  test('a database is begun where there is none, unless it has been served', () => {
    expect(settingsFrom(database, {}, read).createDatabase).toBe(true);
    const env = { METASTORE_CREATE_DATABASE: 'false' };
    expect(settingsFrom(database, env, read).createDatabase).toBe(false);
  });
  test('those of the login are named to whoever reads that the database refused it', () => {
    expect(loginAdvice({ databaseSecret: '' })).toContain('METASTORE_DATABASE)');
    expect(loginAdvice({ databaseSecret: 'arn:secret' })).toContain('arn:secret');
  });
  test('a password comes from a file', () => {
    const settings = settingsFrom([...database, '--user', 'u', '--password-file', 'f'], {}, read);
    expect(settings.user).toEqual({ name: 'u', password: 'secret' });
  });
});

describe('the address of the database', () => {
  test('with its parts escaped, and TLS where it is asked for', () => {
    expect(databaseAddress('mysql://a%40b:p%2Fw@db.local:3307/meta-1?ca=/ca.pem', (path) => `of ${path}`)).toEqual({
      host: 'db.local',
      port: 3307,
      user: 'a@b',
      password: 'p/w',
      database: 'meta-1',
      tls: { ca: 'of /ca.pem' },
    });
    expect(databaseAddress('mysql://u@[::1]/d')).toMatchObject({ host: '::1', port: 3306, tls: undefined });
  });
  test('nothing is dropped where one is no name', async () => {
    const options = {
      address: databaseAddress('mysql://u@127.0.0.1:1/d'),
      connectTimeoutMs: 100,
      statementTimeoutMs: 100,
      onFailure: () => undefined,
    };
    await expect(dropDatabases(options, ['d', 'a`b'])).rejects.toThrow('no name of a database');
  });
  test('a wrong one is refused without being repeated', () => {
    expect(() => databaseAddress('postgres://u:hidden@h/d')).toThrow(/^The database is given as mysql/);
    expect(() => databaseAddress('mysql://u:hidden@h/a`b')).toThrow(/no name of a database/);
  });
});
