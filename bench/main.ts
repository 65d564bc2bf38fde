/**
 * `npm run bench -- [name ...] [--runs N] [--clusters N]`: runs benchmarks, prints what they measured beside what is possible at best,
 * and keeps it in bench/results, from where it goes into the documents. A goal that is missed is said and makes the command fail;
 * nothing is left out.
 */
import { parseArgs } from 'node:util';
import { say } from '../local/report.ts';
import type { LocalSettings } from '../local/settings.ts';
import { tables } from '../local/tables.ts';
import { archive } from './archive/archive.ts';
import { controlPlane } from './control-plane/control-plane.ts';
import { create } from './create/create.ts';
import { day } from './day/day.ts';
import { idle } from './idle/idle.ts';
import { BENCHMARKS, resultsFolder, type BenchmarkName } from './kept.ts';
import { describeMachine } from './machine.ts';
import type { Measurement } from './measurement.ts';
import { metastore } from './metastore/metastore.ts';
import { people } from './people/people.ts';
import { quorum } from './quorum/quorum.ts';
import { resultTable, writeResult } from './report.ts';
import { sleep } from './sleep/sleep.ts';
import { wake } from './wake/wake.ts';

export interface BenchmarkInput {
  readonly settings: LocalSettings;
  /** Undefined: as many as the benchmark thinks right. */
  readonly runs: number | undefined;
  /** Of the simulation of many; undefined: the planning size. */
  readonly clusters: number | undefined;
  readonly report: (line: string) => void;
}

export type Benchmark = (input: BenchmarkInput) => Promise<Measurement[]>;

const WORK: Readonly<Record<BenchmarkName, Benchmark>> = {
  ...{ create, archive, quorum, wake, sleep, idle, day, metastore, people },
  'control-plane': controlPlane,
};
const MOST_RUNS = 100;
const MOST_CLUSTERS = 5_000;

export async function bench(settings: LocalSettings, args: readonly string[]): Promise<boolean> {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: { runs: { type: 'string' }, clusters: { type: 'string' } },
    allowPositionals: true,
  });
  const unknown = positionals.find((name) => !Object.hasOwn(WORK, name));
  if (unknown !== undefined) {
    throw new Error(`There is no benchmark "${unknown}". Benchmarks: ${BENCHMARKS.join(', ')}.`);
  }
  const input = {
    // Each call of a function or a task would wait for the emulator to read its role. AWS takes no time for that, and the limits have no role.
    settings: { ...settings, roles: 'ignored' as const },
    report: say,
    runs: wholeNumber('runs', values.runs, MOST_RUNS),
    clusters: wholeNumber('clusters', values.clusters, MOST_CLUSTERS),
  };
  const trouble: string[] = [];
  for (const name of BENCHMARKS.filter((one) => positionals.length === 0 || positionals.includes(one))) {
    say(`\n=== ${name}`);
    try {
      trouble.push(...(await run(name, input)));
    } catch (error) {
      // Each begins from nothing, and a machine is quiet rarely: the others are measured all the same.
      say(error instanceof Error ? (error.stack ?? error.message) : String(error));
      trouble.push(`FAILED ${name}: it has kept nothing, see above`);
    }
  }
  for (const line of trouble) say(line);
  await tables(settings, []);
  return trouble.length === 0;
}

/** Resolves to a line for each goal that is missed. */
async function run(name: BenchmarkName, input: BenchmarkInput): Promise<string[]> {
  const measurements = await WORK[name](input);
  const file = writeResult(resultsFolder(input.settings.root), name, measurements, describeMachine(), new Date());
  console.log(resultTable(measurements));
  say(`Kept in ${file}.`);
  return measurements.filter(({ holds }) => holds === false).map(({ metric }) => `MISSED ${name}: ${metric}`);
}

function wholeNumber(option: string, text: string | undefined, most: number): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (Number.isInteger(value) && value >= 1 && value <= most) return value;
  throw new Error(`--${option} must be a whole number from 1 to ${most}, not "${text}".`);
}
