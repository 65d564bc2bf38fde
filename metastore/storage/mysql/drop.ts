/** Databases that nobody needs any more: that of the life before, and those of a cluster that is deleted. */
import { databaseName } from './address.ts';
import { openSession, type SessionOptions } from './connection.ts';
import { Pool, type PoolOptions } from './pool.ts';

/** Longer than Aurora takes to resume or to fail over. */
const TRIED_FOR_MS = 5 * 60_000;

/** One that is not there is no failure. Throws for a name that is none, and AbandonedError where the database stays away. */
export async function dropDatabases(
  options: Omit<SessionOptions, 'setup'> & Pick<PoolOptions, 'onFailure'>,
  names: readonly string[],
): Promise<void> {
  const statements = names.map((name) => `DROP DATABASE IF EXISTS \`${databaseName(name)}\``);
  const open = () => openSession({ ...options, setup: [] });
  const pool = new Pool({ most: 1, idleMs: 0, open, onFailure: options.onFailure, onRecovery: () => undefined });
  const deadline = performance.now() + TRIED_FOR_MS;
  await pool.run(
    (session) => session.run(statements),
    () => performance.now() < deadline,
  );
}
