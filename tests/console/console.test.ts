/** The console as people use it: in a browser, from the server that `redkite open` starts. */
import { access } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import type { BrowserContextOptions } from 'playwright-core';
import { consoleFolder, filesIn } from '../../cli/console/files.ts';
import { clusterSpecSchema } from '../../functions/common/cluster/spec.ts';
import { anExecution, NO_ANSWER, ok, problem } from '../unit/cli/api.ts';
import { openConsole } from './browser.ts';
import { answerOf, RECORDS, script, tasksOf } from './deployment.ts';
import { api, button, open, openAt, opened, page, useConsole, violations } from './setup.ts';

useConsole();

const main = () => page.getByRole('main');

test('all clusters: those that need somebody come first, and each says why', async () => {
  api.play(script());
  await open();
  const rows = page.locator('tbody tr');
  await rows.nth(5).getByText('$').first().waitFor();
  expect(await page.locator('tbody th a').allTextContents()).toEqual([
    ...['staging', 'trial', 'recipes', 'catalogue', 'images', 'papers'],
  ]);
  expect(await rows.nth(1).textContent()).toContain('Tasks of querynode do not start.');
  expect(await rows.nth(3).textContent()).toContain('4 min ago');
  expect(new URL(page.url()).hash).toBe('#/');
  await button('2 Asleep').click();
  expect(await page.locator('tbody th a').allTextContents()).toEqual(['images', 'papers']);
});

test('a thousand clusters are pages of 25, and only those of a page are asked about', async () => {
  const [first] = RECORDS;
  if (first === undefined) throw new Error('There are no records.');
  const names = Array.from({ length: 1_000 }, (_, index) => `c-${String(index).padStart(4, '0')}`);
  api.play(script(names.map((name) => ({ ...first, name, spec: clusterSpecSchema.parse({ name }) }))));
  await open();
  await button('1000 Clusters').waitFor();
  await page.getByLabel('Find clusters').fill('c-0777');
  await page.getByRole('link', { name: 'c-0777' }).waitFor();
  const asked = new Set(api.requests.flatMap(({ path }) => (path.endsWith('/cost') ? [path] : [])));
  expect(asked.size).toBeLessThanOrEqual(26);
});

test('the first page loads less than 250 kB, compressed, and nothing from elsewhere', async () => {
  api.play(script());
  await open();
  const loaded = new Set<string>();
  page.on('request', (request) => loaded.add(request.url()));
  await page.reload();
  await page.locator('tbody tr').first().waitFor();
  const addresses = [...loaded].map((address) => new URL(address));
  expect(addresses.filter(({ host }) => host !== new URL(opened.address).host)).toEqual([]);
  const files = filesIn(consoleFolder());
  const sizes = addresses.map(({ pathname }) => gzipSync(files(pathname)?.body ?? '').length);
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  expect(bytes).toBeGreaterThan(50_000);
  expect(bytes).toBeLessThan(250_000);
});

test('what was done with a cluster: why it failed, where AWS shows it, and older ones', async () => {
  api.play(script());
  await open('#/clusters/catalogue');
  const list = page.getByRole('region', { name: 'What was done with it' });
  await list.getByText('A data node refused the flush.').waitFor();
  expect(await list.getByRole('link').first().getAttribute('href')).toContain('states/home?region=eu-central-1#');
  const shown = await list.getByRole('listitem').count();
  await button('Older ones').click();
  await list.getByText('redkite operation list catalogue').waitFor();
  expect(await list.getByRole('listitem').count()).toBeGreaterThan(shown);
});

test('the member of etcd that leads is marked in the picture, and named', async () => {
  api.play(script());
  await open('#/clusters/catalogue');
  const metadata = page.getByRole('region', { name: 'What they stand on' }).getByRole('listitem').first();
  await metadata.getByText('etcd-1 leads').waitFor();
  const marks = await Promise.all([0, 1, 2].map((nth) => metadata.locator('i').nth(nth).getAttribute('class')));
  expect(marks).toEqual(['running', 'running leader', 'running']);
});

test('a task that is missing is seen in the picture, and so is its successor, without anybody asking again', async () => {
  const [record] = RECORDS;
  if (record === undefined) throw new Error('There are no records.');
  const whole = tasksOf(record);
  const withLeader = (starting: number) =>
    answerOf(record, undefined, {
      ...whole,
      members: whole.members.map((member, ordinal) => (ordinal === 1 ? { ...member, running: 0, starting } : member)),
    });
  const answers = [withLeader(0), withLeader(1), answerOf(record, undefined, whole)];
  api.play({ ...script(), 'GET /clusters/catalogue': answers });
  await open('#/clusters/catalogue');
  const metadata = page.getByRole('region', { name: 'What they stand on' }).getByRole('listitem').first();
  await metadata.locator('i:nth-child(2).absent').waitFor();
  expect(await metadata.textContent()).toContain('2 of 3 running');
  expect(await metadata.textContent()).not.toContain('leads');
  expect(await violations()).toEqual([]);
  await metadata.getByText('2 of 3 running, 1 starting').waitFor();
  await metadata.locator('i:nth-child(2).running').waitFor();
  expect(await metadata.getAttribute('class')).toBe('part good');
});

