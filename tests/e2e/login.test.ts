import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { addressAnswers, statusAndLocation } from '../support/addresses';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { addUsers, openPageAs, passwordOf, startWithLogin } from './people';

let running: RunningConsole;
let below: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  [running, below, browser] = await Promise.all([
    startWithLogin({
      users: { ann: ['sre'], bob: [] },
      roles: [
        "{ name: operators, who: ['group:sre'], can: [all] }",
        "{ name: readers, who: ['*'], can: [read] }",
      ],
    }),
    startWithLogin({ users: { ann: [] }, config: 'basePath: /zk\n' }),
    sharedBrowser(),
  ]);
});
afterAll(() => Promise.all([closePages(), running?.stop(), below?.stop()]));

const words = {
  'en-GB': {
    submit: 'Log in',
    wrong: 'The name or the password is wrong',
    menu: 'Logged in as ann',
    rights: 'My permissions',
    no: 'No, no role allows this',
    isOut: 'You are logged out',
  },
  'zh-CN': {
    submit: '登录',
    wrong: '用户名或密码错误',
    menu: '已登录：ann',
    rights: '我的权限',
    no: '无权限：没有角色允许此操作',
    isOut: '已退出登录',
  },
} as const;
const locales = ['en-GB', 'zh-CN'] as const;

test('redirects stay below the base path, also before a login', async () => {
  const others = [
    ['/zk/c/local/tree', '307 /zk/login?next=%2Fc%2Flocal%2Ftree'],
    ['/zk/', '307 /zk/login'],
    ['//zk/login', '308 /zk/login'],
    ['/zk/logged-out/', '308 /zk/logged-out'],
    ['/.well-known/oauth-authorization-server/zk', '404'],
  ] as const;
  for (const [path, answer] of [...addressAnswers('/zk'), ...others]) {
    expect(await statusAndLocation(below.port, path), path).toBe(answer);
    await statusAndLocation(below.port, path, { rsc: '1' });
  }
});

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Waits until the form accepts input. */
const readyForm = (page: Page, submit: string) =>
  page.getByRole('button', { name: submit, exact: true, disabled: false }).waitFor();

describe.each(locales)('in %s, by keyboard,', (locale) => {
  const say = words[locale];

  test('a page requires a login and returns to its URL, and Back does not undo a logout', async () => {
    const { page, faults, close } = await openPage(browser, { locale }, [/status of 401/]);
    const tree = `${running.url}${pagePaths.tree('local', '/zookeeper')}`;
    await page.goto(tree);
    expect(new URL(page.url()).pathname).toBe('/login');
    await readyForm(page, say.submit);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.keyboard.type('ann');
    await press(page, 'Tab');
    await page.keyboard.type('wrong password');
    await press(page, 'Enter');
    await page.getByRole('alert').getByText(say.wrong).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    // The wrong password is selected, so typing replaces it.
    await page.keyboard.type(passwordOf('ann'));
    await press(page, 'Enter');
    await page.waitForURL(tree);
    await page.getByRole('button', { name: say.menu }).focus();
    await press(page, 'Enter');
    await page.getByRole('menuitem', { name: say.rights }).waitFor();
    await press(page, 'End', 'Enter');
    await page.getByRole('heading', { name: say.isOut }).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.goBack();
    await readyForm(page, say.submit);
    expect(faults).toEqual([]);
    await close();
  });

  test('a user sees their own roles, and that none of them allows an action', async () => {
    const { page, faults, close } = await openPageAs(browser, running, 'bob', { locale });
    await page.goto(`${running.url}${pagePaths.rights({ cluster: 'local', right: 'edit', path: '/app' })}`);
    await page.getByRole('status').getByText(say.no).waitFor();
    expect(await page.getByText('readers').count()).toBe(1);
    expect(await page.getByText('operators').count()).toBe(0);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    expect(faults).toEqual([]);
    await close();
  });
});

