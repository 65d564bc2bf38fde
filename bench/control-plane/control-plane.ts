/**
 * `control-plane`: the whole deployment in the emulator with a thousand clusters in its registry, whose tasks are stand-ins: what the
 * API takes to answer, what a minute of all of them takes, and whether either is more for each cluster than with a tenth of them. What
 * is counted there is counted by a test too, in short (tests/integration/control-plane).
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterSpecSchema } from '../../functions/common/cluster/spec.ts';
import { awakePartition, awakeRecord, clusterName, type Item } from '../../tests/fixtures/fleet.ts';
import { startStandIns, type StandIns } from '../../tests/fixtures/stand-ins.ts';
import type { Benchmark } from '../main.ts';
import { MOST_BYTES } from '../../local/stack/package/sizes.ts';
import { measurement, samples, type Measurement } from '../measurement.ts';
import { bundles, imports, type Bundle, type Imports } from './bundles.ts';
import { callsPerCluster, sameCallsAlone, WATCH, watchOnce, type Pass } from './pass.ts';
import { EMPTY_FUNCTION, IDLE_MINUTES, latencies, REQUESTS, WAKING, type Latencies } from './requests.ts';
import { startWorld, type World } from './world.ts';

const CLUSTERS = 1_000;
const FEWER = 10;
const RUNS = 3;
/** Of each request in a run: the two slowest of them are above the 99th percentile. */
const CALLS = 200;
/** With fewer clusters, of which only medians are told. */
const FEWER_CALLS = 50;
const IMPORTS = 5;
const NAMESPACE = 'redkite.internal';
const GOALS = {
  aboveFloorMs: 300,
  passSeconds: 30,
  passMiB: 256,
  zipBytes: MOST_BYTES,
  importMs: 150,
  deploySeconds: 30,
  flat: 1.05,
};

/** With so many clusters. */
interface Measured {
  readonly clusters: number;
  readonly calls: number;
  readonly latencies: readonly Latencies[];
  readonly passes: readonly Pass[];
  readonly alone: readonly number[];
}

export const controlPlane: Benchmark = async ({ settings, runs = RUNS, clusters = CLUSTERS, report }) => {
  const folder = mkdtempSync(join(tmpdir(), 'redkite-bench-'));
  const fewer = Math.ceil(clusters / FEWER);
  const world = await startWorld(settings, { empty: EMPTY_FUNCTION }, report);
  let standIns: StandIns | undefined;
  try {
    const all = bundles(world, folder);
    const module = all.find(({ name }) => name === WATCH)?.module ?? '';
    report(`importing ${all.length} handlers, each ${IMPORTS} times`);
    const imported = await imports(world, all, IMPORTS);
    standIns = await startStandIns(clusters, NAMESPACE);
    const common = { standIns, module, runs, report };
    const few = await measure(world, { ...common, clusters: fewer, calls: FEWER_CALLS });
    const many = await measure(world, { ...common, clusters, calls: CALLS });
    return [
      ...ofRequests(few, many),
      ...ofPasses(few, many),
      ...ofBundles(all, imported),
      measurement({
        ...{ metric: 'deploy into the emulator, packages in the cache', unit: 's', ours: [world.deploySeconds] },
        goal: { of: 'ours', atMost: GOALS.deploySeconds },
      }),
      measurement({
        ...{ metric: 'template and functions packaged, with nothing in the cache', unit: 's' },
        ours: [world.packageSeconds],
      }),
    ];
  } finally {
    await world.close();
    await standIns?.close();
    rmSync(folder, { recursive: true, force: true });
  }
};

function fleet({ addresses }: StandIns, clusters: number): Item[] {
  const now = new Date();
  const partition = (name: string, nth: number) => {
    const record = awakeRecord(name, now, {
      spec: clusterSpecSchema.parse({ name, idle: { window: IDLE_MINUTES } }),
      ...(name === WAKING ? { phase: 'waking' as const, owner: `${name}-wake-1` } : {}),
    });
    return awakePartition(record, addresses(nth), now);
  };
  const awake = Array.from({ length: clusters }, (_, nth) => partition(clusterName(nth), nth));
  return [...awake.flat(), ...partition(WAKING, clusters)];
}

async function measure(
  world: World,
  input: {
    readonly standIns: StandIns;
    readonly module: string;
    readonly clusters: number;
    /** Of each request in a run. */
    readonly calls: number;
    readonly runs: number;
    readonly report: (line: string) => void;
  },
): Promise<Measured> {
  const { standIns, module, clusters, runs, report } = input;
  report(`${clusters} clusters`);
  await world.put(fleet(standIns, clusters));
  const pass = () => watchOnce(world, standIns, { module, clusters });
  // The first look at a cluster is remembered: one more write than any other.
  await pass();
  const calls = await callsPerCluster(world, pass, clusters);
  const result = { latencies: [] as Latencies[], passes: [] as Pass[], alone: [] as number[] };
  for (let run = 1; run <= runs; run += 1) {
    // Half an hour old again: at an hour new ones are due, and stand-ins have nothing to archive.
    await world.put(fleet(standIns, clusters).filter(({ sk }) => sk === 'archive'));
    result.alone.push(await sameCallsAlone(world));
    const passed = await pass();
    result.passes.push(passed);
    result.latencies.push(await latencies(world, { clusters, calls: input.calls }));
    const cpu = passed.cpuSeconds.toFixed(1);
    report(`  run ${run} of ${runs}: a minute in ${passed.seconds.toFixed(1)} s, ${cpu} s of them of a core`);
  }
  return { clusters, calls, ...result };
}

