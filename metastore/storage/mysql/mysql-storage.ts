/** The store on MySQL 8 (Aurora) or MariaDB. */
import { randomBytes } from 'node:crypto';
import type { Storage } from '../storage.ts';
import { openSession, type Session, type SessionOptions } from './connection.ts';
import { durableReads } from './durable.ts';
import { isRefused, isUnknownDatabase } from './failures.ts';
import { readExpiry, readLease, readLeases, renewLeases } from './leases.ts';
import { DatabaseLostError, migrate } from './migrate.ts';
import { Pool } from './pool.ts';
import { readFootprint, readHistory, readRanges, READER_SETUP } from './reader.ts';
import { toNumber } from './rows.ts';
import { MOST_KEY_BYTES } from './schema.ts';
import { trimming } from './text.ts';
import { Writer, WRITER_SETUP } from './writer.ts';

export interface MysqlOptions extends Omit<SessionOptions, 'setup'> {
  /** False: it has been served before, and is waited for where it is not there, or empty. */
  readonly mayCreate: boolean;
  /** A connection that nobody needed for this long is closed. */
  readonly idleMs: number;
  readonly readConnections: number;
  readonly onFailure: (failure: { readonly what: string; readonly error: unknown; readonly failures: number }) => void;
  readonly onRecovery: (what: string) => void;
  /** For how long a user that is refused is tried again. */
  readonly refusedMs: number;
  /** It was refused for longer than that: a setting is wrong, and waiting is of no use. May be called again. */
  readonly onRefused: (error: unknown) => void;
}

/** Large enough to keep up with writes, small enough that nobody waits for it. */
const TRIMMED_AT_ONCE = 500;

export function mysqlStorage(options: MysqlOptions): Storage & { readonly connections: () => number } {
  const { address, idleMs } = options;
  /** Until it has been opened: what goes afterwards is lost. */
  let { mayCreate } = options;

  /** Since when no answer but a refusal has come. */
  let refusedSince: number | undefined;

  async function login(open: typeof openSession, session: SessionOptions): Promise<Session> {
    try {
      const opened = await open(session, address.database);
      refusedSince = undefined;
      return opened;
    } catch (error) {
      refusedSince = isRefused(error) ? (refusedSince ?? performance.now()) : undefined;
      if (refusedSince !== undefined && performance.now() - refusedSince >= options.refusedMs) options.onRefused(error);
      if (isUnknownDatabase(error)) throw new DatabaseLostError({ cause: error });
      throw error;
    }
  }

  function pool(what: string, most: number, setup: readonly string[], open = openSession): Pool {
    const session: SessionOptions = { ...options, setup };
    return new Pool({
      most,
      idleMs,
      open: () => login(open, session),
      onFailure: (failure) => {
        options.onFailure({ what, ...failure });
      },
      onRecovery: () => {
        options.onRecovery(what);
      },
    });
  }

  /** A database that is not there yet is made, where the user may. */
  async function openNew(session: SessionOptions) {
    try {
      return await openSession(session, address.database);
    } catch (error) {
      if (!mayCreate || !isUnknownDatabase(error)) throw error;
      const without = await openSession(session);
      await without.run([`CREATE DATABASE IF NOT EXISTS \`${address.database}\``]);
      without.end();
      return openSession(session, address.database);
    }
  }

  const writes = pool('write', 1, WRITER_SETUP);
  const reads = pool('read', options.readConnections, READER_SETUP);
  // Watches are not held up by long reads, and trimming not by either.
  const tail = pool('watch', 1, READER_SETUP);
  const upkeep = pool('upkeep', 2, [...WRITER_SETUP], openNew);
  const pools = [writes, reads, tail, upkeep];
  const writer = new Writer(writes, randomBytes(16));
  const durable = durableReads();

  return {
    mostKeyBytes: MOST_KEY_BYTES,
    connections: () => pools.reduce((sum, { size }) => sum + size, 0),
    open: async () => {
      const identity = await upkeep.run((session) =>
        migrate(session, randomBytes(8).readBigUInt64BE() >> 1n, mayCreate),
      );
      mayCreate = false;
      return identity;
    },
    write: (footprint, decide, isWanted) => writer.write(footprint, decide, isWanted),
    read: (footprint, isWanted) =>
      reads.run(
        durable((session) => readFootprint(session, footprint)),
        isWanted,
      ),
    ranges: (queries, isWanted) =>
      reads.run(
        durable((session) => readRanges(session, queries)),
        isWanted,
      ),
    history: (query) =>
      (query.range === undefined ? tail : reads).run(durable((session) => readHistory(session, query))),
    renew: (ids) => upkeep.run(durable((session) => renewLeases(session, ids))),
    lease: (id, withKeys, isWanted) =>
      reads.run(
        durable((session) => readLease(session, id, withKeys)),
        isWanted,
      ),
    leases: (isWanted) => reads.run(durable(readLeases), isWanted),
    expiry: (limit) => upkeep.run((session) => readExpiry(session, limit)),
    trim: () =>
      upkeep.run(async (session) => {
        const [, answer] = await session.run(trimming(TRIMMED_AT_ONCE));
        return affectedRows(answer) === TRIMMED_AT_ONCE;
      }),
    size: (isWanted) =>
      reads.run(async (session) => {
        const [rows] = await session.run([
          'SELECT SUM(data_length+index_length) FROM information_schema.tables WHERE table_schema=DATABASE()',
        ]);
        return toNumber(rows?.[0]?.[0]);
      }, isWanted),
    close: () => {
      for (const one of pools) one.close();
      return Promise.resolve();
    },
  };
}

/** What the driver answers to a statement without rows. */
function affectedRows(answer: unknown): number {
  return typeof answer === 'object' && answer !== null && 'affectedRows' in answer ? Number(answer.affectedRows) : 0;
}