test('steps: of what is under way with the current one marked, of all else when somebody wants them', async () => {
  const stepsMissing = 'Step Functions has forgotten them.';
  const ended = anExecution({ name: 'recipes-sleep-7', kind: 'sleep', status: 'FAILED', stepsMissing });
  api.play({ ...script(), 'GET /clusters/recipes/executions/recipes-sleep-7': [ok(ended)] });
  await open('#/clusters/recipes');
  const list = page.getByRole('region', { name: 'What was done with it' });
  await list.getByText('Tried again 2 times: AWS did not answer.').waitFor();
  expect(await list.locator('[aria-current=step] strong').allTextContents()).toEqual(['AwaitServices']);
  const asked = () => api.requests.some(({ path }) => path.endsWith('/executions/recipes-sleep-7'));
  expect(asked()).toBe(false);
  await list.getByText('Steps', { exact: true }).nth(1).click();
  await list.getByText(stepsMissing).waitFor();
  expect(asked()).toBe(true);
});

const PAGES = [
  ['all clusters', '', 'Saved by sleep'],
  ['a cluster that serves', '#/clusters/catalogue', 'saved by sleep'],
  ['one that sleeps', '#/clusters/images', 'No Milvus role runs.'],
  ['one that wakes', '#/clusters/recipes', 'AwaitServices'],
  ['one that has failed', '#/clusters/trial', 'Look at the events of the ECS services'],
  ['archives', '#/clusters/catalogue/archives', 'found whole'],
  ['those that were deleted', '#/deleted', 'The next request wakes it'],
] as const;
const LOOKS: Readonly<Record<string, BrowserContextOptions>> = {
  light: {},
  dark: { colorScheme: 'dark' },
  'on a telephone': { viewport: { width: 360, height: 740 } },
};

describe.each(Object.entries(LOOKS))('%s', (_, options) => {
  test.each(PAGES)('%s can be read by everybody, and fits', async (_name, path, text) => {
    api.play(script());
    await open(path, options);
    await main().getByText(text).first().waitFor({ state: 'attached' });
    expect(await violations()).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
  });
});

test.each([
  ['the API is away', NO_ANSWER, 'cannot be reached', 'Check the network'],
  [
    'credentials have expired',
    { status: 403, body: { message: 'The security token is expired' } },
    'expired',
    'Sign in',
  ],
  ['Redkite says no', problem('unavailable', 'AWS did not answer.'), 'AWS did not answer.', 'asks again by itself'],
  ['an answer is of another version', { status: 200, body: { surprise: true } }, 'cannot be shown', 'older or newer'],
])('%s: a sentence with a way out', async (_, reply, sentence, way) => {
  api.play({ 'GET /clusters': [reply] });
  await open();
  const alert = page.getByRole('alert');
  await alert.getByText(way).waitFor();
  expect(await alert.textContent()).toContain(sentence);
});

test('the command starts a browser without its token, which leads there all the same', async () => {
  api.play(script());
  const given = Promise.withResolvers<string>();
  const other = await openConsole(api.url, given.resolve);
  const start = await given.promise;
  const token = new URL(other.address).hash.replace('#token=', '');
  await openAt(start);
  await page.locator('tbody tr').first().waitFor();
  expect([token.length > 20, start.includes(token)]).toEqual([true, false]);
  expect(page.url()).toBe(new URL('#/', other.address).href);
  await other.close();
  await expect(access(new URL(start))).rejects.toThrow('ENOENT');
});

test('when the command has ended, the page says so', async () => {
  api.play(script());
  const other = await openConsole(api.url);
  await openAt(other.address);
  await page.locator('tbody tr').first().waitFor();
  await other.close();
  await page.clock.runFor(30_000);
  await page.getByRole('alert').getByText('Run it again, and open the address that it prints.').waitFor();
  expect(await page.locator('tbody tr').count()).toBe(RECORDS.length);
});

/** Of docs/console.md: run with REDKITE_PICTURES=1 to take them anew. */
(process.env['REDKITE_PICTURES'] ? describe : describe.skip)('pictures of the documents', () => {
  const high = (height: number) => ({ viewport: { width: 1120, height } });
  const take = async (name: string) => {
    await page.waitForLoadState('networkidle');
    await page.screenshot({ path: `docs/images/console-${name}.png`, animations: 'disabled' });
  };
  beforeEach(() => {
    api.play(script());
  });

  test.each<[string, string, string, BrowserContextOptions]>([
    ['clusters', '', 'awake in 30 days', high(860)],
    ['cluster', '#/clusters/catalogue', 'so far', high(860)],
    ['waking', '#/clusters/recipes', 'AwaitServices', high(1400)],
    ['archives', '#/clusters/catalogue/archives', 'found whole', high(860)],
    ['deleted', '#/deleted', 'drafts', high(440)],
    ['telephone', '', 'awake in 30 days', { viewport: { width: 360, height: 960 }, colorScheme: 'dark' }],
  ])('%s', async (name, path, text, options) => {
    await open(path, options);
    await main().getByText(text).first().waitFor({ state: 'attached' });
    await take(name);
  });

  test('idle', async () => {
    await open('#/clusters/catalogue', high(760));
    await button('Change').click();
    await page.getByRole('menuitem', { name: 'When it falls asleep' }).click();
    await page.getByLabel('After so many minutes').fill('90');
    await page.getByText('that would have been').waitFor();
    await take('idle');
  });
});

test('an address that changes before the page listens for that is followed', async () => {
  api.play(script());
  await open('#/');
  // Between the first drawing and its effects; without an event, as nobody would have heard one.
  await page.addInitScript(`new MutationObserver((_, observer) => {
    if (document.getElementById('main') === null) return;
    observer.disconnect();
    history.replaceState(null, '', '#/nowhere/at/all');
  }).observe(document, { childList: true, subtree: true })`);
  await page.reload();
  await page.getByRole('heading', { name: 'There is no such page' }).waitFor();
});
