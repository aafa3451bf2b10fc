import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import { companyZnodes, interfaceOf } from '../support/company-data';
import { axeFaultsLightAndDark } from './axe';
import { settingsOf, springConfig } from './everyday-data';
import { everydayStage, phone } from './everyday-stage';
import { chooseLive } from './pages';

const { stage, create, exists, valueOf, open } = everydayStage();

const table = (page: Page) => page.getByRole('grid', { name: 'Children' });
const row = (page: Page, name: string) =>
  table(page)
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name, exact: true }) });
const cell = (page: Page, name: string) => row(page, name).getByRole('gridcell').nth(1);
const shows = (page: Page, name: string, text: string) =>
  cell(page, name).getByText(text, { exact: true }).waitFor();
const review = (page: Page) => page.getByRole('dialog', { name: /^Save \d+ values?\?/ });
const focused = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).and(page.locator(':focus')).waitFor();
const set = (path: string, text: string) => stage.dev.setData(path, Buffer.from(text), -1);

const level = 'logging.level.root';
const port = 'server.port';
const timeout = 'spring.datasource.hikari.connection-timeout';
const pool = 'spring.datasource.hikari.maximum-pool-size';

/** Creates an application's settings, and opens them. */
async function openSettings(root: string, options?: Parameters<typeof open>[1]) {
  await create(springConfig(root, ['shop']));
  const page = await open(`${root}/shop`, options);
  await shows(page, port, '8080');
  return {
    page,
    valuesOf: (...names: string[]) => Promise.all(names.map((name) => valueOf(`${root}/shop/${name}`))),
  };
}

test('reads all settings below a znode without a click, and follows other clients', async () => {
  await create({ '/read/shop': '10.20.3.11' });
  const { page } = await openSettings('/read');
  for (const [name, value] of Object.entries(settingsOf('shop'))) await shows(page, name, value);
  expect(await table(page).getByRole('columnheader').allInnerTexts()).toEqual([
    'Name',
    'Value',
    'Size',
    'Modified',
  ]);
  await set(`/read/shop/${level}`, 'DEBUG');
  await shows(page, level, 'DEBUG');
  await row(page, level).getByText('5 B').waitFor();
});

test('Refresh reads the table again while the page gets no events', async () => {
  const { page } = await openSettings('/refresh');
  await page.route('**/events*', () => undefined);
  await page.reload();
  await shows(page, port, '8080');
  await set(`/refresh/shop/${port}`, '9090');
  const read = page.waitForRequest(
    (request) => /\/(stats|values)$/.test(request.url()) && request.postData()!.includes(level),
  );
  await chooseLive(page, 'Refresh');
  await read;
  await shows(page, port, '9090');
});

test('changes three settings with one review and one transaction, and undoes that', async () => {
  const { page, valuesOf } = await openSettings('/change');
  await cell(page, port).click();
  for (const text of ['9090', '5000', '40']) {
    await page.keyboard.type(text);
    await page.keyboard.press('Enter');
  }
  await page.keyboard.type('a mistake');
  await page.keyboard.press('Escape');
  await page.getByText('3 unsaved values').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.keyboard.press('Control+s');
  await focused(page, 'Save 3 values');
  expect(await review(page).getByRole('list', { name: 'Changed fields' }).allInnerTexts()).toEqual([
    '8080 → 9090',
    '30000 → 5000',
    '20 → 40',
  ]);
  await page.keyboard.press('Enter');
  await page.getByText('Saved 3 values').waitFor();
  expect(await valuesOf(port, timeout, pool)).toEqual(['9090', '5000', '40']);
  const stats = await Promise.all(
    [port, timeout, pool].map((name) => stage.dev.exists(`/change/shop/${name}`)),
  );
  expect(new Set(stats.map(({ value }) => value!.mzxid)).size).toBe(1);
  await table(page).and(page.locator(':focus')).waitFor();
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await shows(page, port, '8080');
  expect(await valuesOf(port, timeout, pool)).toEqual(['8080', '30000', '20']);
});

