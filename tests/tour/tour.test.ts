/**
 * Redkite as people meet it, with nothing standing in: every command once, and the web console in a browser, before local mode and real clusters.
 * Each test goes on from the one before. What the browser saw is in .redkite/tour.
 */
import { once } from 'node:events';
import { join } from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import type { Browser, Page } from 'playwright-core';
import { buildProgram } from '../../cli/program.ts';
import { down } from '../../local/down.ts';
import { GOALS, prove } from '../../local/demo/prove.ts';
import { ensureImages, ensurePreviousMilvusImage } from '../../local/images/images.ts';
import { deploy, describeStack } from '../../local/stack/deploy.ts';
import { refusedBy } from '../../local/stack/refusals.ts';
import { entryOf } from '../../local/up.ts';
import { Quorum } from '../chaos/quorum.ts';
import { Stack } from '../chaos/stack.ts';
import { launch } from '../console/browser.ts';
import { answered, redkite, said, typed } from './command.ts';

const stack = new Stack();
const { settings } = stack;
const FIRST_START_MS = 20 * 60_000;
const quietly = () => undefined;
const STEP_MS = 3 * 60_000;

beforeAll(async () => {
  await said('local up');
  // By itself local mode has one release alone.
  const milvusImage = await ensurePreviousMilvusImage(settings, quietly);
  const { etcd: etcdImage } = await ensureImages(settings, quietly);
  await deploy({ ...settings, metadata: 'aurora', signIn: true }, { milvusImage, etcdImage }, quietly);
}, FIRST_START_MS);
afterAll(() => down(settings));

/** Whether the client had to store its digits first. */
async function search(cluster: string): Promise<'found' | 'inserted'> {
  const { recallAt10, timings } = await prove({ ...(await entryOf(settings)), host: `${cluster}.localhost` }, quietly);
  expect(recallAt10).toBeGreaterThanOrEqual(GOALS.recallAt10);
  return 'insert' in timings ? 'inserted' : 'found';
}

describe('the command', () => {
  test.each([
    ['local status', /emulator +running/],
    ['local logs demo querynode', /querynode/i],
    ['completion bash', /complete/],
    ['cluster list', /demo +awake/],
    ['cluster show demo', /aurora, 2 replicas\ntasks +9 of 9 running/],
    ['cluster idle demo --window 45', /45/],
    ['cluster pause demo --reason tour', /tour/],
    ['cluster resume demo', /awake/],
    ['cluster recover demo', /awake/],
    ['cost demo', /\$\d/],
    ['operation list demo', /demo-create-1/],
    ['operation show demo-create-1', /PlanCluster/],
    ['operation watch demo-create-1', /FinishCreate/],
    ['cluster scale demo proxy --tasks 2', /1 -> 2/],
    ['cluster configure demo proxy.maxFieldNum=128', /maxFieldNum/],
    ['archive take demo', /keys/],
    ['archive show demo', /2\.3\.5/],
    ['archive verify demo', /keys/],
    ['doctor', /demo/],
  ])('%s', async (line, expected) => {
    expect(await said(line)).toMatch(expected);
  });

  test('archives are compared, gone back to, and made a cluster of', async () => {
    const { archives } = (await answered('archive list demo')) as { archives: { name: string }[] };
    const [newest = '', older = ''] = archives.map(({ name }) => name);
    expect(await said(`archive compare demo --from ${older}`)).toMatch(/added/);
    await said(`archive restore demo --archive ${newest} --yes`);
    expect(await answered(`cluster clone demo copy --archive ${newest} --metadata etcd`)).toMatchObject({
      phase: 'awake',
    });
    expect([await search('demo'), await search('copy')]).toEqual(['found', 'found']);
    await said('cluster delete copy --with-data --yes');
  });

  test('a cluster sleeps, is changed and deleted meanwhile, and wakes with its data', async () => {
    expect(await answered('cluster sleep demo')).toMatchObject({ phase: 'asleep' });
    await said('cluster migrate demo etcd');
    await said('cluster upgrade demo 2.3.4');
    await said('cluster delete demo --yes');
    await said('cluster undelete demo');
    expect(await answered('cluster wake demo')).toMatchObject({
      phase: 'awake',
      spec: { release: '2.3.4', metadata: { members: 3 } },
    });
    expect(await search('demo')).toBe('found');
    await said('cluster sleep demo');
  });

  test('a new one is created', async () => {
    expect(await answered('cluster create small --members 1')).toMatchObject({ phase: 'awake' });
    await said('cluster delete small --yes');
  });
});

