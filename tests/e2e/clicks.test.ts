import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { permissions } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { Random } from '../sim/random';
import { countRenders, takeRenders } from '../support/renders';
import { everydayStage } from './everyday-stage';
import { holdRequests } from './held-requests';
import { replaceValue, valueText } from './pages';

// What an everyday click costs, in requests and renders. `npm run bench -- console --figure feel` has the times.
const { stage, create, open } = everydayStage();
const patience = { timeout: 60_000 };
const names = ['a', 'b', 'c', 'd', 'e', 'f'].map((letter) => `key-${letter}`);
const valueOf = (path: string, bytes = 0): string => `value of ${path};`.padEnd(bytes, ' and more');
const folder = (path: string, bytes: number) =>
  Object.fromEntries(names.map((name) => [`${path}/${name}`, valueOf(`${path}/${name}`, bytes)]));

beforeAll(() =>
  create({
    ...folder('/0-short', 0),
    ...folder('/0-long', 3_000),
    ...folder('/0-huge', 70_000),
    ...folder('/secrets/0-long', 3_000),
    ...folder('/0-edited', 0),
    '/0-folders/first/key': 'in the first',
    '/0-folders/second': 'a leaf',
    '/0-folders/third/key': 'in the third',
  }),
);

const rowOf = (page: Page, name: string) => page.getByRole('treeitem').filter({ hasText: name }).first();
const pathOf = (url: string): string | null => new URL(url).searchParams.get('path');
const isRead = (url: string, path: string): boolean => url.includes('/node?') && pathOf(url) === path;

/** Lists requests as `route path`, without those that the page also sends at rest. */
function requestsOf(page: Page): string[] {
  const sent: string[] = [];
  page.on('request', (request) => {
    const route = new URL(request.url()).pathname.split('/').at(-1)!;
    if (['clusters', 'recorder', 'saved-watches', 'checks', 'approvals', 'jobs'].includes(route)) return;
    if (request.method() !== 'PUT') sent.push(`${route} ${pathOf(request.url())}`);
  });
  return sent;
}

/** Opens a znode, and waits until the rows of its siblings are watched. */
async function openSettled(path: string, page?: Page): Promise<Page> {
  const shown = page ?? (await open());
  const watched = shown.waitForResponse(
    (reply) =>
      reply.request().method() === 'PUT' &&
      reply
        .request()
        .postData()!
        .includes(`${path.slice(0, -1)}b`),
  );
  await shown.goto(stage.running.url + pagePaths.tree('dev', path));
  await Promise.all([watched, valueText(shown, path).waitFor(), shown.locator('main time').waitFor()]);
  return shown;
}

/** Returns when the page has the znode's reply, and its address. */
async function click(page: Page, path: string): Promise<void> {
  const read = page.waitForResponse((reply) => isRead(reply.url(), path));
  await rowOf(page, path.split('/').at(-1)!).click();
  await read;
  await expect.poll(() => pathOf(page.url()), patience).toBe(path);
}

/** Holds back the replies about a znode or folder, so that a test sees what the page shows without them. */
const hold = (page: Page, path: string) =>
  holdRequests(page, (url) => url.pathname.includes('/api/') && url.searchParams.get('path') === path);

describe('a click on a small znode', () => {
  test('sends one request, and does not wait for it', async () => {
    const page = await openSettled('/0-short/key-a');
    await click(page, '/0-short/key-b');
    const sent = requestsOf(page);
    const release = await hold(page, '/0-short/key-c');
    await rowOf(page, 'key-c').click();
    await valueText(page, '/0-short/key-c').getByText('value of /0-short/key-c').waitFor();
    release();
    await click(page, '/0-short/key-d');
    expect(sent).toEqual(['node /0-short/key-c', 'node /0-short/key-d']);
  });

  test('renders two rows and the pane, and not the menu', async () => {
    const page = await open();
    await countRenders(page);
    await openSettled('/0-short/key-a', page);
    await click(page, '/0-short/key-b');
    const parts = {
      rows: '[role=treeitem]',
      tabs: '[role=tablist]',
      text: '[aria-multiline]',
      menu: 'nav ul li',
    };
    await takeRenders(page, parts);
    await click(page, '/0-short/key-c');
    const { rows, tabs, text, menu } = await takeRenders(page, parts);
    expect(rows.texts.map((row) => /key-\w/.exec(row)?.[0])).toEqual(['key-b', 'key-c']);
    expect([tabs.count, text.texts.length]).toEqual([0, 1]);
    expect(menu.texts.filter((label) => label !== 'Tree')).toEqual([]);
  });

  test('asks for the history only if the console has changed the znode', async () => {
    const page = await openSettled('/0-edited/key-a');
    await replaceValue(page, '/0-edited/key-a', 'edited');
    await page.keyboard.press('Control+s');
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await page.getByText(/^Changed by ann/).waitFor();
    const sent = requestsOf(page);
    await click(page, '/0-edited/key-b');
    await click(page, '/0-edited/key-a');
    await page.getByText(/^Changed by ann/).waitFor();
    expect(sent).not.toContain('changes /0-edited/key-b');
  });

  test('reads it again at a second visit, because no watch reports a new ACL', async () => {
    const page = await openSettled('/0-edited/key-a');
    await click(page, '/0-edited/key-c');
    await click(page, '/0-edited/key-d');
    await stage.dev.setACL('/0-edited/key-c', [{ perms: permissions.ALL, scheme: 'ip', id: '10.0.0.1' }], -1);
    await click(page, '/0-edited/key-c');
    await page.getByRole('link', { name: 'Add credentials' }).waitFor();
    expect(await valueText(page, '/0-edited/key-c').count()).toBe(0);
  });
});