test('a draft is shared with the editor, and a conflict during the review drops nobody’s change', async () => {
  const { page, valuesOf } = await openSettings('/conflict', { expected: [/status of 40[49]/] });
  await table(page).focus();
  await page.keyboard.press('F2');
  await page.keyboard.type('WARN');
  await cell(page, port).click();
  await page.keyboard.type('9090');
  await row(page, port).getByRole('button', { name: port }).click();
  await page.getByRole('textbox').getByText('9090').waitFor();
  await page.waitForURL(({ searchParams }) => searchParams.get('path') === `/conflict/shop/${port}`);
  await page.goBack();
  await page.reload();
  await shows(page, level, 'WARN');
  await page.getByRole('button', { name: 'Review and save' }).click();
  await focused(page, 'Save 2 values');
  await set(`/conflict/shop/${port}`, '7070');
  await page.keyboard.press('Enter');
  await review(page).getByText('Nothing was saved').waitFor();
  expect(await valuesOf(level, port)).toEqual(['INFO', '7070']);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await review(page).getByRole('region', { name: port }).getByRole('button', { name: 'Use theirs' }).click();
  await review(page).getByRole('button', { name: 'Save 1 value' }).click();
  await page.getByText('Saved 1 value').waitFor();
  expect(await valuesOf(level, port)).toEqual(['WARN', '7070']);
});

test('values that are not short text say what they are, and open in the editor', async () => {
  await create({
    '/kinds/empty': '',
    '/kinds/lines': 'a\nb',
    '/kinds/long': 'x'.repeat(3_072),
    '/secrets/password': 'hunter2',
  });
  await stage.dev.create('/kinds/binary', Buffer.from([0xff, 0]), openAcl, 'persistent');
  await stage.dev.create('/kinds/nothing', null, openAcl, 'ephemeral');
  await stage.dev.create(
    '/kinds/closed',
    Buffer.from('x'),
    [{ ...openAcl[0]!, perms: permissions.WRITE }],
    'persistent',
  );
  const page = await open('/kinds');
  const kinds = {
    binary: 'binary',
    closed: 'no READ',
    empty: 'empty',
    lines: 'a↵b',
    long: 'long value, 3 KiB',
    nothing: 'null',
  };
  for (const [name, text] of Object.entries(kinds)) await shows(page, name, text);
  await cell(page, 'lines').click();
  await page
    .getByRole('region', { name: '/kinds/lines' })
    .getByRole('tab', { name: 'Value', selected: true })
    .waitFor();
  await page.getByRole('treeitem', { name: /^secrets/ }).click();
  await shows(page, 'password', 'masked');
  await cell(page, 'password').click();
  await page.getByRole('button', { name: /^Reveal/ }).waitFor();
});

test.each([1280, 900])('a long value ends before the figures at %i px', async (width) => {
  await create({ '/wide/json': JSON.stringify({ note: 'long '.repeat(60) }, null, 2), '/wide/folder/a': '' });
  const page = await open('/wide', { screen: { viewport: { width, height: 720 } } });
  await cell(page, 'json').getByText('{ "note": "long').waitFor();
  const edgesOf = (cells: Locator) =>
    cells.evaluateAll((all) => all.map((one) => Math.round(one.getBoundingClientRect().right)));
  const heads = await edgesOf(table(page).getByRole('columnheader'));
  expect(heads.length).toBeGreaterThan(2);
  expect(await edgesOf(row(page, 'json').getByRole('gridcell'))).toEqual(heads);
});

test('values that need approval become one request, and a reader cannot edit', async () => {
  const { page, valuesOf } = await openSettings('/live');
  await cell(page, port).click();
  await page.keyboard.type('9090');
  await page.keyboard.press('Tab');
  await page.keyboard.type('5000');
  await page.keyboard.press('Control+s');
  await review(page).getByRole('button', { name: 'Request approval' }).click();
  await page.getByText('asked to change the value of 2 znodes').waitFor();
  expect(await valuesOf(port, timeout)).toEqual(['8080', '30000']);
  const bob = await open('/live/shop', { user: 'bob' });
  await bob.getByRole('region', { name: '/live/shop' }).getByRole('link', { name: 'Review' }).click();
  await bob.getByText('This is one transaction.').waitFor();
  await bob.getByRole('button', { name: 'Approve', exact: true }).click();
  await shows(page, timeout, '5000');
  const rita = await open('/live/shop', { user: 'rita' });
  await shows(rita, port, '9090');
  await cell(rita, port).click();
  await rita.getByRole('region', { name: `/live/shop/${port}` }).waitFor();
});

