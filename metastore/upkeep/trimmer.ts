/**
 * Removes what was compacted, a small part at a time. Any replica may do it, and several at once do no harm: what one has
 * removed, the other does not find.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Storage } from '../storage/storage.ts';

/** After each part, so many times as long as it took: the database has as much to do again when it purges, and clients come first. */
const RESTS = 3;
/** A part may have waited for a database that was away. */
const LONGEST_REST_MS = 1_000;

export class Trimmer {
  private readonly storage: Pick<Storage, 'trim'>;
  private readonly delayMs: number;
  private readonly onFault: (error: unknown) => void;
  private running: Promise<void> | undefined;
  private requested = 0;
  private readonly closing = new AbortController();

  /** `delayMs`: what watches of other replicas have to catch up in, before what they have not seen yet is removed. */
  constructor(storage: Pick<Storage, 'trim'>, delayMs: number, onFault: (error: unknown) => void) {
    this.storage = storage;
    this.delayMs = delayMs;
    this.onFault = onFault;
  }

  /** Resolves when nothing of what was compacted before the call is left. */
  async run(): Promise<void> {
    // One that is under way may have looked before the latest compaction, and looks again.
    this.requested += 1;
    this.running ??= this.work().finally(() => {
      this.running = undefined;
    });
    await this.running;
  }

  private isClosed(): boolean {
    return this.closing.signal.aborted;
  }

  private async work(): Promise<void> {
    try {
      for (let met = 0; met < this.requested && !this.isClosed();) {
        met = this.requested;
        await sleep(this.delayMs, undefined, { ref: false });
        while (!this.isClosed() && (await this.part()));
      }
    } catch (error) {
      if (!this.isClosed()) this.onFault(error);
    }
  }

  /** Whether more is left. */
  private async part(): Promise<boolean> {
    const begun = performance.now();
    const more = await this.storage.trim();
    if (more) await sleep(Math.min(RESTS * (performance.now() - begun), LONGEST_REST_MS), undefined, { ref: false });
    return more;
  }

  close(): void {
    this.closing.abort();
  }
}
