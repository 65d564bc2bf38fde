/**
 * `npm test`: all kinds of tests, in the order of what they need running; `npm test <suite>` runs one. Each suite is a
 * test runner of its own; here they are started, counted and closed with one line.
 */
import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { bundle as bundleCommand } from '../cli/bundle.ts';
import { buildOfficial } from '../tests/metastore/official.ts';
import { mariadbPrograms } from '../tests/metastore/world/mariadb-programs.ts';
import { chaos, type ChaosInput } from './chaos.ts';
import { down } from './down.ts';
import { ensureEtcdPrograms } from './images/etcd.ts';
import { ensureProbeImage } from './images/images.ts';
import { removeRuntime, startContainerService } from './runtime/podman.ts';
import { napsRuns } from './naps.ts';
import { ensurePython } from './setup/python.ts';
import { ensureBrowser, ensureSystemPackages } from './setup/system-packages.ts';
import { localSettings, releaseSlot, type LocalSettings } from './settings.ts';
import { buildConsole } from './sign-in/start.ts';
import { say, soFar, tally, type Counts } from './report.ts';

/** What a suite may be asked for beside its name: the chaos tests take the first two, those of naps and of faults `only` and `share`. */
type Options = Pick<ChaosInput, 'times' | 'only'> & {
  /** `i/n`: of the tests that harm calls the i-th of n parts, instead of a few of them (those of the machines take it too). */
  readonly share: string | undefined;
  /** Of the requests that are made up: for each one that the API has. */
  readonly cases: number;
};
type Suite = (settings: LocalSettings, options: Options) => Promise<Counts>;

const CASES = 20;
const NO_OPTIONS: Options = { times: 1, only: undefined, share: undefined, cases: CASES };

/** Counts a suite whose runner could not even say what it ran. */
const BROKEN: Counts = { passed: 0, failed: 1 };

const jest =
  (project: string, ...options: string[]): Suite =>
  (settings, { share }) =>
    runJest(settings, project, options, { share });

/**
 * The metastore beside real etcd. Long: as many operations and as long a storm as find what is rare, and the proof that lies are found;
 * `--only <part of a path>` runs some of it, `--times` is not for it.
 */
const metastore =
  (form: 'short' | 'long'): Suite =>
  async (settings, { only }) => {
    // The first time this takes minutes, which no test has.
    await Promise.all([ensureEtcdPrograms(settings, say), buildOfficial(), mariadbPrograms()]);
    const chosen = only === undefined ? [] : ['--testPathPatterns', only];
    if (form === 'short')
      return runJest(settings, 'metastore', ['--runInBand', '--testPathIgnorePatterns=found.test', ...chosen]);
    const env = { REDKITE_OPERATIONS: '100000', REDKITE_STORM_SECONDS: '600', REDKITE_METASTORE: 'long' };
    return runJest(settings, 'metastore', ['--runInBand', ...chosen], {}, env);
  };

const integration: Suite = async (settings, options) => {
  await ensureEtcdPrograms(settings, say);
  return jest('integration', '--runInBand')(settings, options);
};

async function runJest(
  settings: LocalSettings,
  project: string,
  options: readonly string[],
  { share, only }: Partial<Pick<Options, 'share' | 'only'>> = {},
  env: Readonly<Record<string, string>> = {},
): Promise<Counts> {
  // Several runs of one project may go on side by side.
  const report = reportFile(settings, `${project}-${hash('sha256', options.join()).slice(0, 8)}.json`);
  await execa('jest', ['--selectProjects', project, '--json', `--outputFile=${report}`, ...options], {
    cwd: settings.root,
    reject: false,
    // The report goes to the file; what people read comes on stderr.
    stdout: 'ignore',
    stderr: 'inherit',
    env: {
      NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning',
      REDKITE_PYTHON: await ensurePython(settings, say),
      ...(share === undefined ? {} : { REDKITE_FAULTS: share }),
      ...(only === undefined ? {} : { REDKITE_FAULTS_ONLY: only }),
      ...env,
    },
  });
  try {
    const { numPassedTests, numFailedTests, numRuntimeErrorTestSuites } = JSON.parse(readFileSync(report, 'utf8')) as {
      numPassedTests: number;
      numFailedTests: number;
      numRuntimeErrorTestSuites: number;
    };
    return { passed: numPassedTests, failed: numFailedTests + numRuntimeErrorTestSuites };
  } catch {
    return BROKEN;
  }
}

