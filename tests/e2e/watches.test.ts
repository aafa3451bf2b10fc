import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import { storageOwner } from '@/lib/queries/user-storage';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { storedLogText } from '../support/watch-samples';
import { Writer } from '../support/writer';
import { axeFaults } from './axe';
import { overflowOf, pageUrl, replaceValue, valueText } from './pages';
import { openPageAs, passwordOf, startWithLogin } from './people';

/** Watches: they run in the console, notify on every page, and belong to one user. */

const config = `masked: [{ paths: ['/vault/key'] }]
alerts: [{ name: ops, type: webhook, url: 'http://127.0.0.1:PORT/' }]
`;

let running: RunningConsole;
let browser: Browser;
let writer: Writer;
const receiver = createServer((_request, response) => response.end());
beforeAll(async () => {
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const port = String((receiver.address() as AddressInfo).port);
  [running, browser] = await Promise.all([
    startWithLogin({
      users: { ann: [], bob: [], eve: [], joe: [], kim: [], max: [], sam: [] },
      config: config.replace('PORT', port),
    }),
    sharedBrowser(),
  ]);
  writer = new Writer(running.serverPort);
});
afterAll(async () => {
  await Promise.all([closePages(), running?.stop()]);
  receiver.close();
});

const indicator = (page: Page, text: string) => page.getByRole('button', { name: `My watches: ${text}` });
const watchRows = (page: Page) => page.getByRole('list', { name: 'Watched paths' }).getByRole('listitem');
const changes = (page: Page) =>
  page.getByRole('list', { name: 'Changes of watched paths' }).getByRole('listitem');

async function savedWatches(page: Page): Promise<string[]> {
  const reply = await page.context().request.get(`${running.url}/api/clusters/local/saved-watches`);
  const { watches } = (await reply.json()) as SavedWatchesResponse;
  return watches.map(({ path, mode, state }) => `${path} ${mode} ${state}`).sort();
}

async function goTo(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation').first().getByRole('link', { name, exact: true }).click();
  await page.getByRole('heading', { level: 1, name }).waitFor();
}

