/** What the console does with clusters: told first, then done as it was told, then said what came of it. */
import { storeNotOffered } from '../../functions/accept-cluster/offered.ts';
import { invalidFields } from '../../functions/common/http/api.ts';
import { anExecution, ARCHIVE, NO_ANSWER, ok, OLDER, problem, type Script } from '../unit/cli/api.ts';
import { answerOf, RECORDS, script } from './deployment.ts';
import { api, button, changes, open, page, useConsole, violations } from './setup.ts';

useConsole();

const choose = async (item: string) => {
  await button('Change').click();
  await page.getByRole('menuitem', { name: item }).click();
};
const dialog = () => page.getByRole('dialog');
const closed = () => dialog().waitFor({ state: 'detached' });

/** Keeps such requests of the page from arriving until it is called. */
async function hold(path: string): Promise<() => void> {
  const gate = Promise.withResolvers<undefined>();
  await page.route(`**/api${path}`, async (route) => {
    await gate.promise;
    await route.continue();
  });
  return () => {
    gate.resolve(undefined);
  };
}

describe('scale', () => {
  test('only after its plan was shown', async () => {
    api.play(script());
    await open('#/clusters/catalogue');
    await choose('Scale ...');
    await page.getByLabel('Tasks', { exact: true }).fill('5');
    await button('Show what that means').click();
    await page.getByText('3 -> 5 tasks').waitFor();
    expect(await violations()).toEqual([]);
    const roles = { querynode: { replicas: 5 } };
    expect(changes()).toEqual([{ path: '/clusters/catalogue/actions/scale', body: { roles, dryRun: true } }]);
    await button('Scale').click();
    await closed();
    expect(changes().at(-1)?.body).toEqual({ roles });
  });

  test('another size leaves a range as it is, which can be changed too', async () => {
    api.play(script());
    await open('#/clusters/staging');
    await page.getByText('1 to 4, as are needed').waitFor();
    await choose('Scale ...');
    const tasks = page.getByLabel('Tasks', { exact: true });
    expect(await tasks.inputValue()).toBe('1-4');
    await page.getByLabel('Size of each').click();
    await page.getByRole('option', { name: '2 vCPU, 8 GiB' }).click();
    await button('Show what that means').click();
    await page.getByText('1024 -> 2048 CPU units').waitFor();
    await button('Back').click();
    await tasks.fill('2-6');
    await button('Show what that means').click();
    await page.getByText('2 to 6 tasks, as are needed').waitFor();
    const size = { cpu: 2_048, memory: 8_192 };
    expect(changes().map(({ body }) => body)).toEqual([
      { roles: { querynode: size }, dryRun: true },
      { roles: { querynode: { range: { least: 2, most: 6 }, ...size } }, dryRun: true },
    ]);
  });
});

describe('delete', () => {
  const fate = { objects: 'retain', archives: 'retain' };

  test('does what was shown, whatever the form says by then', async () => {
    api.play(script());
    await open('#/clusters/images');
    await choose('Delete ...');
    const go = await hold('/clusters/images/actions/delete');
    await button('Show what that means').click();
    const withData = page.getByLabel('Delete its data too');
    await page.locator('[inert]').getByLabel('Delete its data too').waitFor({ state: 'attached' });
    // As no person can by now.
    await withData.dispatchEvent('click');
    go();
    await page.getByText('This stays').waitFor();
    expect(await button('Delete').isDisabled()).toBe(true);
    await page.getByLabel('Type images to go on').fill('images');
    await button('Delete').click();
    await closed();
    expect(changes().map(({ body }) => body)).toEqual([{ ...fate, dryRun: true }, fate]);
  });

  test('wants the name typed for each plan', async () => {
    api.play(script());
    await open('#/clusters/images');
    await choose('Delete ...');
    await button('Show what that means').click();
    await page.getByLabel('Type images to go on').fill('images');
    await button('Back').click();
    await page.getByLabel('Delete its data too').check();
    await button('Show what that means').click();
    await page.getByLabel('Type images to go on').waitFor();
    expect(await button('Delete').isDisabled()).toBe(true);
  });
});

describe('where metadata is', () => {
  const aurora = { store: 'aurora', replicas: 2 } as const;

  test('it moves to Aurora, once it was told what that means', async () => {
    api.play(script());
    await open('#/clusters/catalogue');
    await choose('Where its metadata is ...');
    await button('Show what that means').click();
    await dialog().getByText('From etcd, 3 members to aurora, 2 replicas').waitFor();
    await dialog().getByText('It falls asleep for that and wakes right after.').waitFor();
    expect(await violations()).toEqual([]);
    await button('Move').click();
    await closed();
    expect(changes()).toEqual([
      { path: '/clusters/catalogue/actions/migrate', body: { metadata: aurora, dryRun: true } },
      { path: '/clusters/catalogue/actions/migrate', body: { metadata: aurora } },
    ]);
  });

  test('a deployment without Aurora says so, and nothing can be moved there', async () => {
    const { code, message, fields } = invalidFields(storeNotOffered(aurora, false));
    api.play({ ...script(), 'POST /clusters/catalogue/actions/migrate': [problem(code, message, fields)] });
    await open('#/clusters/catalogue');
    await choose('Where its metadata is ...');
    await button('Show what that means').click();
    await dialog().getByRole('alert').getByText('this deployment has no Aurora').waitFor();
    expect(await button('Move').count()).toBe(0);
  });
});

