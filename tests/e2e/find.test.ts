import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { databaseHost, providerPath, serviceOf, springConfig, type Znodes } from './everyday-data';
import { everydayStage, phone } from './everyday-stage';
import { chooseAction, treeRow } from './znode-menu';

const { stage, create, valueOf, open } = everydayStage();

const findField = (page: Page) => page.getByRole('searchbox', { name: 'Find a name or /path' });
const searchField = (page: Page) => page.getByRole('searchbox', { name: 'Text to find' });
const status = (page: Page, text: string | RegExp) =>
  page.getByRole('status').filter({ hasText: text }).waitFor();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const results = (page: Page) => page.getByRole('list', { name: 'Results' });
const shows = (page: Page, path: string) => page.waitForURL((url) => url.searchParams.get('path') === path);
const valuesOf = async (znodes: Znodes) =>
  Object.fromEntries(await Promise.all(Object.keys(znodes).map(async (path) => [path, await valueOf(path)])));
const applications = (count: number) => Array.from({ length: count }, (_, index) => `app-${index}`);

test('one field finds a service in a closed folder, and opens a path', async () => {
  const page = await open('/');
  await treeRow(page, 'dubbo').waitFor();
  await findField(page).click();
  await page.keyboard.type('OrderRefund');
  await page.keyboard.press('Enter');
  await shows(page, `/dubbo/${serviceOf('OrderRefund')}`);
  await status(page, '1 match, and 3 more inside');
  await page.locator('[role=tree]:focus').waitFor();
  expect(await page.getByRole('treeitem').count()).toBe(3);
  await page.keyboard.press('ArrowRight');
  await treeRow(page, 'configurators').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await treeRow(page, 'kafka').waitFor();
  await page.locator('[role=tree]:focus [aria-current=true]').getByText('Refund').first().waitFor();

  await findField(page).fill('10.20.3.12:20880/com.example.shop.api.Stock');
  await page.keyboard.press('ArrowDown');
  await shows(page, providerPath('Stock', '10.20.3.12'));
  await findField(page).fill('/kafka/brokers/topics/pa');
  await treeRow(page, 'payments').waitFor();
  await findField(page).fill('/config/payment/server.port');
  await page.keyboard.press('Enter');
  await page
    .getByRole('textbox', { name: /^Value of/ })
    .getByText('8080')
    .waitFor();
  expect(await findField(page).inputValue()).toBe('');

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(() => navigator.clipboard.writeText('/kafka/config/topics/orders\n'));
  await findField(page).press('ControlOrMeta+v');
  await shows(page, '/kafka/config/topics/orders');

  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('UserService');
  await page.getByRole('option', { name: 'Find in the tree' }).click();
  await status(page, '1 match, and 3 more inside');
  await findField(page).fill('useSSL');
  await status(page, 'No name matches');
  await button(page, 'Search values').click();
  await results(page).getByText('/config/payment/spring.flyway.url').waitFor();
});

test('several words find a name in a closed folder, and each is marked', async () => {
  const page = await open('/');
  await findField(page).fill('refund\u3000order');
  await status(page, /^1 match$/);
  expect(await page.locator('[role=tree] mark').allInnerTexts()).toEqual(['Order', 'Refund']);
  await page.keyboard.press('Enter');
  await shows(page, `/dubbo/${serviceOf('OrderRefund')}`);
});

