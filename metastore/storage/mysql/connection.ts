/** One connection of the driver: statements in one packet, answers as arrays of rows, and a bound on how long each takes. */
import type { Socket } from 'node:net';
import mysql from 'mysql2';
import { TooMuchError } from '../storage.ts';
import type { DatabaseAddress } from './address.ts';
import type { Login, LogIn } from './login.ts';
import { UNBOUNDED, weightOf, type Room } from './room.ts';
import { toNumber, type Row, type Rows } from './rows.ts';

export interface Session {
  /**
   * Statements sent together; their answers in the same order. One that fails keeps those behind it from being run. Throws TooMuchError as soon
   * as they outgrow `room`: the session is to be destroyed then.
   */
  readonly run: (statements: readonly string[], room?: Room) => Promise<readonly Rows[]>;
  /** At once, without a word to the database. */
  readonly destroy: () => void;
  /** Says goodbye. */
  readonly end: () => void;
  readonly isBroken: () => boolean;
  readonly mostPacketBytes: number;
}

export interface SessionOptions {
  readonly address: DatabaseAddress;
  /** In place of the user of the address. */
  readonly logIn?: LogIn;
  /** Run once, when connected. */
  readonly setup: readonly string[];
  readonly connectTimeoutMs: number;
  /** A database that has gone without a word is noticed by it. */
  readonly statementTimeoutMs: number;
}

export const SETUP = [
  // What STRICT guards against is a value cut short in silence.
  "SET SESSION sql_mode='STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION'",
  // Leases go by the database's clock, which is read as local time: an hour is there twice when summer time ends.
  "SET SESSION time_zone='+00:00'",
];
const FACTS = 'SELECT @@max_allowed_packet,@@innodb_read_only';

/**
 * After a failover the name of Aurora's writer may lead to a reader for a while. That one may be behind, and its locks lock nothing: of a commit
 * whose answer was lost it could say that it never happened, and the write would happen twice.
 */
export class ReaderError extends Error {
  override readonly name = 'ReaderError';
  /** Makes it a failure that is tried again (pool.ts). */
  readonly code = 'DATABASE_IS_READER';
}

/** The answer to `FACTS`: the longest packet that the database takes, in bytes. Throws ReaderError where it takes no writes. */
export function longestPacket([bytes, readOnly]: Row = []): number {
  if (toNumber(readOnly) === 1)
    throw new ReaderError(
      'The address leads to a reader. That passes after a failover; else it has to be the address of the writer.',
    );
  return toNumber(bytes);
}

function settings(
  { address, connectTimeoutMs }: SessionOptions,
  { user, password }: Login,
  database: string | undefined,
): mysql.ConnectionOptions {
  const { host, port, tls } = address;
  return {
    host,
    port,
    user,
    password,
    ...(database === undefined ? {} : { database }),
    // By itself the driver takes any certificate of the authority, whatever host it is of.
    ...(tls === undefined
      ? {}
      : { ssl: { rejectUnauthorized: true, verifyIdentity: true, ...(tls.ca === undefined ? {} : { ca: tls.ca }) } }),
    connectTimeout: connectTimeoutMs,
    multipleStatements: true,
    // Statements have no placeholders (text.ts), and the driver would look through all of each for them.
    queryFormat: (sql: string) => sql,
    rowsAsArray: true,
    supportBigNumbers: true,
    enableKeepAlive: true,
    keepAliveInitialDelay: 10_000,
  };
}

function connected(options: mysql.ConnectionOptions): Promise<mysql.Connection> {
  const connection = mysql.createConnection(options);
  return new Promise((resolve, reject) => {
    connection.connect((error) => {
      if (error === null) resolve(connection);
      else {
        connection.destroy();
        reject(error);
      }
    });
  });
}

/** Of a statement without rows the answer is what the driver says of it. */
function answersTo(connection: mysql.Connection, query: mysql.QueryOptions, room: Room): Promise<readonly Rows[]> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly Rows[]>();
  const answers: unknown[] = [];
  const weight = { statement: 0, packet: 0 };
  let rows: Row[] = [];
  // A query without a callback is not told that its connection has gone.
  connection.once('error', reject);
  connection
    .query(query)
    .on('error', reject)
    .on('fields', () => {
      rows = [];
      answers.push(rows);
      weight.statement = 0;
    })
    .on('result', (row: unknown) => {
      if (!Array.isArray(row)) {
        answers[answers.length - 1] = row;
        return;
      }
      const own = weightOf(row as Row);
      weight.statement += own;
      weight.packet += own;
      rows.push(row as Row);
      if (weight.statement <= room.statement && weight.packet <= room.packet) return;
      // The driver's timer keeps the query, and all of this with it.
      answers.length = 0;
      rows.length = 0;
      reject(new TooMuchError());
    })
    .on('end', () => {
      resolve(answers as Rows[]);
    });
  return promise.finally(() => connection.off('error', reject));
}

export async function openSession(options: SessionOptions, database?: string): Promise<Session> {
  const connect = (login: Login) => connected(settings(options, login, database));
  const connection = await (options.logIn?.(connect) ?? connect(options.address));
  let broken = false;
  connection.on('error', () => {
    broken = true;
  });
  connection.on('end', () => {
    broken = true;
  });
  const run = (statements: readonly string[], room = UNBOUNDED) =>
    answersTo(connection, { sql: statements.join(';'), timeout: options.statementTimeoutMs }, room);
  try {
    const answers = await run([...SETUP, ...options.setup, FACTS]);
    const mostPacketBytes = longestPacket(answers.at(-1)?.[0]);
    return {
      run,
      destroy: () => {
        broken = true;
        connection.destroy();
        // The driver closes its own half alone, and would read an answer to its end, with the lock held meanwhile.
        (connection as { stream?: Socket }).stream?.destroy();
      },
      end: () => {
        broken = true;
        connection.end(() => {
          connection.destroy();
        });
      },
      isBroken: () => broken,
      mostPacketBytes,
    };
  } catch (error) {
    connection.destroy();
    throw error;
  }
}
