import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { Writer } from '../support/writer';
import { axeFaults } from './axe';
import { pageUrl, valueText } from './pages';
import { openPageAs, passwordOf, startWithLogin } from './people';

/** Watches: they notify on every page, survive a reload, and belong to one user. */

let running: RunningConsole;
let browser: Browser;
let writer: Writer;
beforeAll(async () => {
  [running, browser] = await Promise.all([
    startWithLogin({ users: { ann: [], sam: [] }, config: "masked: [{ paths: ['/vault/key'] }]\n" }),
    sharedBrowser(),
  ]);
  writer = new Writer(running.serverPort);
});
afterAll(() => Promise.all([closePages(), running?.stop()]));

const patiently = { timeout: 60_000 };
const indicator = (page: Page, text: string) => page.getByRole('button', { name: `My watches: ${text}` });
const watchRows = (page: Page) => page.getByRole('region', { name: 'Watched paths' }).locator('tbody tr');
const changes = (page: Page) =>
  page.getByRole('list', { name: 'Changes of watched paths' }).getByRole('listitem');

async function goTo(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation').first().getByRole('link', { name, exact: true }).click();
  await page.getByRole('heading', { level: 1, name }).waitFor();
}

async function addWatch(page: Page, path: string): Promise<void> {
  await page.getByLabel('Path to watch').fill(path);
  await page.getByRole('button', { name: 'Add watch' }).click();
}

test('a watched znode notifies on another page with a count and old → new, also after a reload', async () => {
  await writer.create('/pool', '{"host":"db","size":5}');
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(pageUrl(running.url, 'local', 'tree', '/pool'));
  await valueText(page, '/pool').waitFor();
  await page.getByRole('button', { name: 'Watch', exact: true }).click();
  await page.getByRole('menuitemradio', { name: 'Value', exact: true }).click();
  await page.getByRole('button', { name: 'Watching', exact: true }).waitFor();
  await goTo(page, 'Watches');
  await watchRows(page).getByText('"size":5').waitFor();
  await goTo(page, 'Backups');

  const toast = page.getByRole('dialog', { name: 'Updated /pool' });
  const toastText = toast.textContent();
  await writer.set('/pool', '{"host":"db","size":20}');
  expect(await toastText).toMatch(/size.*5→20/);
  await indicator(page, '1 new change').waitFor();

  await page.reload();
  await indicator(page, '1 new change').click();
  await expect
    .poll(() => changes(page).allTextContents(), patiently)
    .toEqual([expect.stringMatching(/5→20/)]);
  await indicator(page, 'no new changes').waitFor();
  expect(await axeFaults(page)).toEqual([]);

  // A change while no tab is open is found later, and has no old value.
  await page.goto('about:blank');
  await writer.set('/pool', 'away');
  await page.goto(pageUrl(running.url, 'local', 'watches'));
  const late = changes(page).filter({ hasText: 'Changed while not watching' });
  await late.getByText('away', { exact: true }).waitFor();
  expect(await late.locator('del').count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('the old URL of the live page opens its watches, and masked values stay hidden', async () => {
  for (const path of ['/members', '/vault', '/vault/key']) await writer.create(path, 'hunter1');
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}/c/local/live?watch=node:/members,/vault`);
  await watchRows(page).filter({ hasText: '/members' }).getByText('No children').waitFor();
  await watchRows(page).filter({ hasText: '/vault' }).getByText('hunter1').waitFor();
  expect(await watchRows(page).getByRole('combobox').allTextContents()).toEqual([
    'Value and children',
    'Subtree',
  ]);
  await page.waitForURL(({ pathname, search }) => pathname.endsWith('/watches') && search === '');

  await writer.create('/members/one');
  await changes(page).getByRole('link', { name: 'Created: /members/one' }).waitFor();
  await writer.set('/vault/key', 'hunter2');
  await changes(page).filter({ hasText: '/vault/key' }).getByText('Value is masked').waitFor();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('hunter2');
  expect(await axeFaults(page)).toEqual([]);

  await page.goto(`${running.url}/c/local/changes?watch=%2Flater`);
  await watchRows(page).filter({ hasText: '/later' }).getByText('Does not exist').waitFor();
  expect(await watchRows(page).count()).toBe(3);
  expect(faults).toEqual([]);
  await close();
});

test('a watch persists across pages and tabs, and belongs to one user', async () => {
  await writer.create('/chosen', 'first');
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(pageUrl(running.url, 'local', 'watches'));
  await addWatch(page, 'chosen');
  await page.getByText('Enter a valid path').waitFor();
  await addWatch(page, '/chosen');
  await goTo(page, 'Backups');
  await goTo(page, 'Watches');
  await watchRows(page).getByText('first').waitFor();

  // A second tab shows the same, and the first keeps watching after the second closes.
  const other = await page.context().newPage();
  await other.goto(pageUrl(running.url, 'local', 'watches'));
  await watchRows(other).getByText('first').waitFor();
  await writer.set('/chosen', 'second');
  for (const tab of [page, other]) await changes(tab).getByText('second').waitFor();
  await other.goto('about:blank');
  await writer.set('/chosen', 'third');
  await changes(page).getByText('third').waitFor();

  // The next user of this browser has their own watches, and finds no stored values.
  await page.getByRole('button', { name: /ann/ }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.waitForURL(({ pathname }) => !pathname.startsWith('/c/'));
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('third');
  await page
    .context()
    .request.post(`${running.url}/api/login`, { data: { name: 'sam', password: passwordOf('sam') } });
  await other.goto(pageUrl(running.url, 'local', 'watches'));
  await other.getByText('No watches yet').waitFor();
  expect(faults.filter((fault) => !fault.includes('401'))).toEqual([]);
  await close();
});
