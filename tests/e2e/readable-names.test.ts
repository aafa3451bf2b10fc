import type { Locator, Page, Request } from 'playwright-core';
import { expect, test } from 'vitest';
import { checksumOf } from '@/lib/base/name-checksum';
import { readablePath } from '@/lib/base/readable-names';
import { openAcl } from '@/lib/protocol/data';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { providerPath, serviceOf } from './everyday-data';
import { everydayStage, laptop, phone } from './everyday-stage';
import { navigate } from './navigation';
import { chooseForValue, overflowOf, pageNames, pageUrl, replaceValue, valueText } from './pages';

// Names on all pages, the path bar, and the tabs of a znode.
const { stage, create, open, valueOf } = everydayStage();

const button = (page: Page | Locator, name: string) => page.getByRole('button', { name, exact: true });
const pathBar = (page: Page) => page.getByRole('navigation', { name: 'Path' });
const clipboardOf = (page: Page) => page.evaluate(() => navigator.clipboard.readText());
const allowClipboard = (page: Page) => page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
const scrolls = (locator: Locator) =>
  locator.evaluate((root) =>
    [root, ...root.querySelectorAll('*')].some(
      (one) => /auto|scroll/.test(getComputedStyle(one).overflowY) && one.scrollHeight > one.clientHeight,
    ),
  );

/** Returns the lines of the page and of its title that show an encoded URL. */
const encodedLines = (page: Page) =>
  page.evaluate(() =>
    `${document.title}\n${document.body.innerText}`
      .split('\n')
      .filter((line) => /%3A|%2F|%26|%3D/.test(line)),
  );

async function expectReadable(page: Page, where: Locator, path: string): Promise<void> {
  await where
    .getByText(readablePath(nodeName(path)))
    .first()
    .waitFor({ state: 'attached' });
  expect(await encodedLines(page)).toEqual([]);
}

test('a provider has the same short name on every page', async () => {
  const path = providerPath('Stock', '10.20.4.1');
  const restarted = providerPath('Stock', '10.20.4.1', 1_766_900_003_001);
  const providers = parentPath(path);
  await create({ [path]: '10.20.4.1' });
  const page = await open(path);
  const go = (address: string) => navigate(page, `${stage.running.url}${address}`);
  const main = page.getByRole('main');
  await expectReadable(page, page.getByRole('tree'), path);
  await expectReadable(page, pathBar(page), path);
  await page.keyboard.press('Control+b');
  await replaceValue(page, readablePath(path), 'drained');
  await page.keyboard.press('Control+s');
  await expectReadable(page, page.getByRole('dialog'), path);
  await button(page.getByRole('dialog'), 'Save').click();
  await page.getByText('Saved as version 1').waitFor();
  expect(await encodedLines(page)).toEqual([]);
  await page.keyboard.press('Control+k');
  await expectReadable(page, page.getByRole('listbox'), path);
  await page.keyboard.press('Escape');

  await pathBar(page).getByRole('button', { name: 'providers' }).click();
  await button(page, 'Show names').click();
  await expectReadable(page, page.getByRole('tabpanel'), path);
  await button(page, 'Watch').click();
  await page.getByRole('menuitemradio', { name: 'Children', exact: true }).click();
  await go(pagePaths.watches('dev'));
  // The watch reports changes once it has read the children.
  await main.getByText(/^(Children|\d+ child(ren)?)$/).waitFor();
  await stage.dev.delete(path, -1);
  await create({ [restarted]: '10.20.4.1' });
  // A row shows only the address of a provider.
  const folded = main.getByRole('button', { name: /^1 application restarted or moved/ });
  await folded.click();
  await main.getByText(/10\.20\.4\.1:20880.*registered again/).waitFor();
  expect(await encodedLines(page)).toEqual([]);
  const search = main.getByPlaceholder('Search paths, values, hosts');
  await search.fill('10.99.');
  await main.getByText('No difference matches').waitFor();
  await search.fill(readablePath(nodeName(restarted)) + checksumOf(nodeName(restarted)));
  await folded.waitFor();

  await go(pagePaths.changes('dev'));
  await main
    .getByRole('row')
    .filter({ hasText: /10\.20\.4\.1:20880.*left/ })
    .waitFor();
  expect(await encodedLines(page)).toEqual([]);
  await go(pagePaths.usage('dev', providers));
  await expectReadable(page, main, restarted);
  await go(pagePaths.compare('dev', { left: `tree:dev:${providers}`, right: 'tree:staging:/' }));
  await expectReadable(page, main, restarted);
  // A page that is added later is checked too. The terminal shows stored names.
  for (const name of pageNames.filter((one) => one !== 'console')) {
    await go(pageUrl('', 'dev', name, path));
    await page.locator('.skeleton').first().waitFor({ state: 'hidden' });
    expect(await encodedLines(page), name).toEqual([]);
  }
});

