/**
 * `metastore`: the same load, from the same client, on two replicas of the metastore, on kine with the same MariaDB, and on three
 * members of etcd, in turns. All of it is on one machine, so whoever needs less of the processor is faster here.
 */
import type { LocalSettings } from '../../local/settings.ts';
import { buildClient, load, throughput, type Load, type LoadOptions } from '../etcd-client.ts';
import type { Benchmark } from '../main.ts';
import { measurement, percentile, type Goal, type Measurement } from '../measurement.ts';
import { withManyKeys } from './many-keys.ts';
import { ETCD, KINE } from './metrics.ts';
import { withMilvus } from './milvus.ts';
import { startServers } from './servers.ts';

const RUNS = 5;
const PUTS = { workers: 64, seconds: 4 };
const WARM_UP_SECONDS = 10;
const READS = { workers: 8, seconds: 2, keys: 10_000 };
const SPANS = [1, 100, 10_000];
const EVENTS = { workers: 1, seconds: 4 };
const AS_FAST: Goal = { of: 'ratio', atLeast: 1 };

/** One load on each, one after the other. */
interface Turn {
  readonly ours: Load;
  readonly kine: Load;
  readonly etcd: Load;
}

export const metastore: Benchmark = async ({ settings, runs = RUNS, report }) => [
  ...(await underLoad(settings, runs, report)),
  await withMilvus(settings, runs, report),
];

async function underLoad(
  settings: LocalSettings,
  runs: number,
  report: (line: string) => void,
): Promise<Measurement[]> {
  const client = await buildClient(settings);
  const servers = await startServers(settings, PUTS.workers, report);
  const turn = async (command: 'update' | 'range', options: LoadOptions): Promise<Turn> => ({
    ours: await load(client, command, servers.ours, options),
    kine: await load(client, command, servers.kine, options),
    etcd: await load(client, command, servers.etcd, options),
  });
  const puts: Turn[] = [];
  const ranges = SPANS.map((span) => ({ span, turns: [] as Turn[] }));
  const events = { ours: [] as Load[], etcd: [] as Load[] };
  try {
    report(`filling each with ${READS.keys} keys`);
    for (const endpoints of [servers.ours, servers.kine, servers.etcd]) {
      await throughput(client, 'create', endpoints, READS.keys, { workers: PUTS.workers });
    }
    report('a turn that does not count: Node compiles what runs often');
    await turn('update', { ...PUTS, seconds: WARM_UP_SECONDS });
    for (let run = 1; run <= runs; run += 1) {
      report(`run ${run} of ${runs}`);
      puts.push(await turn('update', PUTS));
      for (const { span, turns } of ranges) turns.push(await turn('range', { ...READS, span }));
      for (const side of ['ours', 'etcd'] as const) {
        events[side].push(await load(client, 'watch', servers[side], EVENTS));
      }
    }
    return [
      ...besideBoth(`puts of 200 bytes by ${PUTS.workers} clients`, 'puts/s', puts, rate, { of: 'ratio', atLeast: 2 }),
      ...besideBoth(`puts by ${PUTS.workers} clients, 99th percentile`, 'ms', puts, slowest, {
        of: 'ours',
        atMost: 25,
      }),
      ...ranges.flatMap(({ span, turns }) =>
        besideBoth(`ranges of ${keys(span)} by ${READS.workers} clients`, 'ranges/s', turns, rate, AS_FAST),
      ),
      measurement({
        metric: 'from a put to its event on another replica, 99th percentile',
        unit: 'ms',
        ours: events.ours.map(slowest),
        reference: { name: ETCD, values: events.etcd.map(slowest) },
        goal: { of: 'ours', atMost: 20 },
      }),
      ...(await withManyKeys(client, servers, PUTS, report)),
    ];
  } finally {
    await servers.close();
  }
}

const keys = (count: number) => (count === 1 ? 'one key' : `${count.toLocaleString('en')} keys`);
const rate = ({ perSecond }: Load) => perSecond;
const slowest = ({ milliseconds }: Load) => percentile(milliseconds, 99);

/** The goal is held against kine, which has the same database; etcd is told beside it. */
function besideBoth(
  metric: string,
  unit: string,
  turns: readonly Turn[],
  valueOf: (load: Load) => number,
  goal: Goal,
): Measurement[] {
  const ours = turns.map((turn) => valueOf(turn.ours));
  return [
    measurement({
      ...{ metric, unit, ours, goal },
      reference: { name: KINE, values: turns.map((turn) => valueOf(turn.kine)) },
    }),
    measurement({
      ...{ metric, unit, ours },
      reference: { name: ETCD, values: turns.map((turn) => valueOf(turn.etcd)) },
    }),
  ];
}