describe('the web console', () => {
  let opened: ReturnType<typeof redkite>;
  let browser: Browser;
  let page: Page;
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last();
  const is = (state: string) => page.locator('.named .state').getByText(state, { exact: true }).waitFor();
  const choose = async (item: string) => {
    await button('Change').click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  const confirm = (name: string) =>
    page.getByRole('dialog').locator('.buttons').getByRole('button', { name, exact: true }).click();
  const look = async (name: string) => {
    await page.screenshot({
      path: join(settings.stateDir, 'tour', `${name}.png`),
      fullPage: true,
      animations: 'disabled',
    });
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  };

  beforeAll(async () => {
    opened = redkite('open --no-browser');
    const address = String(await once(opened.stdout, 'data')).trim();
    browser = await launch();
    page = await (await browser.newContext({ viewport: { width: 1120, height: 860 } })).newPage();
    page.setDefaultTimeout(STEP_MS);
    await page.goto(address);
  });
  afterAll(async () => {
    await browser.close();
    opened.kill('SIGINT');
    await opened;
  });

  test('a cluster is created, and seen to come up', async () => {
    await button('Create cluster').click();
    await page.getByRole('dialog').getByLabel('Name').fill('shop');
    await confirm('Show what that means');
    await confirm('Create');
    await is('Being created');
    await page.getByText('StartParts').waitFor();
    await look('creating');
    await is('Awake');
    expect(await search('shop')).toBe('inserted');
  });

  test('a member is killed, and seen to be replaced', async () => {
    const quorum = new Quorum(stack, 'shop');
    const victims = (await quorum.members()).slice(0, 1);
    (await quorum.aimAt(victims))();
    await page.locator('.operations > .good', { hasText: 'shop-replace-' }).first().waitFor();
    await quorum.whole(3, victims, STEP_MS);
    await page.locator('.part.good', { hasText: 'metadata' }).waitFor();
    expect(await page.locator('.tasks i.running').count()).toBe(10);
    await look('healed');
  });

  test('its requests are in the editor of its policy', async () => {
    await stack.watch();
    await choose('When it falls asleep ...');
    await page.locator('g.used rect').first().waitFor({ state: 'attached' });
    await look('idle');
    await confirm('Cancel');
  });

  test('it is put to sleep, and a search wakes it', async () => {
    await button('Put to sleep').click();
    await confirm('Put to sleep');
    await page.locator('.operations > .open', { hasText: 'shop-sleep-' }).waitFor();
    await is('Asleep');
    expect(await page.locator('.tasks i.absent').count()).toBe(10);
    await look('asleep');
    expect(await search('shop')).toBe('found');
    await is('Awake');
  });

  test('it is recovered', async () => {
    await choose('Recover ...');
    await confirm('Recover');
    await page.getByText('It is awake:').waitFor();
    await confirm('Close');
  });

  test('it is cloned, and the clone is deleted once its name is typed', async () => {
    await choose('Clone ...');
    await page.getByRole('dialog').getByLabel('Name').fill('staging');
    await confirm('Show what that means');
    await confirm('Clone');
    await page.getByText('A clone of').waitFor();
    await is('Awake');
    await choose('Delete ...');
    await confirm('Show what that means');
    await page.getByLabel('Type staging to go on').fill('staging');
    await look('delete');
    await confirm('Delete');
    await page.getByText('There is no cluster staging').waitFor();
  });

  test.each([
    ['clusters', '#/', 'awake in 30 days'],
    ['archives', '#/clusters/shop/archives', 'found whole'],
    ['deleted', '#/deleted', 'staging'],
  ])('the page of %s', async (name, path, text) => {
    await page.goto(new URL(path, page.url()).href);
    await page.getByText(text).first().waitFor({ state: 'attached' });
    await look(name);
  });

  test('served by the deployment, an operator signs in, puts a cluster to sleep, and may create none', async () => {
    await page.goto(`${(await describeStack(settings)).apiUrl}/console`, { waitUntil: 'commit' });
    await page.getByRole('link', { name: 'ben' }).click();
    expect(await button('Create cluster').isDisabled()).toBe(true);
    await page.getByRole('link', { name: 'shop' }).click();
    await button('Put to sleep').click();
    await confirm('Put to sleep');
    await page.getByText('Asked for by ben').waitFor();
    await look('signed-in');
  });

  test('who opens a sleeping cluster sees it wake, and then what Milvus answers', async () => {
    await page.goto(`http://127.0.0.1:${settings.ports.entryHttp}/v1/vector/collections`);
    await page.getByRole('heading', { name: 'demo is waking up' }).waitFor();
    await look('waiting');
    await page.getByText('"digits"').waitFor();
  });
});

test('no role has refused anything, and there is no command that was not typed', async () => {
  expect(await refusedBy(settings)).toEqual([]);
  expect(await said('local down')).toContain('No local mode runs');
  const nothing = () => Promise.resolve();
  const program = buildProgram(nothing, quietly, nothing);
  const commands = program
    .createHelp()
    .visibleCommands(program)
    .flatMap((noun) =>
      noun.commands.length === 0 ? [noun.name()] : noun.commands.map((verb) => `${noun.name()} ${verb.name()}`),
    );
  expect(commands.filter((command) => !typed.some((line) => line.startsWith(command)))).toEqual([]);
});
