import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { openAccounts } from '@/lib/access/accounts/database';
import { Users } from '@/lib/access/accounts/users';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { replaceValue, valueText } from './pages';
import { addUsers, openPageAs, passwordOf, startWithLogin } from './people';

/** What a browser keeps after a logout, and after its user was disabled or removed. */

let running: RunningConsole;
beforeAll(async () => {
  running = await startWithLogin({
    users: { admin: ['admins'], nadia: [] },
    roles: [
      "{ name: admins, who: ['group:admins'], can: [all] }",
      "{ name: editors, who: ['*'], can: [edit] }",
    ],
  });
  await new Writer(running.serverPort).create('/payroll', 'old-value');
});
afterEach(() => closePages());
afterAll(() => running?.stop());

const openAs = async (name: string): Promise<Page> =>
  (await openPageAs(await sharedBrowser(), running, name)).page;
const valueUrl = (): string => `${running.url}${pagePaths.tree('local', '/payroll')}&tab=value`;
const logIn = (page: Page, name: string) =>
  page.request.post(`${running.url}/api/login`, { data: { name, password: passwordOf(name) } });
const storageOf = (page: Page): Promise<string> =>
  page.evaluate(async () => JSON.stringify([localStorage, sessionStorage, await indexedDB.databases()]));
const revokedNote = (page: Page) => page.getByText('Your account was disabled or removed');

/** Changes the accounts from another process, as `zoodeck user` does. */
function changeUsers(change: (users: Users) => unknown): void {
  const db = openAccounts(running.dataDir);
  change(new Users(db));
  db.close();
}

async function openDraft(name: string): Promise<Page> {
  await addUsers(running, { [name]: [] });
  const page = await openAs(name);
  await page.goto(valueUrl());
  await replaceValue(page, '/payroll', 'typed-draft');
  await expect.poll(() => storageOf(page)).toContain('typed-draft');
  return page;
}

async function logOutItem(page: Page) {
  await page.getByRole('button', { name: /^Logged in as/ }).click();
  return page.getByRole('menuitem', { name: 'Log out' });
}

async function closeTab(page: Page): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  return next;
}

test('a removed user’s open tabs and storage are cleared', async () => {
  const page = await openDraft('rosa');
  const other = await page.context().newPage();
  await other.goto(`${running.url}${pagePaths.tokens()}`);
  await other.getByText('No tokens yet').waitFor();
  changeUsers((users) => users.remove('rosa'));
  for (const tab of [page, other]) {
    await revokedNote(tab).waitFor();
    expect(`${await tab.content()}${await storageOf(tab)}`).not.toMatch(/rosa|payroll|old-value|typed-draft/);
  }
});

test('a new password keeps the draft, and disabling the user behind the login dialog removes it', async () => {
  const page = await openDraft('dora');
  await addUsers(running, { dora: [] });
  await page.getByRole('button', { name: 'Not now' }).click();
  await valueText(page, '/payroll').getByText('typed-draft').waitFor();
  expect(await storageOf(page)).toContain('typed-draft');
  changeUsers((users) => users.setDisabled('dora', true));
  await revokedNote(page).waitFor();
  expect(await storageOf(page)).not.toMatch(/dora|payroll|typed-draft/);
});

test('the login page clears what the closed tab of a removed user has left', async () => {
  const page = await closeTab(await openDraft('carla'));
  changeUsers((users) => users.remove('carla'));
  await page.goto(`${running.url}/login`);
  await expect.poll(() => storageOf(page)).not.toMatch(/carla|payroll|typed-draft/);
});

test('a new account gets no draft of an earlier one with its name', async () => {
  const page = await closeTab(await openDraft('twin'));
  changeUsers((users) => users.remove('twin'));
  await addUsers(running, { twin: [] });
  await logIn(page, 'twin');
  await page.goto(valueUrl());
  await valueText(page, '/payroll').getByText('old-value').waitFor();
  expect(await (await logOutItem(page)).innerText()).toBe('Log out');
  expect(await storageOf(page)).not.toContain('typed-draft');
});

