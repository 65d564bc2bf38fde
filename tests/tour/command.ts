/** The command as people have it: the built file, in a process of its own, without a flag that says where to. */
import { tmpdir } from 'node:os';
import { execa } from 'execa';
import { BUNDLE } from '../../cli/bundle.ts';

/** What was typed, each without `redkite`. */
export const typed: string[] = [];

/** Rejects where it does not end with 0. */
export function redkite(line: string) {
  typed.push(line);
  process.stderr.write(`$ redkite ${line}\n`);
  return execa(BUNDLE, line.split(' '), {
    cwd: tmpdir(),
    env: { REDKITE_METADATA: 'aurora', REDKITE_SIGN_IN: 'true', NODE_OPTIONS: '' },
  });
}

export const said = async (line: string): Promise<string> => (await redkite(line)).stdout;
export const answered = async (line: string): Promise<unknown> => JSON.parse(await said(`${line} --json`)) as unknown;