/** The gaps of the emulator, each with its test, in the emulator's own language. */
const pytest =
  (name: string, marker: string, env: Readonly<Record<string, string>> = {}): Suite =>
  async (settings) => {
    const report = reportFile(settings, `${name}.xml`);
    const python = await ensurePython(settings, say);
    await execa(python, ['-m', 'pytest', '-q', '-m', marker, `--junitxml=${report}`, 'local/emulator/tests'], {
      cwd: settings.root,
      reject: false,
      stdout: process.stderr,
      stderr: 'inherit',
      env,
    });
    try {
      const numbers = /<testsuite [^>]*errors="(\d+)" failures="(\d+)" skipped="\d+" tests="(\d+)"/.exec(
        readFileSync(report, 'utf8'),
      );
      const [, errors, failures, tests] = (numbers ?? []).map(Number);
      if (errors === undefined || failures === undefined || tests === undefined) return BROKEN;
      return { passed: tests - errors - failures, failed: errors + failures };
    } catch {
      return BROKEN;
    }
  };

/**
 * Those of the gaps whose tasks must be containers. On a container service and a network of their own, as if of another copy: the
 * emulator that they start knows nothing of the tasks of this copy's own, and would give out their addresses again.
 */
const containers: Suite = async (settings) => {
  await ensureSystemPackages(say);
  const image = await ensureProbeImage(settings, say);
  const apart = localSettings(join(settings.stateDir, 'containers-suite'));
  try {
    const suite = pytest('containers', 'docker', {
      DOCKER_HOST: await startContainerService(apart),
      REDKITE_NETWORK: apart.network.name,
      REDKITE_GATEWAY_ADDRESS: apart.network.gateway,
      REDKITE_PROBE_IMAGE: image,
    });
    return await suite(settings, NO_OPTIONS);
  } finally {
    await removeRuntime(apart);
    releaseSlot(apart);
    rmSync(apart.root, { recursive: true, force: true });
  }
};

/** The web console in a browser, as it is built from what lies here. */
const webConsole: Suite = async (settings, options) => {
  await ensureBrowser(say);
  await buildConsole(settings);
  return jest('console', '--runInBand')(settings, options);
};

const TOUR_TEST_MS = 10 * 60_000;

/** Every command, and the web console, before real clusters. */
const tour: Suite = async (settings, options) => {
  await Promise.all([ensureBrowser(say), buildConsole(settings), bundleCommand(), down(settings)]);
  return jest('tour', '--runInBand', `--testTimeout=${TOUR_TEST_MS}`)(settings, options);
};

/**
 * A part after the other, each with what it is and how long all has taken so far. `--only <part of a path>` runs some of it, with
 * `:<part of a name>` after it single cases; `--share i/n` is the i-th of n shares (naps.ts).
 */
async function naps(settings: LocalSettings, { only, share: asked }: Options): Promise<Counts> {
  const total = { passed: 0, failed: 0 };
  const runs = napsRuns({ only, share: asked });
  for (const [n, { file, minutes, named, share }] of runs.entries()) {
    say(`\n=== ${soFar()}: ${file}, part ${n + 1} of ${runs.length}; all of it takes about ${minutes} min`);
    // Of the calls that fail a test has many cases, and chooses among them itself.
    const isTest = file !== 'faults' && named !== undefined;
    const options = [
      ...['--runInBand', '--testPathPatterns', `naps/${file}`],
      // A client that a failed case has left open would keep jest from its end, and the parts after it from their beginning.
      '--forceExit',
      ...(isTest ? ['--testNamePattern', named] : []),
    ];
    const { passed, failed } = await runJest(settings, 'naps', options, { share, only: isTest ? undefined : named });
    say(`=== ${soFar()}: ${file} has ended, ${passed} passed, ${failed} failed`);
    // Its tests stop what they have started, unless jest itself has died.
    if (failed > 0 && process.env['REDKITE_KEEP'] === undefined) await down(settings);
    total.passed += passed;
    total.failed += failed;
  }
  return total;
}

const CHAOS_TEST_MS = 5 * 60_000;

const chaosTests =
  (form: ChaosInput['form']): Suite =>
  (settings, options) =>
    chaos(settings, { ...options, form }, (pattern, atOnce) =>
      runJest(settings, 'chaos', [
        ...['--testPathPatterns', pattern, '--maxWorkers', String(atOnce), '--maxConcurrency', '5'],
        // A bound for what hangs: several clusters share the machine.
        ...['--testTimeout', String(CHAOS_TEST_MS)],
      ]),
    );