test('sorts, selects several rows, and deletes them with the znode menu', async () => {
  await create({ '/sorted/a': '1', '/sorted/b': '333', '/sorted/c': '22', '/sorted/d': '4444' });
  const page = await open('/sorted');
  await table(page).getByRole('button', { name: 'Size' }).click();
  await table(page).getByRole('row').nth(2).getByRole('button', { name: 'c', exact: true }).waitFor();
  await cell(page, 'a').click({ modifiers: ['Control'] });
  await cell(page, 'c').click({ modifiers: ['Shift'] });
  await cell(page, 'c').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Delete/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Delete 2 znodes' }).click();
  // The open dialog hides all rows from locators.
  await page.getByText('2 of 2 shown').waitFor();
  await row(page, 'b').waitFor();
  await row(page, 'a').waitFor({ state: 'detached' });
  expect(await Promise.all(['a', 'b', 'c', 'd'].map((name) => exists(`/sorted/${name}`)))).toEqual([
    false,
    true,
    false,
    true,
  ]);
});

test('on a phone, a setting is changed by tapping, and a row has the znode menu', async () => {
  const { page, valuesOf } = await openSettings('/phone', { screen: phone });
  await cell(page, port).tap();
  await page.getByRole('textbox', { name: `Value of ${port}` }).fill('9090');
  await page.getByRole('button', { name: 'Review and save' }).tap();
  await review(page).getByRole('button', { name: 'Save 1 value' }).tap();
  await page.getByText('Saved 1 value').waitFor();
  expect(await valuesOf(port)).toEqual(['9090']);
  await row(page, level).getByRole('button', { name: 'Actions' }).tap();
  await page.getByRole('menuitem', { name: 'Copy value' }).waitFor();
});

/** Copies a part of the company's tree below `root`, where no lens expects it. */
async function createCompany(root: string, folder: string): Promise<string> {
  const own = companyZnodes.filter(({ path }) => `${path}/`.startsWith(`${folder}/`));
  await create(Object.fromEntries(own.map(({ path, value }) => [root + path, String(value)])));
  return root + folder;
}

/** Returns the texts of the rows' cells, without the time in the last one. */
const cellsOf = (page: Page) =>
  table(page).evaluate((grid) =>
    [...grid.querySelectorAll('[data-index]')].map((one) =>
      [...one.querySelectorAll<HTMLElement>('[role=gridcell]')]
        .filter((part) => part.querySelector('time') === null)
        .map((part) => part.innerText.trim())
        .join('|'),
    ),
  );
const expectCells = (page: Page, ...rows: string[]) => expect.poll(() => cellsOf(page)).toEqual(rows);
const orderQuery = `/dubbo/${interfaceOf('order', 'OrderQuery')}`;