/** What each takes above the median of an empty function: nothing of what makes some calls slow is taken away with it. */
function ofRequests(few: Measured, many: Measured): Measurement[] {
  const of = (measured: Measured, name: string, part: 'median' | 'p99') =>
    measured.latencies.map(({ of: times, floor }) => (times.get(name)?.[part] ?? NaN) - floor.median);
  const slow = REQUESTS.map(({ name }) => ({ name, ...samples(of(many, name, 'p99')) }));
  const slowest = slow.toSorted((a, b) => b.median - a.median)[0]?.name ?? '';
  const tooSlow = slow.filter(({ median }) => median >= GOALS.aboveFloorMs).map(({ name }) => `"${name}"`);
  const above = `above an empty function (${many.clusters} clusters)`;
  return [
    measurement({
      metric: `slowest of ${REQUESTS.length} requests ("${slowest}"), p99 ${above}`,
      ...{ unit: 'ms', ours: of(many, slowest, 'p99'), goal: { of: 'ours', atMost: GOALS.aboveFloorMs } },
    }),
    measurement({
      metric: `requests with a p99 of ${GOALS.aboveFloorMs} ms or more above it (${some(tooSlow)})`,
      ...{ unit: 'requests', ours: [tooSlow.length] },
    }),
    measurement({
      metric: `an empty function behind the API (${many.clusters} clusters)`,
      ...{ unit: 'ms', ours: many.latencies.map(({ floor }) => floor.median) },
    }),
    ...REQUESTS.flatMap(({ name }) => [
      measurement({
        metric: `${name}, p99 ${above}`,
        ...{ unit: 'ms', ours: of(many, name, 'p99') },
      }),
      measurement({
        metric: `${name}, median ${above}`,
        ...{ unit: 'ms', ours: of(many, name, 'median') },
        reference: { name: `with ${few.clusters} clusters`, values: of(few, name, 'median') },
      }),
    ]),
  ];
}

function ofPasses(few: Measured, many: Measured): Measurement[] {
  const named = `a minute of ${many.clusters} clusters`;
  const perCluster = ({ passes, clusters }: Measured) => passes.map(({ seconds }) => (1_000 * seconds) / clusters);
  return [
    measurement({
      ...{ metric: named, unit: 's', ours: many.passes.map(({ seconds }) => seconds) },
      reference: { name: 'the same reads and writes alone', values: many.alone },
      goal: { of: 'ours', atMost: GOALS.passSeconds },
    }),
    measurement({
      ...{
        metric: `${named}, most memory of its process`,
        unit: 'MiB',
        ours: many.passes.map((pass) => pass.memoryMiB),
      },
      goal: { of: 'ours', atMost: GOALS.passMiB },
    }),
    measurement({
      ...{ metric: `${named}, of which something was not done or found wrong`, unit: 'clusters' },
      ...{ ours: many.passes.map(({ misjudged }) => misjudged), goal: { of: 'ours', atMost: 0 } },
    }),
    measurement({
      ...{ metric: `${named}, for each`, unit: 'ms', ours: perCluster(many) },
      reference: { name: `of ${few.clusters} clusters`, values: perCluster(few) },
    }),
    measurement({
      ...{ metric: `${named}, calls to AWS for each`, unit: 'calls', ours: [many.calls] },
      reference: { name: `of ${few.clusters} clusters`, values: [few.calls] },
      goal: { of: 'ratio', atMost: GOALS.flat },
    }),
  ];
}

function ofBundles(all: readonly Bundle[], { handlers: imported, empty }: Imports): Measurement[] {
  const largest = all.toSorted((a, b) => b.bytes - a.bytes)[0];
  const slowest = imported.toSorted((a, b) => samples(b.times).median - samples(a.times).median)[0];
  const tooLarge = all.filter(({ bytes }) => bytes >= GOALS.zipBytes).map(({ name }) => name);
  const tooSlow = imported.filter(({ times }) => samples(times).median >= GOALS.importMs).map(({ name }) => name);
  return [
    measurement({
      ...{ metric: `largest package of a function (${largest?.name ?? ''})`, unit: 'KB' },
      ...{ ours: [(largest?.bytes ?? NaN) / 1_000], goal: { of: 'ours', atMost: GOALS.zipBytes / 1_000 } },
    }),
    measurement({
      metric: `packages of 1 MB or more, of ${all.length} (${some(tooLarge)})`,
      unit: 'packages',
      ours: [tooLarge.length],
    }),
    measurement({
      metric: `import of the slowest handler above an empty Node (${slowest?.name ?? ''})`,
      ...{ unit: 'ms', ours: slowest?.times ?? [], goal: { of: 'ours', atMost: GOALS.importMs } },
      reference: { name: 'the start of an empty Node', values: empty },
    }),
    measurement({
      metric: `handlers that take ${GOALS.importMs} ms or more to import, of ${all.length} (${some(tooSlow)})`,
      ...{ unit: 'handlers', ours: [tooSlow.length] },
    }),
  ];
}

const MOST_NAMES = 8;
function some(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return names.length === 0 ? 'none' : names.slice(0, MOST_NAMES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
