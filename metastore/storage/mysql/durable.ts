/**
 * Nothing is told that a crash could take back. Without a binary log InnoDB lets others see a commit, and have its rows, before its log is
 * written: only who commits waits for that. So a writer holds a named lock for as long as its COMMIT takes, and whoever has read something new
 * passes through that lock, on the same connection, before anybody hears of it (decision 17).
 */
import type { Session } from './connection.ts';

const LOCK = "CONCAT('redkite_commit_',MD5(DATABASE()))";
/** Seconds: never over before a statement is given up, so nobody goes on without the lock. */
const PATIENCE = 3_600;

export const TAKE_COMMIT_LOCK = `DO GET_LOCK(${LOCK},${PATIENCE})`;
export const COMMIT_LOCK_RELEASED = `RELEASE_LOCK(${LOCK})`;
/** When it is answered, all that this connection has seen is durable. */
export const AWAIT_COMMITS = `${TAKE_COMMIT_LOCK},${COMMIT_LOCK_RELEASED}`;

type Read<Result> = (session: Session) => Promise<Result>;

/** Makes reads wait for that, but for those of a revision that has been waited for. */
export function durableReads(): <Result extends { readonly revision: number }>(read: Read<Result>) => Read<Result> {
  let durable: number | undefined;
  return (read) => async (session) => {
    const result = await read(session);
    if (result.revision !== durable) await session.run([AWAIT_COMMITS]);
    durable = result.revision;
    return result;
  };
}
