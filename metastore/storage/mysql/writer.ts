/**
 * Writes, one at a time over all replicas: the row lock on `head` is the order. Two packets a write, whatever its size: lock and
 * read; write and commit.
 *
 * When the connection is lost after the second was sent, nobody knows whether it was committed. It is found out: with the lock in hand
 * again the lost transaction is over, and the number that each write leaves in `writer` tells what became of it.
 */
import type { Footprint } from '../../engine/footprint.ts';
import type { Change, WriteState } from '../../engine/write-state.ts';
import type { Decision, IsWanted } from '../storage.ts';
import type { Session } from './connection.ts';
import { AWAIT_COMMITS, COMMIT_LOCK_RELEASED, TAKE_COMMIT_LOCK } from './durable.ts';
import type { Pool } from './pool.ts';
import { ROOM_FOR_STATE } from './room.ts';
import { readState, toNumber } from './rows.ts';
import { changeStatements, headUpdate, LOCKED_HEAD, stateOf, writerBatch, writerUpdate } from './text.ts';

/**
 * A replica that vanishes without closing its connection (a lost machine) would hold the lock for as long as the database
 * waits for it: eight hours by default.
 */
const LONGEST_PAUSE_SECONDS = 5;
const WAIT_IN_TRANSACTION = `SET SESSION wait_timeout=${LONGEST_PAUSE_SECONDS}`;
const WAIT_OUTSIDE = 'SET SESSION wait_timeout=28800';
const COMMIT = [TAKE_COMMIT_LOCK, 'COMMIT', `${WAIT_OUTSIDE},@released=${COMMIT_LOCK_RELEASED}`];

export const WRITER_SETUP = [
  // Every statement sees what the last holder of the lock has committed.
  'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
  'SET SESSION innodb_lock_wait_timeout=10',
];

async function committed(session: Session, change: Change, writer: Buffer, batch: number): Promise<void> {
  const most = Math.floor(session.mostPacketBytes / 2);
  const packets: string[][] = [[]];
  let length = 0;
  for (const statement of changeStatements(change, Math.floor(most / 2))) {
    if (length + statement.length > most) {
      packets.push([]);
      length = 0;
    }
    packets.at(-1)?.push(statement);
    length += statement.length;
  }
  packets.at(-1)?.push(headUpdate(change), writerUpdate(writer, batch), ...COMMIT);
  for (const packet of packets) await session.run(packet);
}

export class Writer {
  private readonly pool: Pool;
  private readonly id: Buffer;
  private batch = 0;

  /** `id`: of this process alone. `pool`: of one connection, so that writes of this replica are one after the other. */
  constructor(pool: Pool, id: Buffer) {
    this.pool = pool;
    this.id = id;
  }

  async write<Result>(
    footprint: Footprint,
    decide: (state: WriteState) => Decision<Result>,
    isWanted?: IsWanted,
  ): Promise<Result> {
    /** Was sent to be committed, and its answer is lost. */
    let sent: { readonly batch: number; readonly result: Result } | undefined;
    return this.pool.run(async (session) => {
      if (sent !== undefined && (await this.wasCommitted(session, sent.batch))) return sent.result;
      sent = undefined;
      const answers = await session.run(
        [WAIT_IN_TRANSACTION, 'START TRANSACTION', LOCKED_HEAD, ...stateOf(footprint)],
        ROOM_FOR_STATE,
      );
      const { change, result } = decide(readState(footprint, answers.slice(2)));
      if (change === undefined) {
        await session.run(['ROLLBACK', WAIT_OUTSIDE, AWAIT_COMMITS]);
        return result;
      }
      this.batch += 1;
      sent = { batch: this.batch, result };
      await committed(session, change, this.id, this.batch);
      return result;
    }, isWanted);
  }

  private async wasCommitted(session: Session, batch: number): Promise<boolean> {
    const answers = await session.run([
      'START TRANSACTION',
      LOCKED_HEAD,
      writerBatch(this.id),
      'COMMIT',
      AWAIT_COMMITS,
    ]);
    return toNumber(answers[2]?.[0]?.[0]) === batch;
  }
}
