/**
 * The chaos tests: one local AWS for all of their files, which harm clusters of their own side by side. `npm test` runs the
 * short form; `npm run test:chaos` runs everything, and with `-- --times 10` again and again on the same stack.
 */
import { down } from './down.ts';
import { say, type Counts } from './report.ts';
import type { LocalSettings } from './settings.ts';
import { refusedBy } from './stack/refusals.ts';
import { bringUpStack } from './up.ts';

export interface ChaosInput {
  /** `short`: what tests/chaos/short holds. */
  readonly form: 'short' | 'long';
  readonly times: number;
  /** Only files whose path has this in it. */
  readonly only: string | undefined;
}

/** Runs the tests of these paths (a pattern), so many files at a time. */
export type RunTests = (pattern: string, atOnce: number) => Promise<Counts>;

/**
 * Files that harm the same whole cluster take turns (tests/chaos/demo.ts), so each such cluster has a lane of its own. Among the others they would
 * keep workers waiting: jest begins with what took longest last time, and that is who waited.
 */
const TAKING_TURNS = ['lose-quorum|replace-member|roles', 'dead-machine|dropped|restore'];
/** Of those with quorums of their own. They wait more than they compute; more would only make each of them slower. */
const FILES_AT_ONCE = { alone: 6, beside: 3 };

function lanesOf({ form, only }: ChaosInput): Parameters<RunTests>[] {
  if (only !== undefined || form === 'short') return [[only ?? 'tests/chaos/short/', FILES_AT_ONCE.alone]];
  return [
    ...TAKING_TURNS.map((files): Parameters<RunTests> => [`tests/chaos/(${files})[.]test`, 1]),
    [`tests/chaos/(?!(${TAKING_TURNS.join('|')})[.]test)`, FILES_AT_ONCE.beside],
  ];
}

/**
 * Idle functions of so many clusters took more memory (a hundred MB each, for five minutes) than everything else together. With 60 s a
 * third of the processor went into starting them again.
 */
const WARM_SECONDS = '180';

export async function chaos(settings: LocalSettings, input: ChaosInput, run: RunTests): Promise<Counts> {
  const { times } = input;
  let passed = 0;
  let failed = 0;
  // What another command left running may be of another version.
  await down(settings);
  try {
    await bringUpStack(settings, { LAMBDA_WARM_TTL_SECONDS: WARM_SECONDS });
    for (let pass = 1; pass <= times; pass += 1) {
      const started = performance.now();
      const lanes = await Promise.all(lanesOf(input).map((lane) => run(...lane)));
      const counts = lanes.reduce((a, b) => ({ passed: a.passed + b.passed, failed: a.failed + b.failed }));
      passed += counts.passed;
      failed += counts.failed;
      const seconds = Math.round((performance.now() - started) / 1_000);
      say(`pass ${pass} of ${times}: ${counts.passed} passed, ${counts.failed} failed, ${seconds} s`);
    }
    const refused = (await refusedBy(settings)) ?? [];
    for (const line of refused) say(`refused: ${line}`);
    failed += refused.length;
  } finally {
    // For taking a closer look afterwards.
    if (process.env['REDKITE_KEEP'] === undefined) await down(settings);
  }
  return { passed, failed };
}
