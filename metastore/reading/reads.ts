/**
 * Reads are linearizable: each is answered from a snapshot that is taken after it has arrived, and every acknowledged write is in a
 * snapshot that is taken later. Reads that arrive while all connections are busy share the next snapshot.
 */
import { rpcError } from '../engine/errors.ts';
import { applyTxn } from '../engine/apply.ts';
import { footprintOf } from '../engine/footprint.ts';
import { keyRange } from '../engine/key-range.ts';
import { neededKeys, rangeAnswer } from '../engine/range.ts';
import {
  SORT_TARGET,
  type RangeAnswer,
  type RangeRequest,
  type TxnAnswer,
  type TxnRequest,
} from '../engine/requests.ts';
import { View } from '../engine/view.ts';
import { inTime } from '../in-time.ts';
import { dropGone, waitFor, type Waiting } from '../waiting.ts';
import { AbandonedError, TooMuchError, type RangeQuery, type Storage } from '../storage/storage.ts';
import { refusalFor } from '../refusal.ts';
import { PageCounts } from './page-counts.ts';

export interface ReadsOptions {
  readonly timeoutMs: number;
  /** Snapshots at once. */
  readonly concurrency: number;
  readonly mostTogether: number;
  readonly mostWaiting: number;
  readonly onFault: (error: unknown) => void;
}

interface Entry {
  readonly request: RangeRequest;
  readonly waiting: Waiting<RangeAnswer>;
}

export class Reads {
  private readonly storage: Storage;
  private readonly options: ReadsOptions;
  private readonly waiting: Entry[] = [];
  private readonly pageCounts = new PageCounts();
  private running = 0;
  private scheduled = false;

  constructor(storage: Storage, options: ReadsOptions) {
    this.storage = storage;
    this.options = options;
  }

  range(request: RangeRequest): Promise<RangeAnswer> {
    dropGone(this.waiting);
    if (this.waiting.length >= this.options.mostWaiting) return Promise.reject(rpcError('tooManyRequests'));
    return waitFor(this.options.timeoutMs, (waiting) => {
      this.waiting.push({ request, waiting });
      this.schedule();
    });
  }

  private schedule(): void {
    if (this.scheduled) return;
    this.scheduled = true;
    setImmediate(() => {
      this.scheduled = false;
      while (this.running < this.options.concurrency && this.waiting.length > 0) {
        const together = this.waiting.splice(0, this.options.mostTogether).filter(({ waiting }) => !waiting.over);
        this.running += 1;
        void this.snapshot(together).finally(() => {
          this.running -= 1;
          if (this.waiting.length > 0) this.schedule();
        });
      }
    });
  }

  private async snapshot(entries: readonly Entry[]): Promise<void> {
    if (entries.length === 0) return;
    try {
      const snapshot = await this.storage.ranges(
        entries.map(({ request }) => this.query(request)),
        () => entries.some(({ waiting }) => !waiting.over),
      );
      for (const [index, { request, waiting }] of entries.entries()) {
        const result = snapshot.results[index];
        if (result === 'compacted') waiting.settle(rpcError('compacted'));
        else if (result === 'future' || result === undefined) waiting.settle(rpcError('futureRevision'));
        else {
          const answer = rangeAnswer(request, result, snapshot.revision);
          this.pageCounts.remember(request, answer);
          waiting.settle(answer);
        }
      }
    } catch (error) {
      // Everybody has been told that it took too long.
      if (error instanceof AbandonedError) return;
      if (error instanceof TooMuchError && entries.length > 1) {
        for (const entry of entries) if (!entry.waiting.over) await this.snapshot([entry]);
        return;
      }
      const answer = refusalFor(error, this.options.onFault);
      for (const { waiting } of entries) waiting.settle(answer);
    }
  }

  private query(request: RangeRequest): RangeQuery {
    return {
      range: keyRange(request.key, request.rangeEnd),
      revision: request.revision,
      limit: neededKeys(request),
      countOnly: request.countOnly,
      keysOnly: request.keysOnly && request.sortTarget !== SORT_TARGET.value,
      knownCount: (revision) => this.pageCounts.known(request, revision),
    };
  }

  /** One that only reads: all it looks at is of one moment. */
  async txn(request: TxnRequest): Promise<TxnAnswer> {
    const footprint = footprintOf([request]);
    const state = await inTime((isWanted) => this.storage.read(footprint, isWanted), this.options.timeoutMs);
    return applyTxn(new View(footprint, state), request);
  }
}