test('providers show their hosts and weights, with the rules that may override them', async () => {
  const service = await createCompany('/a', orderQuery);
  const rule = encodeURIComponent('override://10.20.1.12:20880/x?category=configurators&weight=5');
  await create({ [`${service}/providers/README`]: 'Do not edit' });
  const page = await open(`${service}/providers`);
  const gray = '10.20.1.11:20880|mall-order|gray|1.1.0|10';
  const first = '10.20.1.11:20880|mall-order|prod|1.0.0|100';
  const second = '10.20.1.12:20880|mall-order|prod|1.0.0|50';
  const third = '10.20.1.13:20880|mall-order|prod|1.0.0|100 (default)';
  await expectCells(page, gray, first, second, third, 'README|not an instance');
  await table(page).getByRole('button', { name: 'Weight' }).click();
  await expectCells(page, gray, second, first, third, 'README|not an instance');
  await create({ [`${service}/configurators/${rule}`]: '' });
  await chooseLive(page, 'Refresh');
  await page.getByRole('link', { name: '10.20.1.12:20880 weight=5' }).waitFor();
  const mark = { name: 'A rule may override this' };
  await row(page, '10.20.1.12:20880').getByRole('img', mark).waitFor();
  expect(await table(page).getByRole('img', mark).count()).toBe(1);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByRole('searchbox', { name: 'Filter children' }).fill('50');
  await expectCells(page, second);
  await page.getByRole('button', { name: 'Show names' }).click();
  await page.waitForURL(({ searchParams }) => searchParams.get('names') === 'true');
  await page.reload();
  await table(page).getByRole('button', { name: 'Name', exact: true }).waitFor();
  const small = await open(`${service}/providers`, { screen: phone });
  const weight = row(small, '10.20.1.13:20880').getByText('100 (default)');
  const box = (await weight.boundingBox())!;
  expect(box.x + box.width).toBeLessThanOrEqual(390);
  expect(await weight.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

test('instances have their addresses in table and tree, and follow their values', async () => {
  const folder = await createCompany('/b', '/services/gateway');
  const page = await open(folder);
  const ids = (await stage.dev.getChildren(folder)).value.children.toSorted();
  await expectCells(
    page,
    `10.20.9.1:8080|UP|a|${ids[0]}`,
    `10.20.9.2:8080|UP|b|${ids[1]}`,
    `10.20.9.3:8080|OUT_OF_SERVICE|b|${ids[2]}`,
  );
  await page.getByRole('tree').focus();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('treeitem').getByText('10.20.9.1:8080').waitFor();
  const value = (await stage.dev.getData(`${folder}/${ids[0]}`)).value.data!.toString();
  await set(`${folder}/${ids[0]}`, value.replace('10.20.9.1', '10.20.9.10'));
  await row(page, '10.20.9.10:8080').waitFor();
  await page.getByRole('treeitem').getByText('10.20.9.10:8080').waitFor();
  // These come after the rows that the table has read.
  const idOf = (at: number): string => `f${String(at).padStart(3, '0')}`;
  for (let at = 0; at < 120; at += 1) {
    const own = value.replaceAll(ids[0]!, idOf(at)).replace('10.20.9.1', `10.30.0.${at}`);
    await stage.dev.create(`${folder}/${idOf(at)}`, Buffer.from(own), openAcl, 'ephemeral');
  }
  await page.getByRole('searchbox', { name: 'Filter children' }).fill('10.30.0.119');
  await expectCells(page, '10.30.0.119:8080|UP|a|f119');
});

/**
 * Records the page's requests for znodes, except for the lists that it reads ahead beside `folder`. Those that begin after
 * the folder's list has arrived wait for `release`.
 */
async function allowOneRoundTrip(page: Page, folder: string) {
  const requests: string[] = [];
  let isAnswered = false;
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const reads = /\/api\/clusters\/dev\/(node|children|stats|values|events\/|lenses)/;
  const listOf = (url: string) => (url.includes('/children') ? new URL(url).searchParams.get('path') : null);
  page.on('response', (response) => (isAnswered ||= listOf(response.url()) === folder));
  await page.route(reads, async (route) => {
    if ((listOf(route.request().url()) ?? folder) !== folder) return route.continue();
    requests.push(reads.exec(route.request().url())![1]!);
    if (isAnswered) await released;
    await route.continue();
  });
  return { requests, release };
}

const watchesSet = (page: Page, path: string) =>
  page.waitForResponse((response) => {
    const request = response.request();
    return request.method() === 'PUT' && request.postData()!.includes(`"${path}"`);
  });

test('a click on a folder is one round trip, and a change before its watches is not lost', async () => {
  await create(springConfig('/trips', ['cart', 'shop']));
  const page = await open('/trips');
  const watched = watchesSet(page, '/trips/shop');
  await row(page, 'shop').waitFor();
  await watched;
  // Rows that wait for their watches would be polled.
  await chooseLive(page, 'Pause');
  const { requests, release } = await allowOneRoundTrip(page, '/trips/shop');
  const held = page.waitForRequest((request) => request.postData()?.includes(`/shop/${port}`) === true);
  await row(page, 'shop').getByRole('button', { name: 'shop' }).click();
  for (const [name, value] of Object.entries(settingsOf('shop'))) await shows(page, name, value);
  await held;
  await set(`/trips/shop/${port}`, '9090');
  release();
  await shows(page, port, '9090');
  // Only the changed value is read again.
  expect(requests.filter((name) => name !== 'events/').sort()).toEqual(['children', 'node', 'values']);
  expect(requests.length).toBeLessThanOrEqual(6);
  // A value that the table has shown needs no answer.
  await page.route('**/node?*', () => undefined);
  await row(page, level).getByRole('button', { name: level }).click();
  await page
    .getByRole('region', { name: `/trips/shop/${level}` })
    .getByRole('textbox')
    .getByText('INFO')
    .waitFor();
  expect(requests.filter((name) => name === 'children')).toHaveLength(1);
});
