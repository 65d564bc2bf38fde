/**
 * `people`: what somebody waits for at the command and in the web console. The console is the one of `redkite open`, in Chromium with an empty
 * cache, before the whole deployment in the emulator, whose clusters are records.
 */
import { once } from 'node:events';
import { gzipSync } from 'node:zlib';
import { execa } from 'execa';
import type { Browser, Page } from 'playwright-core';
import { bundle, BUNDLE } from '../../cli/bundle.ts';
import { consoleFolder, filesIn } from '../../cli/console/files.ts';
import { awsEnvironment } from '../../local/settings.ts';
import { ensureBrowser } from '../../local/setup/system-packages.ts';
import { buildConsole } from '../../local/sign-in/start.ts';
import { launch } from '../../tests/console/browser.ts';
import { awakePartition, awakeRecord, clusterName } from '../../tests/fixtures/fleet.ts';
import { startWorld, type World } from '../control-plane/world.ts';
import type { Benchmark } from '../main.ts';
import { measurement, type Measurement } from '../measurement.ts';

const RUNS = 7;
const FEW = 5;
const MANY = 1_000;
const atMost = (most: number) => ({ goal: { of: 'ours', atMost: most } }) as const;
/** Up to here the web calls the answer to a key or a click good (web.dev, "Interaction to Next Paint"). */
const NO_JANK_MS = 200;

export const people: Benchmark = async ({ settings, runs = RUNS, clusters = MANY, report }) => {
  await Promise.all([ensureBrowser(report), buildConsole(settings), bundle()]);
  const measured = await help(3 * runs);
  const world = await startWorld(settings, { empty: 'serveConsole' }, report);
  const env = awsEnvironment(world.settings);
  const served = execa(BUNDLE, ['open', '--no-browser', '--api-url', world.apiUrl], { env, reject: false });
  let browser: Browser | undefined;
  try {
    const address = String(await once(served.stdout, 'data')).trim();
    browser = await launch();
    const few = await visits({ world, browser, address, runs }, FEW);
    const many = await visits({ world, browser, address, runs }, clusters);
    const of = (seen: readonly Visit[], what: keyof Visit) => seen.map((visit) => visit[what]);
    return [
      measured,
      measurement({
        metric: 'the first page of the console, gzipped',
        unit: 'KB',
        ours: of(few, 'kilobytes'),
        ...atMost(250),
      }),
      measurement({
        metric: `from its address to ${FEW} clusters listed`,
        unit: 'ms',
        ours: of(few, 'listedMs'),
        ...atMost(1_000),
      }),
      measurement({
        ...{ metric: `from its address to ${clusters} clusters listed`, unit: 'ms', ours: of(many, 'listedMs') },
        reference: { name: `${FEW} clusters`, values: of(few, 'listedMs') },
      }),
      measurement({
        ...{
          metric: `slowest answer to a key or a click among ${clusters} clusters`,
          unit: 'ms',
          ours: of(many, 'answerMs'),
        },
        reference: { name: `${FEW} clusters`, values: of(few, 'answerMs') },
        ...atMost(NO_JANK_MS),
      }),
    ];
  } finally {
    await browser?.close();
    served.kill();
    await world.close();
  }
};

async function help(runs: number): Promise<Measurement> {
  const [ours, values]: [number[], number[]] = [[], []];
  for (let run = 0; run < runs; run += 1) {
    ours.push((await execa(process.execPath, [BUNDLE, '--help'])).durationMs);
    values.push((await execa(process.execPath, ['--eval', ''])).durationMs);
  }
  return measurement({
    metric: 'redkite --help',
    unit: 'ms',
    ours,
    reference: { name: 'an empty Node', values },
    ...atMost(150),
  });
}

interface Visit {
  readonly kilobytes: number;
  readonly listedMs: number;
  readonly answerMs: number;
}

interface Stage {
  readonly world: World;
  readonly browser: Browser;
  readonly address: string;
  readonly runs: number;
}

/** The first one starts the functions, and does not count. */
async function visits({ world, browser, address, runs }: Stage, clusters: number): Promise<Visit[]> {
  const now = new Date();
  const nowhere = { member: () => '127.0.0.1', role: () => '127.0.0.1' };
  const records = Array.from({ length: clusters }, (_, nth) => awakeRecord(clusterName(nth), now));
  await world.put(records.flatMap((record) => awakePartition(record, nowhere, now)));
  const seen: Visit[] = [];
  for (let run = 0; run <= runs; run += 1) {
    const page = await browser.newPage();
    seen.push(await visit(page, address));
    await page.close();
  }
  return seen.slice(1);
}

/** By the page's own clock: whoever drives it looks only now and then. */
const WATCH = `
  window.seen = { answerMs: 16 };
  new MutationObserver(() => {
    if (document.querySelector('tbody tr')) requestAnimationFrame(() => (seen.listedMs ??= performance.now()));
  }).observe(document, { childList: true, subtree: true });
  new PerformanceObserver((list) => {
    for (const event of list.getEntries()) if (event.interactionId) seen.answerMs = Math.max(seen.answerMs, event.duration);
  }).observe({ type: 'event', durationThreshold: 16 });
`;

async function visit(page: Page, address: string): Promise<Visit> {
  const paths = new Set<string>();
  page.on('request', (request) => paths.add(new URL(request.url()).pathname));
  await page.addInitScript(WATCH);
  await page.goto(address, { waitUntil: 'networkidle' });
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  // To another page of rows with each of the last keys.
  await page.getByLabel('Find clusters').pressSequentially(clusterName(777), { delay: 150 });
  await page.getByRole('button', { name: /Asleep$/ }).click();
  const files = filesIn(consoleFolder());
  const bytes = [...paths]
    .flatMap((path) => files(path) ?? [])
    .reduce((sum, { body }) => sum + gzipSync(body).length, 0);
  return { kilobytes: bytes / 1_000, ...(await page.evaluate<Omit<Visit, 'kilobytes'>>('seen')) };
}
