import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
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

const [level, port, timeout, pool] = [
  'logging.level.root',
  'server.port',
  'spring.datasource.hikari.connection-timeout',
  'spring.datasource.hikari.maximum-pool-size',
] as const;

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
    (request) => request.url().endsWith('/values') && request.postData()!.includes(level),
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
