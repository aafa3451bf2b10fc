import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { maskStage } from './mask-stage';
import { replaceValue, valueText } from './pages';
import { passwordOf } from './people';

const { running, create, treeUrl, openAs, openTab, logIn } = maskStage();
beforeAll(() => create(['/secrets/payroll', 'hunter2'], ['/orders', 'ten']));

async function openRevealed(): Promise<Page> {
  const page = await openAs('ann', treeUrl('/secrets/payroll'));
  await page.getByRole('button', { name: 'Reveal value' }).click();
  await page.getByText('hunter2').waitFor();
  return page;
}

async function logOut(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Logged in as/ }).click();
  await page.getByRole('menuitem', { name: 'Log out' }).click();
  await page.getByRole('heading', { name: 'You are logged out' }).waitFor();
}

async function expireAndDismiss(page: Page): Promise<void> {
  await page.context().clearCookies();
  await page.getByRole('button', { name: 'Not now' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

test('a logout empties another tab without asking about its draft', async () => {
  const first = await openRevealed();
  await replaceValue(first, '/secrets/payroll', 'hunter3');
  const questions: string[] = [];
  first.on('dialog', (dialog) => void (questions.push(dialog.type()), dialog.dismiss()));
  await logOut(await openTab(first, treeUrl('/orders')));
  await first.getByRole('heading', { name: 'You are logged out' }).waitFor();
  expect(questions).toEqual([]);
  expect(await first.content()).not.toMatch(/hunter|payroll/);
});

test('a tab is empty even while the next page does not load', async () => {
  const first = await openRevealed();
  // The browser stays on its page after this status.
  await first.route('**/logged-out', (route) => route.fulfill({ status: 204 }));
  await logOut(await openTab(first, treeUrl('/orders')));
  await expect.poll(() => first.locator('body').innerText()).toBe('');
  expect(await first.evaluate(() => document.title)).toBe('Zoodeck');
});

test('a page waits empty in the back-forward cache, and is loaded again on return', async () => {
  const page = await openRevealed();
  // Chromium has no such cache under automation, so the test sends its events.
  const send = (type: string): Promise<string> =>
    page.evaluate((name) => {
      window.dispatchEvent(new PageTransitionEvent(name, { persisted: true }));
      return document.body.innerText;
    }, type);
  expect(await send('pagehide')).toBe('');
  await send('pageshow');
  await page.getByRole('button', { name: 'Reveal value' }).waitFor();
});

test('after Not now, the page keeps its draft, and the top bar offers the login', async () => {
  const page = await openRevealed();
  await replaceValue(page, '/secrets/payroll', 'hunter3');
  await expireAndDismiss(page);
  await page.getByRole('button', { name: 'Login expired' }).click();
  await expect.poll(() => page.title(), { timeout: 60_000 }).toContain('Login expired');
  expect(await page.content()).not.toContain('>Console unreachable');
  await page.getByRole('button', { name: 'Log in', exact: true }).click();
  await page.getByLabel('Password').fill(passwordOf('ann'));
  await page.keyboard.press('Enter');
  await page.locator('[data-live=live]').waitFor();
  await valueText(page, '/secrets/payroll').getByText('hunter3').waitFor();
});

test('after Not now, another user’s login in another tab reloads the page', async () => {
  const first = await openRevealed();
  await expireAndDismiss(first);
  await logIn(first, 'eve');
  await openTab(first, treeUrl('/orders'));
  await first.getByRole('button', { name: 'Logged in as eve' }).waitFor();
  expect(await first.content()).not.toContain('hunter2');
});

test('stored paths go to the first user, whose bookmarks outlast a logout and are hidden from the next user', async () => {
  const page = await openAs('ann', `${running().url}/api/health`);
  const stored = { recent: ['/was-recent'], bookmarks: [{ path: '/was-marked', name: '' }] };
  await page.evaluate((text) => localStorage.setItem('zoodeck.places:main', text), JSON.stringify(stored));
  const paletteOf = async (path: string): Promise<string> => {
    await page.goto(treeUrl(path, 'stat'));
    await page.getByRole('tab', { name: 'Stat' }).waitFor();
    await page.keyboard.press('Control+k');
    await page.getByRole('option').first().waitFor();
    const text = await page.getByRole('dialog').innerText();
    await page.keyboard.press('Escape');
    return text;
  };
  expect(await paletteOf('/secrets/payroll')).toContain('was-recent');
  await logOut(page);
  await logIn(page, 'eve');
  expect(await paletteOf('/orders')).not.toMatch(/payroll|was-/);
  await logOut(page);
  await logIn(page, 'ann');
  await page.goto(`${running().url}${pagePaths.tree('main')}`);
  await page.getByRole('main').getByRole('button', { name: 'was-marked' }).first().waitFor();
  expect(await page.getByRole('main').innerText()).not.toMatch(/payroll|was-recent/);
});