test('an operator checks another user’s permissions', async () => {
  const { page, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.rights()}`);
  await page.getByLabel('User').fill('bob');
  await page.getByLabel('Groups').fill('sre');
  await page.getByLabel('Path').fill('/app/**');
  await readyForm(page, 'Check');
  await press(page, 'Enter');
  await page.getByRole('heading', { name: 'Permissions of bob' }).waitFor();
  await page.getByText('Yes, this is allowed').waitFor();
  await page.getByText('through group:sre').waitFor();
  await close();
});

test('after a login expires, the user logs in again and continues on the same page', async () => {
  const { page, close } = await openPageAs(browser, running, 'ann', {}, [/status of 401/]);
  await page.goto(`${running.url}${pagePaths.tree('local', '/')}`);
  await page.getByRole('treeitem').filter({ hasText: 'zookeeper' }).waitFor();
  await page.getByRole('button', { name: 'Create child' }).click();
  const create = page.getByRole('dialog', { name: 'Create a child of /' });
  await create.getByLabel('Name').fill('typed-before');
  // This ends all of ann's logins, like a password change.
  await addUsers(running, { ann: ['sre'] });
  const again = page.getByRole('dialog', { name: 'Your login has expired' });
  await again.waitFor();
  expect(await again.getByLabel('Name').inputValue()).toBe('ann');
  await again.getByLabel('Password').click();
  await page.keyboard.type(passwordOf('ann'));
  await again.getByRole('button', { name: 'Log in', exact: true }).click();
  await again.waitFor({ state: 'detached' });
  expect(await create.getByLabel('Name').inputValue()).toBe('typed-before');
  await create.getByRole('button', { name: 'Create', exact: true }).click();
  await page.getByRole('treeitem').filter({ hasText: 'typed-before' }).waitFor();
  await close();
});

test('a dialog that opens later does not hide the login dialog', async () => {
  const { page, close } = await openPageAs(browser, running, 'ann', {}, [/status of 401/]);
  await page.goto(`${running.url}${pagePaths.tree('local', '/')}`);
  const button = page.locator('button:enabled', { hasText: 'Create child' }).first();
  await button.waitFor();
  await addUsers(running, { ann: ['sre'] });
  const again = page.getByRole('dialog', { name: 'Your login has expired' });
  await again.waitFor();
  // Simulates a dialog whose code was still loading when the login expired.
  await button.evaluate((element: HTMLElement) => element.click());
  await page.locator('[data-review] form').waitFor();
  await again.getByLabel('Password').click();
  await page.keyboard.type(passwordOf('ann'));
  await press(page, 'Enter');
  await again.waitFor({ state: 'detached' });
  await page.getByRole('dialog', { name: 'Create a child of /' }).getByLabel('Name').fill('next');
  await close();
});

test('login and logout stay below the sub-path', async () => {
  const { page, faults, close } = await openPage(browser, { viewport: { width: 390, height: 800 } });
  await page.goto(`${below.url}/zk/c/local/overview`);
  expect(new URL(page.url()).pathname).toBe('/zk/login');
  await readyForm(page, 'Log in');
  await page.keyboard.type('ann');
  await press(page, 'Tab');
  await page.keyboard.type(passwordOf('ann'));
  await press(page, 'Enter');
  await page.waitForURL(`${below.url}/zk/c/local/overview`);
  expect(await page.context().cookies()).toContainEqual(
    expect.objectContaining({ path: '/zk', httpOnly: true, sameSite: 'Lax' }),
  );
  await page.getByRole('button', { name: 'Logged in as ann' }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.waitForURL(`${below.url}/zk/logged-out`);
  // The page keeps polling until it is replaced, so a request can arrive after the logout.
  expect(faults.filter((fault) => !/status of 401.*\/zk\/api\//.test(fault))).toEqual([]);
  await close();
});

test('an administrator adds a user, who changes the password, and then removes the user', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.addCluster()}`);
  await page.getByText('manage: true', { exact: true }).waitFor();
  const tabs = page.getByRole('navigation', { name: 'Settings' });
  await tabs.getByRole('link', { name: 'Roles' }).click();
  await page.getByRole('row').filter({ hasText: 'group:sre' }).getByText('Change settings').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await tabs.getByRole('link', { name: 'Users' }).click();
  await page.getByRole('button', { name: 'Add user' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add user' });
  await dialog.getByLabel('Name').fill('cleo');
  await dialog.getByLabel('Password', { exact: true }).fill(passwordOf('cleo'));
  await dialog.getByRole('button', { name: 'Add user' }).click();
  const row = page.getByRole('row').filter({ hasText: 'cleo' });
  await row.getByText('readers').waitFor();

  const cleo = await openPageAs(browser, running, 'cleo', {}, [/status of 403/]);
  await cleo.page.goto(`${running.url}${pagePaths.users()}`);
  await cleo.page.getByText('You don’t have permission to do this').waitFor();
  await cleo.page.getByRole('button', { name: 'Logged in as cleo' }).click();
  await cleo.page.getByRole('menuitem', { name: 'Change password' }).click();
  await cleo.page.getByLabel('Current password').fill(passwordOf('cleo'));
  for (const label of ['New password', 'Confirm new password'])
    await cleo.page.getByLabel(label, { exact: true }).fill('another password');
  await cleo.page.keyboard.press('Enter');
  await cleo.page.getByText('Your password was changed.').waitFor();
  expect(await axeFaults(cleo.page)).toEqual([]);
  expect(cleo.faults).toEqual([]);

  await page.reload();
  await row.waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Remove cleo' }).click();
  await page.getByRole('button', { name: 'Remove user' }).click();
  const statusFor = async () => (await cleo.page.request.get(`${running.url}/api/clusters`)).status();
  await expect.poll(statusFor, { timeout: 60_000 }).toBe(401);
  expect(faults).toEqual([]);
  await Promise.all([cleo.close(), close()]);
});