describe('prefetching', () => {
  const recentPaths = (page: Page) => page.evaluate(() => localStorage.getItem('zoodeck.places:dev'));

  test('shows a hovered row and a neighbour without waiting, and leaves no recent path', async () => {
    const page = await openSettled('/0-long/key-a');
    const hovered = page.waitForEvent('requestfinished', (request) => isRead(request.url(), '/0-long/key-d'));
    await rowOf(page, 'key-d').hover();
    await hovered;
    expect(await recentPaths(page)).not.toContain('key-d');
    const neighbour = page.waitForEvent('requestfinished', (request) =>
      isRead(request.url(), '/0-long/key-e'),
    );
    const releases = [await hold(page, '/0-long/key-d')];
    await rowOf(page, 'key-d').click();
    await valueText(page, '/0-long/key-d').getByText('value of /0-long/key-d').waitFor();
    await neighbour;
    releases.push(await hold(page, '/0-long/key-e'));
    await stage.dev.setData('/0-long/key-e', Buffer.from(valueOf('a newer one', 3_000)), -1);
    await page.keyboard.press('ArrowDown');
    await valueText(page, '/0-long/key-e').getByText('value of /0-long/key-e').waitFor();
    for (const release of releases) release();
    await valueText(page, '/0-long/key-e').getByText('value of a newer one').waitFor();
  });

  test('reads no neighbour of a folder that is still loading the shown znode’s row', async () => {
    const page = await open('/0-short/key-a');
    const release = await hold(page, '/0-huge');
    await page.goto(stage.running.url + pagePaths.tree('dev', '/0-huge/key-a'), { waitUntil: 'commit' });
    const sent = requestsOf(page);
    await valueText(page, '/0-huge/key-a').waitFor();
    const listed = page.waitForRequest((request) => pathOf(request.url()) === '/0-edited');
    await rowOf(page, '0-edited').locator('svg').first().waitFor();
    await rowOf(page, '0-edited').hover();
    await listed;
    release();
    expect(sent).not.toContain('children /0-folders');
  });

  test.each(['/0-huge', '/secrets/0-long'])('reads no value below %s', async (parent) => {
    const page = await open(`${parent}/key-a`);
    const sent = requestsOf(page);
    // A row gets its icon with its Stat.
    await rowOf(page, 'key-f').locator('svg').first().waitFor();
    await rowOf(page, 'key-c').hover();
    await click(page, `${parent}/key-d`);
    // This folder's list is requested after all that the pointer and the cursor wanted before.
    const listed = page.waitForRequest((request) => pathOf(request.url()) === '/0-folders');
    await rowOf(page, '0-folders').hover();
    await listed;
    expect(sent.filter((one) => /^node .*key-[bcef]/.test(one))).toEqual([]);
    const audit = await page.request.get(`${stage.running.url}/api/audit?cluster=dev`);
    expect(await audit.text()).not.toContain(parent);
  });
});

test('a znode that could not be read is read again when the console answers another request', async () => {
  const page = await open('/0-huge/key-a', { expected: [/ERR_FAILED/] });
  await page.route('**/node?*key-b*', (route) => route.abort());
  await rowOf(page, 'key-b').click();
  await page.getByText('The console does not answer').waitFor();
  await page.unroute('**/node?*key-b*');
  await valueText(page, '/0-huge/key-b').waitFor();
});

test('a folder and its children are requested together', async () => {
  const page = await open('/0-folders/first');
  await page.getByText('in the first').waitFor();
  const sent = requestsOf(page);
  const release = await hold(page, '/0-folders/third');
  await rowOf(page, 'third').click();
  await expect
    .poll(() => sent.filter((one) => one.endsWith('third')).sort(), patience)
    .toEqual(['children /0-folders/third', 'node /0-folders/third']);
  release();
  await page.getByText('in the third').waitFor();
  expect(sent.filter((one) => /^(stats|values)/.test(one))).toEqual([]);
});