test('a watch notifies on another page, and keeps old values while no tab is open', async () => {
  await writer.create('/pool', '{"host":"db","size":5}');
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(pageUrl(running.url, 'local', 'tree', '/pool'));
  await valueText(page, '/pool').waitFor();
  await page.getByRole('button', { name: 'Watch', exact: true }).click();
  await page.getByRole('menuitemradio', { name: 'Value', exact: true }).click();
  await indicator(page, 'no differences').waitFor();
  await expect.poll(() => savedWatches(page)).toEqual(['/pool value active']);
  await goTo(page, 'Backups');

  const toastText = page.getByRole('dialog', { name: '/pool' }).textContent();
  await writer.set('/pool', '{"host":"db","size":20}');
  expect(await toastText).toContain('size: 5 → 20');
  await indicator(page, '1 difference').waitFor();

  await page.reload();
  await indicator(page, '1 difference').click();
  await expect.poll(() => changes(page).allTextContents()).toEqual([expect.stringMatching(/5→20/)]);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await indicator(page, 'no differences').waitFor();
  expect(await axeFaults(page)).toEqual([]);

  await page.goto('about:blank');
  await writer.set('/pool', '{"host":"db","size":50}');
  await page.goto(pageUrl(running.url, 'local', 'watches'));
  await expect.poll(() => changes(page).allTextContents()).toEqual([expect.stringMatching(/20→50/)]);
  await indicator(page, '1 difference').waitFor();
  expect(await axeFaults(page)).toEqual([]);

  await changes(page).first().getByRole('button', { name: 'Updated: /pool' }).press('Enter');
  await page.waitForURL(/change=\d+/);
  await page.reload();
  await page.getByRole('dialog', { name: 'Updated' }).getByRole('button', { name: 'Close' }).first().click();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => overflowOf(page)).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('differences stay until they are marked as read', async () => {
  const paths = Array.from({ length: 30 }, (_, index) => `/long/${index}`);
  for (const path of ['/long', ...paths]) await writer.create(path, 'old');
  const { page, faults, close } = await openPageAs(browser, running, 'max');
  const address = `${running.url}/api/clusters/local/saved-watches`;
  const get = async (url: string) => (await page.context().request.get(url)).json();
  await expect
    .poll(
      async () => (await get(`${running.url}/api/clusters/local/changes?by=others&path=/long/29`)).changes,
    )
    .toHaveLength(1);
  await page.context().request.put(address, { data: { watches: [{ path: '/long' }] } });
  await expect.poll(() => savedWatches(page)).toEqual(['/long subtree active']);
  for (const path of paths) await writer.set(path, 'new');
  await page.goto(pageUrl(running.url, 'local', 'watches'));
  await expect.poll(() => changes(page).count()).toBe(30);
  expect(await axeFaults(page)).toEqual([]);
  await changes(page).last().scrollIntoViewIfNeeded();
  await goTo(page, 'Backups');
  await indicator(page, '30 differences').waitFor();
  await goTo(page, 'Watches');
  await expect.poll(() => changes(page).count()).toBe(30);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await indicator(page, 'no differences').waitFor();
  await page.getByText('Nothing is different').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('an edit in this tab is listed, but neither announced nor left unread', async () => {
  await writer.create('/own', 'first');
  const { page, faults, close } = await openPageAs(browser, running, 'joe');
  const address = `${running.url}/api/clusters/local/saved-watches`;
  // A new watch waits only three seconds for a recorder that lags, and then counts the creation as new.
  const history = `${running.url}/api/clusters/local/changes?by=others&path=/own`;
  await expect
    .poll(async () => (await (await page.context().request.get(history)).json()).changes)
    .toHaveLength(1);
  await page.context().request.put(address, { data: { watches: [{ path: '/own' }] } });
  await expect.poll(() => savedWatches(page)).toEqual(['/own subtree active']);
  await page.goto(pageUrl(running.url, 'local', 'tree', '/own'));
  await indicator(page, 'no differences').waitFor();
  const marked = page.waitForResponse(`${address}/seen`);
  await replaceValue(page, '/own', 'second');
  await page.getByRole('button', { name: 'Review and save' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  expect(await (await marked).json()).toMatchObject({ unread: 0 });
  expect(await page.getByRole('dialog', { name: '/own', exact: true }).count()).toBe(0);
  await goTo(page, 'Watches');
  await page.getByRole('button', { name: 'Every change' }).click();
  await page.getByRole('row').getByText('second').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('links add their watches, masked values stay hidden, and a watch goes to an alert target', async () => {
  for (const path of ['/members', '/vault', '/vault/key']) await writer.create(path, 'hunter1');
  const { page, faults, close } = await openPageAs(browser, running, 'bob');
  await page.goto(`${running.url}/c/local/watches?watch=node:/members,/vault`);
  await page.waitForURL(({ pathname, search }) => pathname.endsWith('/watches') && search === '');
  await expect.poll(() => savedWatches(page)).toEqual(['/members node active', '/vault subtree active']);

  await writer.create('/members/one');
  await changes(page).getByRole('button', { name: 'Created: /members/one' }).waitFor();
  await writer.set('/vault/key', 'hunter2');
  await changes(page)
    .filter({ hasText: '/vault/key' })
    .getByText(/masked/i)
    .waitFor();
  expect(await page.content()).not.toContain('hunter2');

  await page.goto(`${running.url}/c/local/watches?watch=%2Flater`);
  await page.getByRole('button', { name: 'Actions for /later' }).click();
  await page.getByRole('menuitem', { name: 'Send to alert target' }).click();
  await page.getByRole('menuitemradio', { name: 'ops' }).click();
  await watchRows(page).filter({ hasText: '/later' }).getByText('also to ops').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('watches and rows in browser storage carry over on any page, and belong to one user', async () => {
  await writer.create('/chosen', 'first');
  const { page, faults, close } = await openPageAs(browser, running, 'eve');
  await page.goto(pageUrl(running.url, 'local', 'backups'));
  const me = await (await page.context().request.get(`${running.url}/api/me`)).json();
  const owner = JSON.stringify(['local', me.person.way, 'eve']);
  const stored = {
    [`zoodeck.watched:${owner}`]: '[{"path":"/chosen","mode":"subtree"}]',
    [`zoodeck.watch-log:${owner}`]: storedLogText('/chosen'),
    [`zoodeck.watch-log-seen:${owner}`]: '3',
  };
  await page.evaluate((items) => void Object.assign(localStorage, items), stored);
  await page.reload();
  await expect.poll(() => savedWatches(page)).toEqual(['/chosen subtree active']);
  const key = `zoodeck.watched:${storageOwner('local', me.person)}`;
  await page.waitForFunction((name) => localStorage.getItem(name) === '[]', key);
  await goTo(page, 'Watches');
  await writer.set('/chosen', 'second');
  await expect
    .poll(() => page.getByRole('main').textContent())
    .toMatch(/first→second.*stored-old→stored-new/);
  expect(await axeFaults(page)).toEqual([]);

  // The next user of this browser has their own watches, and finds no stored values.
  await page.getByRole('button', { name: /eve/ }).first().click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.waitForURL(({ pathname }) => !pathname.startsWith('/c/'));
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('stored-new');
  await page
    .context()
    .request.post(`${running.url}/api/login`, { data: { name: 'sam', password: passwordOf('sam') } });
  await page.goto(pageUrl(running.url, 'local', 'watches'));
  await page.getByText('No watches yet').waitFor();
  expect(faults.filter((fault) => !fault.includes('401'))).toEqual([]);
  await close();
});

test('one of several tabs sends the desktop notification, and another takes over when it closes', async () => {
  await writer.create('/desk', 'first');
  const { page, faults, close } = await openPageAs(browser, running, 'kim');
  const context = page.context();
  const notices: string[] = [];
  await context.exposeFunction('noteNotice', (body: string) => notices.push(body.split('\n')[0]!));
  // Headless Chromium shows no notifications, and each of its pages has the focus.
  await context.addInitScript(`
    document.hasFocus = () => false;
    window.Notification = class {
      static permission = 'granted';
      static requestPermission = async () => 'granted';
      constructor(title, { body }) { noteNotice(body); }
    };`);
  const locks = (tab: Page) =>
    tab.evaluate(async () => {
      const { held, pending } = await navigator.locks.query();
      return [held?.length, pending?.length];
    });
  await page.goto(`${pageUrl(running.url, 'local', 'watches')}?watch=/desk`);
  await page.waitForURL(({ search }) => search === '');
  await expect.poll(() => savedWatches(page)).toEqual(['/desk subtree active']);
  await page.getByRole('button', { name: 'Notifications' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Desktop notifications' }).click();
  await goTo(page, 'Backups');
  const other = await context.newPage();
  await other.goto(pageUrl(running.url, 'local', 'backups'));
  await expect.poll(() => locks(page)).toEqual([1, 1]);

  await writer.set('/desk', 'second');
  for (const tab of [page, other]) await tab.getByRole('dialog', { name: '/desk' }).waitFor();
  await other.evaluate(() => dispatchEvent(new Event('focus')));
  await expect.poll(() => locks(page)).toEqual([1, 1]);
  await other.close();
  await expect.poll(() => locks(page)).toEqual([1, 0]);
  await writer.set('/desk', 'third');
  await expect.poll(() => notices).toEqual(['first → second', 'second → third']);
  expect(faults).toEqual([]);
  await close();
});
