/** Who waits in a line, of reads or of writes, for an answer: once, and not for longer than so long. */
import { rpcError } from './engine/errors.ts';

export interface Waiting<Answer> {
  /** The first answer counts. */
  readonly settle: (answer: Answer | Error) => void;
  /** Nobody waits for it any more. */
  readonly over: boolean;
}

/**
 * Takes out of a line who has gone: all wait equally long, so they stand in front. While the database is away they would fill the line, and
 * memory, for those who come after them.
 */
export function dropGone(line: { readonly waiting: { readonly over: boolean } }[]): void {
  while (line[0]?.waiting.over === true) line.shift();
}

/** `join` puts it into its line. Whoever waits for `timeoutMs` is told so. */
export function waitFor<Answer>(timeoutMs: number, join: (waiting: Waiting<Answer>) => void): Promise<Answer> {
  return new Promise((resolve, reject) => {
    // No getter for `over`: V8 makes one anew each time, among its old objects, which keep all of a request from dying young.
    const waiting = {
      over: false,
      settle: (answer: Answer | Error): void => {
        if (waiting.over) return;
        waiting.over = true;
        clearTimeout(timer);
        if (answer instanceof Error) reject(answer);
        else resolve(answer);
      },
    };
    const timer = setTimeout(() => {
      waiting.settle(rpcError('timeout'));
    }, timeoutMs);
    join(waiting);
  });
}
