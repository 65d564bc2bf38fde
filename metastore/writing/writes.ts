/**
 * Group commit: while one group of writes is being committed, the next one gathers. Nobody waits for a group to fill; alone, a
 * write goes at once.
 */
import type { ApplyOptions } from '../engine/apply.ts';
import { rpcError } from '../engine/errors.ts';
import { footprintOf } from '../engine/footprint.ts';
import type { AnswerOf, WriteAnswer, WriteRequest } from '../engine/requests.ts';
import type { Change, WriteState } from '../engine/write-state.ts';
import { refusalFor } from '../refusal.ts';
import { AbandonedError, TooMuchError, type Storage } from '../storage/storage.ts';
import { dropGone, waitFor, type Waiting } from '../waiting.ts';
import { decideGroup, type GroupResult } from './decide.ts';
import { groupSize, type GroupLimits } from './grouping.ts';

export interface WritesOptions extends ApplyOptions {
  readonly limits: GroupLimits;
  /** Whoever waits longer is told so; the write may still happen, as with etcd. */
  readonly timeoutMs: number;
  readonly mostWaiting: number;
  /** Told of every group that changed something, in order, once it is committed. */
  readonly onCommitted: (result: GroupResult & { readonly change: Change }) => void;
  readonly onFault: (error: unknown) => void;
}

interface Entry {
  readonly request: WriteRequest;
  readonly size: number;
  readonly waiting: Waiting<WriteAnswer>;
}

export class Writes {
  private readonly storage: Storage;
  private readonly options: WritesOptions;
  private readonly waiting: Entry[] = [];
  private committing: readonly Entry[] = [];
  private working = false;
  private closed = false;
  private readonly onRest: (() => void)[] = [];

  constructor(storage: Storage, options: WritesOptions) {
    this.storage = storage;
    this.options = options;
  }

  write<Request extends WriteRequest>(request: Request, size = 0): Promise<AnswerOf<Request>> {
    if (this.closed) return Promise.reject(rpcError('stopped'));
    dropGone(this.waiting);
    if (this.waiting.length >= this.options.mostWaiting) return Promise.reject(rpcError('tooManyRequests'));
    const answered = waitFor<WriteAnswer>(this.options.timeoutMs, (waiting) => {
      this.waiting.push({ request, size, waiting });
      this.start();
    });
    // `apply` answers each kind of request with its own kind of answer.
    return answered as Promise<AnswerOf<Request>>;
  }

  private start(): void {
    if (this.working) return;
    this.working = true;
    // What arrives in the same turn of the event loop goes together.
    setImmediate(() => void this.work());
  }

  private async work(): Promise<void> {
    while (this.waiting.length > 0) {
      this.committing = this.waiting
        .splice(0, groupSize(this.waiting, this.options.limits))
        .filter(({ waiting }) => !waiting.over);
      if (this.committing.length > 0) await this.commit(this.committing);
    }
    this.committing = [];
    this.working = false;
    for (const resolve of this.onRest.splice(0)) resolve();
  }

  private async commit(group: readonly Entry[]): Promise<void> {
    const footprint = footprintOf(group.map(({ request }) => request));
    const decide = (state: WriteState) => {
      // Asked again after a failure, it leaves out who has been told that it took too long.
      const requests = group.map(({ request, waiting }) => (waiting.over ? undefined : request));
      const decided = decideGroup(requests, footprint, state, this.options);
      return { change: decided.change, result: decided };
    };
    try {
      const result = await this.storage.write(footprint, decide, () => group.some(({ waiting }) => !waiting.over));
      const { change } = result;
      if (change !== undefined) this.options.onCommitted({ ...result, change });
      for (const [index, entry] of group.entries()) entry.waiting.settle(result.answers[index] ?? rpcError('timeout'));
    } catch (error) {
      // Everybody has been told that it took too long.
      if (error instanceof AbandonedError) return;
      if (error instanceof TooMuchError && group.length > 1) {
        for (const entry of group) if (!entry.waiting.over) await this.commit([entry]);
        return;
      }
      const answer = refusalFor(error, this.options.onFault);
      for (const entry of group) entry.waiting.settle(answer);
    }
  }

  /** Takes no more, and resolves when what is under way has been answered. */
  async close(): Promise<void> {
    this.closed = true;
    for (const entry of this.waiting.splice(0)) entry.waiting.settle(rpcError('stopped'));
    if (this.working) await new Promise<void>((resolve) => this.onRest.push(resolve));
  }

  /** Answers who waits for a commit that may still happen. Cut off, they may be told CANCELLED, upon which etcd's client writes again. */
  giveUp(): void {
    for (const entry of this.committing) entry.waiting.settle(rpcError('timeout'));
  }
}