test('a host name is replaced in 40 values by one plan, which is undone', async () => {
  const znodes = springConfig('/fleet', applications(20));
  const left = '/fleet/legacy';
  await create({ ...znodes, [left]: `# old\n\nhost=${databaseHost}`, '/fleet/app-0/gzip': '' });
  await stage.dev.setData('/fleet/app-0/gzip', gzipSync(databaseHost), -1);
  const page = await open('/');
  await treeRow(page, 'fleet').waitFor();
  await page.keyboard.press('g');
  await page.keyboard.press('f');
  await searchField(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.type(databaseHost);
  await page.getByLabel('Below path').fill('/fleet');
  await status(page, /^42 found in 203 znodes$/);
  await results(page)
    .getByRole('button', { name: `3 host=${databaseHost}` })
    .click();
  await page
    .getByRole('textbox', { name: /^Value of/ })
    .locator('mark', { hasText: databaseHost })
    .waitFor();

  await page.getByLabel('Replace with', { exact: true }).fill('db-2.shop.example');
  await page.getByText('1 value is not plain text, and is not replaced.').waitFor();
  await page.getByRole('checkbox', { name: `Replace in ${left}` }).uncheck();
  await expect.poll(() => results(page).locator('del + ins').count()).toBe(40);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await button(page, 'Replace in 40 values…').click();
  await page.getByRole('dialog').getByText('its value, or the result, is not plain text').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Replace in 40 values' }).click();
  await status(page, /^2 found in 203 znodes$/);
  const replaced = Object.entries(znodes).map(([path, text]) => [path, text.replace('db-1.', 'db-2.')]);
  expect(await valuesOf(znodes)).toEqual(Object.fromEntries(replaced));
  expect(await valueOf(left)).toContain(databaseHost);

  await button(page, 'Undo').click();
  await status(page, /^42 found in 203 znodes$/);
  expect(await valuesOf(znodes)).toEqual(znodes);
});

test('a link searches with patterns, never in masked values, and a slow pattern fails', async () => {
  await create({ '/secrets/db': 'hunter2', '/slow/value': `${'a'.repeat(60)}!` });
  const page = await open(undefined, { user: 'rita' });
  await page.goto(`${stage.running.url}${pagePaths.search('dev', '/secrets', 'hunter2')}`);
  await status(page, /^0 found in 2 znodes$/);
  await page.getByText('2 masked values are not searched or replaced.').click();
  await button(page, '/secrets/db').waitFor();
  expect(await page.getByLabel('Replace with', { exact: true }).count()).toBe(0);
  await button(page, 'Regular expression').click();
  await searchField(page).fill('(hunter');
  await page.getByText('This is not a valid pattern: Unterminated group.').waitFor();
  await searchField(page).fill('^h');
  await status(page, /^0 found in 2 znodes$/);
  await page.getByLabel('Below path').fill('/slow');
  await searchField(page).fill('(a+)+$');
  await page.getByText('The pattern is too slow').waitFor();

  await page.goto(`${stage.running.url}${pagePaths.search('dev', '/config', '*.url')}&syntax=glob`);
  await status(page, /^4 found in 21 znodes$/);
  const run = await page.waitForURL(/run=/).then(() => page.url());
  await page.reload();
  const download = page.waitForEvent('download');
  await button(page, 'Save as CSV').click();
  expect([(await download).suggestedFilename(), page.url()]).toEqual(['zoodeck-search.csv', run]);
});

test('results are dated, and Refresh searches again', async () => {
  await create({ '/dated/needle-1': '' });
  const page = await open();
  await page.goto(`${stage.running.url}${pagePaths.search('dev', '/dated', 'needle')}`);
  await status(page, /^1 found/);
  await page.getByRole('button', { name: /^As of \d/ }).waitFor();
  await create({ '/dated/needle-2': '' });
  await button(page, 'Refresh').click();
  await status(page, /^2 found/);
});

test('an option stays chosen when the router writes an earlier address late', async () => {
  const page = await open();
  await page.goto(`${stage.running.url}${pagePaths.search('dev', '/config')}`);
  await page.waitForURL(/in=/);
  const earlier = page.url();
  await button(page, 'Regular expression').click();
  await page.waitForURL(/syntax=regex/);
  await page.evaluate((url) => history.replaceState({ ...history.state }, '', url), earlier);
  expect(page.url()).toContain('syntax=regex');
  await searchField(page).fill('\\.url$');
  await status(page, /^4 found/);
});

test('a large tree is searched only on request', async () => {
  await create({ '/staging/queue': '' }, stage.other);
  const add = (index: number) =>
    stage.other.create(`/staging/queue/job-${index}`, null, openAcl, 'persistent');
  for (const first of [0, 3_400, 6_800])
    await Promise.all(Array.from({ length: 3_400 }, (_, index) => add(first + index)));
  const page = await open('/', { cluster: 'staging' });
  await treeRow(page, 'queue').waitFor();
  await findField(page).fill('job-10000');
  await status(page, 'No matches in open folders');
  await button(page, 'Search all').click();
  await status(page, /^1 match$/);
  await treeRow(page, 'job-10000').waitFor();
});

test('a match deep in a long value is scrolled into view', async () => {
  const lines = Array.from({ length: 3_000 }, (_, line) => (line === 2_500 ? 'key=needle' : `key${line}=x`));
  await stage.dev.create('/long', Buffer.from(lines.join('\n')), openAcl, 'persistent');
  const page = await open();
  await page.goto(`${stage.running.url}${pagePaths.search('dev', '/long', 'needle')}`);
  await results(page).getByRole('button', { name: '2501 key=needle' }).waitFor();
  await page.keyboard.press('ArrowDown');
  await page.locator('.cm-line', { hasText: 'key=needle' }).waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.locator('[role=tree]:focus').waitFor();
});

test('on a phone, a service is found, and a replacement by menu waits for approval', async () => {
  const znodes = springConfig('/live', applications(2));
  await create(znodes);
  const page = await open(undefined, { screen: phone });
  await findField(page).fill('PaymentService');
  await status(page, '1 match, and 3 more inside');
  await page.getByRole('treeitem').last().tap();
  await shows(page, `/dubbo/${serviceOf('Payment')}`);

  await page.goto(`${stage.running.url}${pagePaths.tree('dev', '/live')}`);
  await chooseAction(page, 'Tools', 'Search below');
  await button(page, 'Regular expression').tap();
  await searchField(page).fill('db-(\\d)');
  await status(page, /^4 found/);
  await page.waitForURL(/run=/);
  // The address is updated by a timer, so it still lacks the replacement when the result is opened.
  await page.clock.pauseAt(Date.now() + 20_000);
  await page.getByLabel('Replace with', { exact: true }).fill('mysql-$1');
  await results(page).locator('ins', { hasText: 'mysql-1' }).first().tap();
  await page.clock.resume();
  await page
    .getByRole('textbox', { name: /^Value of/ })
    .locator('mark', { hasText: 'db-1' })
    .waitFor();
  await page.waitForURL(({ searchParams }) => searchParams.has('path'));
  await page.goBack();
  await button(page, 'Replace in 4 values…').tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Request approval' }).tap();
  await page.getByText('Waiting for approval').first().waitFor();
  expect(await valuesOf(znodes)).toEqual(znodes);
});

test('below a closed root, an opened path gets its rows, and the field searches it', async () => {
  const closed = [{ ...openAcl[0]!, perms: permissions.ADMIN }];
  await create({ '/staging/corp/app/deep/needle': '' }, stage.other);
  for (const path of ['/staging/corp', '/staging']) await stage.other.setACL(path, closed, -1);
  onTestFinished(async () => {
    for (const path of ['/staging/corp', '/staging']) await stage.other.setACL(path, openAcl, -1);
    for (const path of ['/app/deep/needle', '/app/deep', '/app', ''])
      await stage.other.delete(`/staging/corp${path}`, -1);
  });
  const page = await open('/corp/app', { cluster: 'staging', expected: [/status of 40[34]/] });
  await treeRow(page, 'corp').waitFor();
  await page.getByRole('treeitem', { selected: true }).getByText('app').waitFor();
  await findField(page).fill('/missing');
  await page.keyboard.press('Enter');
  await shows(page, '/missing');
  await findField(page).fill('needle');
  await status(page, '1 match. Only /corp/app was searched');
  await page.keyboard.press('Enter');
  await shows(page, '/corp/app/deep/needle');
  await page.keyboard.press('Escape');
  await status(page, '5 ');
  expect(await treeRow(page, 'missing').count()).toBe(0);
  expect(await axeFaults(page)).toEqual([]);
});