test('a provider shows its parameters without a click, and its stored name can be copied', async () => {
  const path = providerPath('Order', '10.20.3.11');
  const page = await open(path, { user: 'rita' });
  await allowClipboard(page);
  const rows = page.getByRole('region', { name: 'Parameters in the name' }).getByRole('row');
  expect(await rows.first().innerText()).toMatch(/^Address\s+dubbo:\/\/10\.20\.3\.11:20880\s*$/);
  const started = rows.filter({ hasText: 'timestamp' }).locator('time');
  expect(await started.getAttribute('datetime')).toBe('2025-12-28T05:33:23.000Z');
  await button(page, 'Copy interface').click();
  expect(await clipboardOf(page)).toBe(serviceOf('Order'));
  await valueText(page, readablePath(path)).getByText('10.20.3.11').waitFor();
  expect(await scrolls(pathBar(page))).toBe(false);
  await button(pathBar(page), 'Copy path').click();
  expect(await clipboardOf(page)).toBe(path);
  await pathBar(page).locator('[aria-current] > span').selectText();
  await page.keyboard.press('Control+c');
  expect(await clipboardOf(page)).toBe(nodeName(path));
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
});

test('the path is edited as text from the empty space of its bar, and an invalid one can be corrected', async () => {
  const page = await open('config//payment', { expected: [/status of 400/] });
  const field = page.getByRole('textbox', { name: 'Edit path as text' });
  await button(page, 'Correct path').click();
  await field.fill('/config/payment');
  await page.keyboard.press('Enter');
  await button(page, 'Edit path as text').click();
  expect(await field.inputValue()).toBe('/config/payment');
  await page.getByRole('tab', { name: 'Stat' }).click();
  await pathBar(page).getByText('payment').waitFor();
});