test('while a policy is typed, the last week is shown as it would have been', async () => {
  api.play(script());
  await open('#/clusters/catalogue');
  await choose('When it falls asleep ...');
  const told = dialog().locator('figure').getByRole('status');
  await told.getByText('saved').waitFor();
  const numbers = async () =>
    (await told.textContent())
      ?.match(/(\d+) h asleep, (\d+) wakes?, \$([\d.]+)/)
      ?.slice(1)
      .map(Number);
  const before = (await numbers()) ?? [];
  expect(await violations()).toEqual([]);
  await page.getByLabel('After so many minutes').fill('5');
  expect((await numbers())?.map((now, index) => now > (before[index] ?? Infinity))).toEqual([true, true, true]);
  await page.getByLabel('Times in which it stays awake').fill('0 8 *');
  await told.getByText('That is no policy yet.').waitFor();
  await page.getByLabel('Times in which it stays awake').fill('');
  await page.getByLabel('Never by itself').check();
  expect([await numbers(), await page.locator('g.down rect').count(), changes()]).toEqual([[0, 0, 0], 0, []]);
});

test('from the list to a cluster that is put to sleep, with the keyboard alone', async () => {
  api.play(script());
  await open();
  const press = async (target: ReturnType<typeof button>) => {
    await target.waitFor();
    for (let tabs = 0; (await target.and(page.locator(':focus')).count()) === 0; tabs += 1) {
      expect(tabs).toBeLessThan(30);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
  };
  await press(page.getByRole('link', { name: 'catalogue' }));
  await press(button('Put to sleep'));
  await press(dialog().getByRole('button', { name: 'Put to sleep' }));
  await closed();
  expect(changes().map(({ path }) => path)).toEqual(['/clusters/catalogue/actions/sleep']);
});

test('a dialog that was closed closes no other one when it has its answer', async () => {
  api.play(script());
  await open('#/clusters/catalogue');
  await button('Put to sleep').click();
  const go = await hold('/clusters/catalogue/actions/sleep');
  await dialog().getByRole('button', { name: 'Put to sleep' }).click();
  await dialog().getByRole('button', { name: 'Close' }).first().click();
  await choose('Scale ...');
  const answered = page.waitForResponse('**/actions/sleep');
  go();
  await (await answered).finished();
  await page.getByLabel('Tasks', { exact: true }).fill('5');
  await button('Show what that means').click();
  await page.getByText('3 -> 5 tasks').waitFor();
});

describe('going back to an archive', () => {
  const plan = anExecution({
    ...{ name: 'catalogue-plan-0123456789abcdef', kind: 'plan', status: 'SUCCEEDED' },
    result: { verdict: 'recover', lost: 'Everything that was changed after 11:00.', notes: [] },
  });
  const name = 'catalogue-restore-0123456789abcdef';
  const restore = (changes: Partial<typeof plan>) => ok(anExecution({ name, kind: 'restore', ...changes }));
  const looked = (...replies: readonly ReturnType<typeof ok>[]): Script => ({
    ...script(),
    'POST /clusters/catalogue/actions/restore': ({ body }) =>
      (body as { readonly dryRun?: boolean }).dryRun ? ok(plan) : restore({ status: 'RUNNING' }),
    [`GET /clusters/catalogue/executions/${name}`]: replies,
  });
  const goBack = async () => {
    await open('#/clusters/catalogue/archives');
    await page
      .getByRole('button', { name: /^Go back to/ })
      .first()
      .click();
    await button('Show what that means').click();
    await page.getByText('Everything that was changed after 11:00.').waitFor();
    expect(await button('Go back').isDisabled()).toBe(true);
    expect(changes()).toHaveLength(1);
    await page.getByLabel('Type catalogue to go on').fill('catalogue');
    await button('Go back').click();
  };

  test('one that fails is told', async () => {
    api.play(looked(restore({ status: 'FAILED', error: 'ArchiveBroken', cause: 'the archive cannot be read' })));
    await goBack();
    await dialog().getByRole('alert').getByText('the archive cannot be read').waitFor();
  });

  test('it is waited for, also where nobody answers for a while', async () => {
    const result = { source: { asOf: '2026-03-01T11:00:00.000Z' }, notes: ['One segment is gone.'], undo: ARCHIVE };
    const away = problem('unavailable', 'AWS did not answer.');
    api.play(looked(NO_ANSWER, away, restore({ status: 'RUNNING' }), restore({ status: 'SUCCEEDED', result })));
    await goBack();
    await dialog().getByText('One segment is gone.').waitFor();
    expect(await violations()).toEqual([]);
    await dialog().locator('.buttons').getByRole('button', { name: 'Close' }).click();
    await closed();
    expect(changes().map(({ body }) => body)).toEqual([
      { archive: ARCHIVE, allowMissing: false, dryRun: true },
      { archive: ARCHIVE, allowMissing: false },
    ]);
    const looks = api.requests.filter(({ path }) => path.endsWith(name));
    expect(new Set(looks.map(({ query }) => query['steps']))).toEqual(new Set([undefined]));
  });
});

test('two archives are compared, the older one with the newer', async () => {
  api.play(script());
  await open('#/clusters/catalogue/archives');
  const choices = page.getByRole('checkbox', { name: /^Compare the archive of/ });
  await choices.nth(0).check();
  expect(await button('Compare').getAttribute('aria-disabled')).toBe('true');
  await choices.nth(1).check();
  await button('Compare').click();
  await dialog().getByText('52 keys added, 1 removed, 0 changed').waitFor();
  await dialog().getByText('and 51 more').waitFor();
  expect(await violations()).toEqual([]);
  const asked = api.requests.find(({ path }) => path.endsWith('/compare'));
  expect(asked?.query).toEqual({ from: OLDER, to: ARCHIVE });
});

test('an archive without the newest rows says so', async () => {
  const result = { archive: { name: ARCHIVE, keys: 1 }, flushed: { done: false, reason: 'no proxy runs' } };
  api.play({
    ...script(),
    'POST /clusters/catalogue/archives': [ok(anExecution({ status: 'SUCCEEDED', result }))],
  });
  await open('#/clusters/catalogue/archives');
  await button('Take one now').click();
  await button('Take it').click();
  await dialog().getByText('no proxy runs').waitFor();
});

test('a cluster that has failed is recovered, step by step', async () => {
  api.play(script());
  await open('#/clusters/trial');
  await button('Recover').click();
  await dialog().getByText('bring its metadata back').waitFor();
  expect(await violations()).toEqual([]);
  await dialog().getByRole('button', { name: 'Recover' }).click();
  await dialog().getByText('It is awake: it answers.').waitFor();
  expect(changes().map(({ body }) => body)).toEqual([{ dryRun: true }, {}]);
});

test('a pause says until when, and another release what it restarts', async () => {
  api.play(script());
  await open('#/clusters/catalogue');
  await choose('Pause ...');
  await page.getByLabel('What you do meanwhile').fill('a new disk');
  await button('Show what that means').click();
  await page.getByText('Mar 1, 2026').first().waitFor();
  await button('Pause').click();
  await closed();
  expect(changes().at(-1)?.body).toMatchObject({ reason: 'a new disk', archives: true });
  await choose('Release of Milvus ...');
  await button('Show what that means').click();
  await page.getByText('Milvus 2.3.5 -> 2.3.4').first().waitFor();
});

test('a deleted cluster comes back, after it was told how', async () => {
  api.play(script());
  await open();
  await page.getByRole('link', { name: 'Deleted clusters' }).click();
  const rows = page.locator('tbody tr');
  await rows.getByText('It was deleted while it was not asleep').waitFor();
  // The last one that went comes first.
  expect(await rows.nth(0).textContent()).toContain('orders');
  await button('Undelete drafts').click();
  await dialog().getByText('the next request wakes it').waitFor();
  expect(changes()).toEqual([]);
  expect(await violations()).toEqual([]);
  await button('Have it back').click();
  await page.getByRole('heading', { name: 'drafts', exact: true }).waitFor();
  expect(changes().map(({ path }) => path)).toEqual(['/clusters/drafts/actions/undelete']);
});

describe('how often it looks', () => {
  const path = '/clusters/catalogue';
  const view = (phase: 'awake' | 'falling-asleep' | 'deleting') =>
    RECORDS.flatMap((record) => (record.name === 'catalogue' ? [answerOf({ ...record, phase })] : []));
  const looks = () => api.requests.filter((request) => request.method === 'GET' && request.path === path).length;

  test('soon after something was asked for, which begins a moment later', async () => {
    // The look at the page, and the one right after the request.
    api.play({ ...script(), [`GET ${path}`]: [...view('awake'), ...view('awake'), ...view('falling-asleep')] });
    await open(`#${path}`);
    const asked: number[] = [];
    page.on('request', (request) => {
      if (request.method() === 'GET' && new URL(request.url()).pathname === `/api${path}`) asked.push(Date.now());
    });
    await button('Put to sleep').click();
    await dialog().getByRole('button', { name: 'Put to sleep' }).click();
    await page.getByText('Falling asleep').first().waitFor();
    const [first = 0, second = Infinity] = asked;
    expect(second - first).toBeLessThan(14_000);
  });

  test('seldom at a cluster that is gone', async () => {
    api.play({ ...script(), [`GET ${path}`]: [...view('deleting'), problem('cluster_not_found', 'It is gone.')] });
    await open(`#${path}`);
    await page.getByRole('alert').getByText('It is gone.').waitFor();
    const before = looks();
    for (let turn = 0; turn < 4; turn += 1) {
      await page.clock.runFor(2_500);
      // An answer that comes after those before it.
      await page.evaluate("fetch('kite.svg').then((response) => response.text())");
    }
    expect(looks() - before).toBeLessThanOrEqual(1);
  });
});
