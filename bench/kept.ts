/** What the benchmarks have measured last (bench/results, written by report.ts): documents and `day` take their numbers from there. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

/** In the order in which they run: `day` is made of what `wake` and `sleep` have kept. */
export const BENCHMARKS = [
  'create',
  'archive',
  'quorum',
  'wake',
  'sleep',
  'idle',
  'day',
  'control-plane',
  'metastore',
  'people',
] as const;

export type BenchmarkName = (typeof BENCHMARKS)[number];

const samplesSchema = z.object({ min: z.number(), median: z.number(), max: z.number(), runs: z.int() });
const goalSchema = z.object({
  ...{ of: z.enum(['ours', 'ratio']), atMost: z.number().optional(), atLeast: z.number().optional() },
});
const resultSchema = z.array(
  z.object({
    ...{ metric: z.string(), unit: z.string(), ours: samplesSchema },
    ...{ reference: samplesSchema.nullable(), referenceName: z.string().nullable(), ratio: z.number().nullable() },
    ...{ goal: goalSchema.nullable(), holds: z.boolean().nullable(), measuredAt: z.iso.datetime() },
    machine: z.object({ cores: z.int(), memoryGiB: z.number(), system: z.string() }),
  }),
);

/** One measurement of a result. */
export type Kept = z.infer<typeof resultSchema>[number];

export const resultsFolder = (root: string): string => join(root, 'bench', 'results');

/** Undefined where the benchmark has no kept run. */
export function keptResult(root: string, name: BenchmarkName): readonly Kept[] | undefined {
  const file = join(resultsFolder(root), `${name}.json`);
  return existsSync(file) ? resultSchema.parse(JSON.parse(readFileSync(file, 'utf8'))) : undefined;
}

/** Throws where it is not there, and says what to run. */
export function keptMetric(root: string, name: BenchmarkName, metric: string): Kept {
  const found = keptResult(root, name)?.find((row) => row.metric === metric);
  if (found === undefined) throw new Error(`No run has kept "${metric}": run \`npm run bench -- ${name}\` first.`);
  return found;
}