test('a tab that wakes after its user was replaced shows the new login, without the draft', async () => {
  const page = await openDraft('sleeper');
  await page.context().setOffline(true);
  changeUsers((users) => users.remove('sleeper'));
  await logIn(page, 'nadia');
  await page.context().setOffline(false);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await page.getByRole('button', { name: 'Logged in as nadia' }).waitFor();
  expect(await revokedNote(page).count()).toBe(0);
  expect(await storageOf(page)).not.toMatch(/sleeper|typed-draft/);
});

test('the next user sees no draft of an expired login, whose user gets it back', async () => {
  const page = await closeTab(await openDraft('erin'));
  await logIn(page, 'nadia');
  await page.goto(valueUrl());
  await valueText(page, '/payroll').getByText('old-value').waitFor();
  expect(await (await logOutItem(page)).innerText()).toBe('Log out');
  await logIn(page, 'erin');
  await page.reload();
  await valueText(page, '/payroll').getByText('typed-draft').waitFor();
  expect(await (await logOutItem(page)).innerText()).toContain('Discards 1 draft');
});

test.each([
  ['an unreachable console', null],
  ['a proxy’s error page', { status: 502, body: '<h1>Bad Gateway</h1>' }],
  ['a proxy’s page with status 200', { status: 200, body: '{}' }],
])('after %s, a logout says that it failed, and works on the next try', async (_, reply) => {
  const page = await openDraft('lena');
  const item = await logOutItem(page);
  await page.route('**/*', (route) => {
    if (reply === null) return route.abort();
    return /\/api\/(logout|me)$/.test(route.request().url()) ? route.fulfill(reply) : route.continue();
  });
  await item.click();
  const notice = page.getByRole('alert').filter({ hasText: 'Logout failed' });
  await notice.getByText('your login is still valid').waitFor();
  expect(await storageOf(page)).toContain('typed-draft');
  await page.unroute('**/*');
  await notice.getByRole('button', { name: 'Try again' }).click();
  await page.getByRole('heading', { name: 'You are logged out' }).waitFor();
  expect((await page.request.get(`${running.url}/api/clusters`)).status()).toBe(401);
});

test('after a logout, the storage has no name, path or terminal line', async () => {
  const page = await openDraft('olga');
  await page.goto(`${running.url}${pagePaths.commands('local')}`);
  await page.getByRole('main').getByRole('textbox').fill('ls /zookeeper');
  await page.keyboard.press('Enter');
  await expect.poll(() => storageOf(page)).toContain('ls /zookeeper');
  await (await logOutItem(page)).click();
  await page.getByRole('heading', { name: 'You are logged out' }).waitFor();
  expect(await storageOf(page)).not.toMatch(/olga|payroll|zookeeper|typed-draft/);
});

test('a double click creates one token, which is suspended while its owner is disabled', async () => {
  const page = await openAs('nadia');
  let requests = 0;
  page.on(
    'request',
    (request) =>
      void (requests += Number(request.method() === 'POST' && request.url().endsWith('/api/tokens'))),
  );
  await page.goto(`${running.url}${pagePaths.tokens()}`);
  await page.getByRole('button', { name: 'Create token' }).click();
  const form = page.getByRole('dialog');
  await form.getByLabel('Name').fill('script');
  await form.getByLabel('Paths').fill('/payroll/**');
  await form.getByRole('button', { name: 'Create token' }).evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await page.getByText('Permissions: read, edit', { exact: true }).waitFor();
  expect(requests).toBe(1);

  const admin = await openAs('admin');
  const switchUser = async (verb: string): Promise<string> => {
    await admin.goto(`${running.url}${pagePaths.users()}`);
    await admin.getByRole('button', { name: `${verb} nadia` }).click();
    await admin.getByRole('button', { name: `${verb} user` }).click();
    await admin.getByText(`${verb}d nadia`).waitFor();
    await admin.goto(`${running.url}${pagePaths.tokens()}`);
    return admin.getByRole('row').filter({ hasText: 'script' }).innerText();
  };
  expect(await switchUser('Disable')).toContain('Suspended');
  expect(await axeFaultsLightAndDark(admin)).toEqual([]);
  await revokedNote(page).waitFor();
  expect(await switchUser('Enable')).toContain('read, edit');
});