/** What of the state machines' tests is a suite of its own. */
const FAULTS = 'statemachines/faults';

/** `--only <part of a case's name>`, as a run has told it: what failed once can be run again by itself. */
const faults: Suite = (settings, { share, only }) =>
  runJest(settings, 'statemachines', ['--runInBand', '--testPathPatterns', FAULTS], { share, only });

/**
 * Of the end-to-end tests, those that only their long form runs: each takes minutes with a real Milvus, and its state machine is in
 * tests/statemachines too.
 */
const LONG_E2E = ['delete', 'failed-create', 'recover', 'reshape'];

/** `--only <part of a path>` runs some of them. */
const e2e =
  (form: 'short' | 'long'): Suite =>
  (settings, { only = '' }) =>
    runJest(settings, 'e2e', [
      ...['--runInBand', '--testPathPatterns', `e2e/.*${only}`],
      ...(form === 'short' ? [`--testPathIgnorePatterns=e2e/(${LONG_E2E.join('|')})[.]test`] : []),
    ]);

/** Whatever the API could be asked. */
const fuzz: Suite = (settings, { cases }) =>
  runJest(settings, 'fuzz', ['--runInBand'], {}, { REDKITE_CASES: String(cases) });

const SUITES: Readonly<Record<string, Suite>> = {
  unit: jest('unit', '--maxWorkers=100%'),
  emulator: pytest('emulator', 'not docker'),
  containers,
  console: webConsole,
  statemachines: jest('statemachines', '--runInBand', '--testPathIgnorePatterns', FAULTS),
  integration,
  metastore: metastore('short'),
  e2e: e2e('short'),
  chaos: chaosTests('short'),
};

/** Long, and on purpose not among the others. */
const LONG_SUITES: Readonly<Record<string, Suite>> = {
  'all-e2e': e2e('long'),
  /** The quorum of a whole Milvus cluster is harmed too, in every way there is. */
  'all-chaos': chaosTests('long'),
  /** On a stack of its own, that is deployed again and again with another etcd. */
  upgrade: jest('upgrade', '--runInBand'),
  naps,
  tour,
  /** Has not run yet (docs/roadmap.md). */
  fuzz,
  'all-metastore': metastore('long'),
  /** Hundreds of cases; not among the others as long as one of them does not end as it should (docs/roadmap.md). */
  faults,
};
const MOST_TIMES = 1_000;
const MOST_CASES = 100_000;

function wholeNumber(option: string, text: string, most: number): number {
  const value = Number(text);
  if (Number.isInteger(value) && value >= 1 && value <= most) return value;
  throw new Error(`--${option} must be a whole number from 1 to ${most}, not "${text}".`);
}

/** `names` of suites, and for some of them `--times <n>`, `--only <part of a path, or of a case's name>`, `--share <i>/<n>`, `--cases <n>`. */
export async function test(settings: LocalSettings, args: readonly string[]): Promise<boolean> {
  const { values, positionals: names } = parseArgs({
    args: [...args],
    options: {
      times: { type: 'string', default: '1' },
      only: { type: 'string' },
      share: { type: 'string' },
      cases: { type: 'string', default: String(CASES) },
    },
    allowPositionals: true,
  });
  const times = wholeNumber('times', values.times, MOST_TIMES);
  const cases = wholeNumber('cases', values.cases, MOST_CASES);
  const all = { ...SUITES, ...LONG_SUITES };
  const unknown = names.find((name) => !Object.hasOwn(all, name));
  if (unknown !== undefined) {
    throw new Error(`There is no suite ${unknown}; there are ${Object.keys(all).join(', ')}.`);
  }
  const chosen = Object.entries(names.length === 0 ? SUITES : all).filter(
    ([name]) => names.length === 0 || names.includes(name),
  );
  let passed = 0;
  let failed = 0;
  for (const [name, suite] of chosen) {
    say(`\n=== ${name} tests`);
    const counts = await suite(settings, { times, only: values.only, share: values.share, cases });
    say(`${name}: ${counts.passed} passed, ${counts.failed} failed`);
    passed += counts.passed;
    failed += counts.failed;
  }
  return tally({ passed, failed });
}

function reportFile(settings: LocalSettings, name: string): string {
  const folder = join(settings.stateDir, 'reports');
  mkdirSync(folder, { recursive: true });
  const file = join(folder, name);
  rmSync(file, { force: true });
  return file;
}