test.each([1, 2, 3])(
  'no value appears under another znode’s name, with late replies (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const parent = random.pick(['/0-short', '/0-long', '/0-huge']);
    const page = await openSettled(`${parent}/key-a`);
    await page.route('**/node?*', async (route) => {
      await new Promise((resolve) => setTimeout(resolve, random.int(0, 120)));
      await route.continue();
    });
    await page.evaluate(() => {
      const seen = new Set<string>();
      const look = () => {
        const value = /value of (\/\S+);/.exec(
          document.querySelector('[aria-multiline]')?.textContent ?? '',
        )?.[1];
        const name = document.querySelector('[aria-multiline]')?.closest('section')?.ariaLabel;
        if (value !== undefined) seen.add(value === name ? 'right' : `${value} under ${name}`);
      };
      new MutationObserver(look).observe(document.body, {
        subtree: true,
        childList: true,
        characterData: true,
        attributes: true,
      });
      Object.assign(window, { seen });
    });
    for (let step = 0; step < 25; step += 1) {
      await rowOf(page, random.pick(names)).click();
      if (random.chance(0.3)) await page.keyboard.press(random.pick(['ArrowUp', 'ArrowDown']));
    }
    await rowOf(page, 'key-b').click();
    await valueText(page, `${parent}/key-b`).waitFor();
    expect(await page.evaluate(() => [...(window as unknown as { seen: Set<string> }).seen])).toEqual([
      'right',
    ]);
  },
);

test('a link requests its cluster, its znode and the texts before any script has arrived, and only once', async () => {
  const page = await open();
  await page.getByRole('tree').waitFor();
  const sent: string[] = [];
  page.on('request', (request) => void sent.push(new URL(request.url()).pathname.replace(/en\..*/, '')));
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/_next/static/**', (route) => released.then(() => route.continue()));
  await page.goto(stage.running.url + pagePaths.tree('dev', '/0-short/key-a'), { waitUntil: 'commit' });
  const first = ['/_next/static/page-texts/', '/api/clusters', '/api/clusters/dev/node'];
  await expect.poll(() => sent, patience).toEqual(expect.arrayContaining(first));
  release();
  await valueText(page, '/0-short/key-a').waitFor();
  expect(sent.filter((one) => one === first[0])).toHaveLength(1);
});

test('a link to a long name, such as a Dubbo provider’s, shows its value', async () => {
  const path = `/providers-${'dubbo%3A%2F%2F'.repeat(80)}`;
  await create({ [path]: 'a host' });
  await (await open(path)).locator('[aria-multiline]').getByText('a host').waitFor();
});

test('a hovered link of the menu loads its page’s code, and none of its data', async () => {
  const page = await openSettled('/0-short/key-a');
  const sent = requestsOf(page);
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Metrics' }).hover();
  await expect.poll(() => sent.some((one) => one.includes('.js')), patience).toBe(true);
  expect(
    await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name)),
  ).not.toContainEqual(expect.stringContaining('/api/clusters/dev/metrics'));
});

describe('the address, of which the router knows an older state', () => {
  test('is followed by Back and Forward, also across another page', async () => {
    const page = await openSettled('/0-short/key-a');
    for (const name of ['key-b', 'key-c']) await click(page, `/0-short/${name}`);
    await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Members' }).click();
    await page.getByRole('heading', { name: 'Members', level: 1 }).waitFor();
    for (const [move, name] of [
      ['goBack', 'key-c'],
      ['goBack', 'key-b'],
      ['goBack', 'key-a'],
      ['goForward', 'key-b'],
    ] as const) {
      await page[move]();
      await valueText(page, `/0-short/${name}`).waitFor();
    }
  });

  test('is kept by a second thought while another page loads', async () => {
    const page = await openSettled('/0-short/key-a');
    await click(page, '/0-short/key-b');
    await page.route(/\/metrics\?/, () => undefined);
    const link = (name: string) =>
      page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name });
    await link('Metrics').click();
    await expect.poll(() => link('Tree').getAttribute('href'), patience).toContain('key-b');
    await link('Tree').click();
    await expect.poll(() => link('Tree').getAttribute('href'), patience).not.toContain('key-b');
    expect(pathOf(page.url())).toBe('/0-short/key-b');
  });

  test('survives a change of the language', async () => {
    const page = await openSettled('/0-short/key-a');
    await click(page, '/0-short/key-b');
    await page.getByRole('button', { name: /switch the language/ }).click();
    await page.locator('html[lang=zh-CN]').waitFor();
    await page.getByText('value of /0-short/key-b').waitFor();
    expect(pathOf(page.url())).toBe('/0-short/key-b');
  });

  test('follows a navigation to that older state', async () => {
    const page = await openSettled('/0-short/key-a');
    await click(page, '/0-short/key-b');
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('/0-short/key-a');
    await page.getByRole('option').first().click();
    await valueText(page, '/0-short/key-a').waitFor();
    await page.goBack();
    await valueText(page, '/0-short/key-b').waitFor();
  });
});