test('the value toolbar copies the stored text, and view choices last across znodes and reloads', async () => {
  const orders = '/kafka/config/topics/orders';
  const payments = '/kafka/config/topics/payments';
  const page = await open(orders);
  await allowClipboard(page);
  await button(page, 'Copy').click();
  expect(await clipboardOf(page)).toBe(await valueOf(orders));
  await chooseForValue(page, 'Indented view');
  await chooseForValue(page, 'Wrap lines');
  await page.getByRole('treeitem', { name: 'payments' }).click();
  await valueText(page, payments).waitFor();
  await page.waitForURL(({ searchParams }) => searchParams.get('path') === payments);
  await page.reload();
  await valueText(page, payments).getByText('604800000').waitFor();
  expect(await valueText(page, payments).locator('[data-line]').count()).toBe(1);
  await button(page, 'More value actions').click();
  await page.getByRole('menuitemcheckbox', { name: 'Wrap lines', checked: false }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await button(page, 'Format').click();
  await page.getByText('Unsaved changes').first().waitFor();
});

test('a view that an earlier release stored for one path still applies', async () => {
  const path = '/kafka/config/topics/orders';
  const page = await open(path);
  const stored = JSON.stringify([[path, { fields: true }]]);
  await page.evaluate((text) => localStorage.setItem('zoodeck.values:dev', text), stored);
  await page.reload();
  await page.getByRole('textbox', { name: 'version', exact: true }).waitFor();
  await button(page, 'Text').click();
  await valueText(page, path).waitFor();
});

test('text from an input method is kept while the editor loads', async () => {
  await create({ '/greeting': 'hello' });
  const page = await open();
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  let onLoaded = (): void => undefined;
  const loaded = new Promise<void>((resolve) => (onLoaded = resolve));
  await page.route(/_next\/static\/chunks\/.*\.js/, async (route) => {
    const response = await route.fetch();
    const isEditor = (await response.text()).includes('cm-content');
    if (isEditor) await held;
    await route.fulfill({ response });
    if (isEditor) onLoaded();
  });
  await page.getByRole('treeitem', { name: 'greeting' }).click();
  await button(page, 'Edit').click();
  const browser = await page.context().newCDPSession(page);
  const compose = (text: string) =>
    browser.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await compose('zaoshang');
  await page.keyboard.insertText('早上');
  await page.keyboard.type('1');
  // This word is still being composed when the editor arrives.
  await compose('hao');
  release();
  await loaded;
  await page.keyboard.insertText('好');
  expect(await page.locator('.cm-content:focus').innerText()).toBe('早上1好hello');
});

test('Stat fits on a laptop, and Create child begins with the name and the value', async () => {
  const page = await open('/config/payment/server.port');
  await page.getByRole('tab', { name: 'Stat' }).click();
  const stat = page.getByRole('region', { name: 'Znode Stat' });
  await button(stat, 'pzxid').waitFor();
  expect(await scrolls(stat)).toBe(false);
  await button(page, 'Create child').click();
  const dialog = page.getByRole('dialog');
  await dialog.locator('input:focus').fill('note');
  await page.keyboard.press('Tab');
  await page.keyboard.type('in use');
  expect(await dialog.innerText()).not.toContain('TTL');
  await dialog.getByRole('combobox', { name: 'Mode' }).click();
  await page.getByRole('option', { name: /^Persistent with TTL.*zoo\.cfg/, disabled: true }).waitFor();
  await page.getByRole('option', { name: 'Persistent', exact: true }).click();
  await button(dialog, 'Create').click();
  await page.getByText('Created /config/payment/server.port/note').waitFor();
  expect(await valueOf('/config/payment/server.port/note')).toBe('in use');
});

test('on a phone, a provider fits and the menu changes how its value is shown', async () => {
  const page = await open(providerPath('User', '10.20.3.12'), { screen: phone });
  await page.getByRole('cell', { name: 'dubbo://10.20.3.12:20880' }).waitFor();
  await chooseForValue(page, 'Show as', 'Base64');
  await page.getByText(btoa('10.20.3.12')).waitFor();
  expect(await overflowOf(page)).toBe(0);
  expect(await axeFaults(page)).toEqual([]);
});

test.each([laptop, phone])('the tabs never move at $viewport.width pixels', async (screen) => {
  const ephemeral = `/ephemeral-${screen.viewport!.width}`;
  const deep = `/live${'/a-long-name-of-an-ancestor'.repeat(9)}/leaf`;
  await create({ [deep]: 'x' });
  await stage.dev.create(ephemeral, null, openAcl, 'ephemeral');
  const page = await open('/', { screen });
  const top = async () => (await page.getByRole('tablist').boundingBox())!.y;
  const expected = await top();
  for (const path of [providerPath('Order', '10.20.3.11'), deep, ephemeral]) {
    await navigate(page, `${stage.running.url}${pagePaths.tree('dev', path)}`);
    await page
      .getByRole('region', { name: readablePath(path) })
      .getByText(/^Changed/)
      .waitFor();
    expect(await top(), path).toBe(expected);
    expect(await overflowOf(page)).toBe(0);
  }
});

test('a save in the Children table names its author only on the changed znodes', async () => {
  await create({ '/authors/a': 'one', '/authors/b': 'two' });
  const page = await open('/authors');
  for (const text of ['one', 'two']) {
    await page.getByRole('tabpanel').getByText(text, { exact: true }).click();
    await page.keyboard.type('new');
  }
  await button(page, 'Review and save').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Save( 2 values)?$/ })
    .click();
  await page.getByRole('tabpanel').getByText('2 unsaved values').waitFor({ state: 'detached' });
  await expect.poll(() => valueOf('/authors/a')).toBe('new');
  await navigate(page, `${stage.running.url}${pagePaths.tree('dev', '/authors/a')}`);
  await page.getByText('Changed by ann').waitFor();
  // `Response.finished` would wait forever for a request that the page cancels.
  const histories: Request[] = [];
  const ended = new Set<Request>();
  page.on('request', (one) => /changes\?.*path=%2Fauthors(&|$)/.test(one.url()) && histories.push(one));
  page.on('requestfinished', (one) => ended.add(one)).on('requestfailed', (one) => ended.add(one));
  await button(pathBar(page), 'authors').click();
  const lastAnswer = () => (histories.every((one) => ended.has(one)) ? histories.at(-1)?.response() : null);
  await expect.poll(async () => (await lastAnswer())?.status()).toBe(200);
  await page.getByRole('tab', { name: 'Stat' }).click();
  expect(await page.getByText('Changed by').count()).toBe(0);
});

test('an edit survives the switch between Fields, Hex and Text', async () => {
  await create({ '/views': '{"a":"old"}' });
  const page = await open('/views');
  await button(page, 'Fields').click();
  await page.getByRole('textbox', { name: 'a', exact: true }).fill('new');
  await button(page, 'Hex').click();
  await page.getByText('of 11 bytes').waitFor();
  await button(page, 'Text').click();
  await page.locator('.cm-content').getByText('"new"').waitFor();
});
