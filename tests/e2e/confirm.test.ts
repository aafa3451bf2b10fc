import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { axeFaults } from './axe';
import { providerPath, springConfig } from './everyday-data';
import { everydayStage, phone } from './everyday-stage';

const { stage, create, exists, valueOf, open } = everydayStage();

const dialogOf = (page: Page) => page.locator('[role=dialog]:has(footer)');
const toastOf = (page: Page, text: string | RegExp) =>
  page.locator('[data-toasts] > *').filter({ hasText: text });
const focused = (page: Page) => page.locator(':focus');
const earlyDelete = (page: Page) => dialogOf(page).getByRole('button', { name: 'Delete', exact: true });

async function choose(page: Page, item: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

/** Holds back plans until the returned function is called. */
async function holdPlans(page: Page): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/jobs', async (route) => {
    if (route.request().method() === 'POST') await released;
    await route.continue();
  });
  return release;
}

test('Enter before the plan deletes a leaf, and the toast undoes it from another page', async () => {
  await create({ '/early/leaf': 'one' });
  const page = await open('/early/leaf');
  const release = await holdPlans(page);
  await choose(page, /^Delete/);
  await earlyDelete(page).and(focused(page)).waitFor();
  expect(await earlyDelete(page).getAttribute('class')).toContain('bg-danger');
  await page.keyboard.press('Enter');
  release();
  const toast = toastOf(page, 'Deleted /early/leaf');
  await toast.waitFor();
  expect(await exists('/early/leaf')).toBe(false);
  await page.getByRole('link', { name: 'Overview' }).click();
  await toast.getByRole('button', { name: 'Undo' }).click();
  await toastOf(page, 'Undone').waitFor();
  expect(await valueOf('/early/leaf')).toBe('one');
});

test('Enter before the plan does not delete a subtree until its size is shown', async () => {
  await create(springConfig('/early', ['billing']));
  const page = await open('/early/billing');
  const release = await holdPlans(page);
  await choose(page, /^Delete/);
  await earlyDelete(page).press('Enter');
  release();
  await page.getByText('Nothing has changed yet. Review the plan first.').waitFor();
  await page.getByRole('button', { name: 'Delete 10 znodes' }).and(focused(page)).waitFor();
  expect(await exists('/early/billing')).toBe(true);
  expect(await axeFaults(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await toastOf(page, 'Deleted 10 znodes').waitFor();
});

test('an ephemeral provider needs no typing, and its toast has no Undo', async () => {
  const path = providerPath('Order', '10.20.3.99');
  await stage.dev.create(path, null, openAcl, 'ephemeral');
  const page = await open(path);
  await choose(page, /^Delete/);
  await page.getByRole('button', { name: 'Delete 1 znode' }).and(focused(page)).waitFor();
  expect(await dialogOf(page).getByRole('heading').first().innerText()).toMatch(/^[^%]*10\.20\.3\.99[^%]*$/);
  await page.keyboard.press('Enter');
  const toast = toastOf(page, /Deleted .*10\.20\.3\.99/);
  await toast.waitFor();
  expect(await toast.getByRole('button', { name: 'Undo' }).count()).toBe(0);
});

test('on production a leaf needs its name, and Undo shows its plan first', async () => {
  await create({ '/prod/flag': 'on' }, stage.other);
  const page = await open('/flag', { cluster: 'prod' });
  await choose(page, /^Delete/);
  await page.getByLabel('Type flag to confirm').fill('flag');
  await page.keyboard.press('Enter');
  await toastOf(page, 'Deleted /flag').getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('button', { name: 'Undo 1 change on prod' }).and(focused(page)).waitFor();
  expect(await exists('/prod/flag', stage.other)).toBe(false);
  await page.keyboard.press('Enter');
  await toastOf(page, 'Undid 1 change').waitFor();
  expect(await valueOf('/prod/flag', stage.other)).toBe('on');
});

test('Undo shows a conflict instead of running', async () => {
  await create({ '/conflict/leaf': 'mine' });
  const page = await open('/conflict/leaf');
  await choose(page, /^Delete/);
  await page.getByRole('button', { name: 'Delete 1 znode' }).and(focused(page)).waitFor();
  await page.keyboard.press('Enter');
  await toastOf(page, 'Deleted /conflict/leaf').waitFor();
  await create({ '/conflict/leaf': 'theirs' });
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await dialogOf(page).getByText('another znode exists there now').waitFor();
  expect(await valueOf('/conflict/leaf')).toBe('theirs');
});

test('on a phone, a copy to another cluster keeps its path, and creates its parents in the same undo', async () => {
  await create({ '/config/payment-copy': '' });
  const page = await open('/config/payment', { screen: phone });
  await choose(page, /^Duplicate/);
  expect(await page.getByLabel('To path').inputValue()).toBe('/config/payment-copy-2');
  await page.getByRole('combobox', { name: 'To cluster' }).click();
  await page.getByRole('option', { name: /staging/ }).click();
  await page.getByRole('list', { name: 'The missing parent is created too:' }).getByText('/config').waitFor();
  expect(await page.getByLabel('To path').inputValue()).toBe('/config/payment');
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Copy 10 znodes' }).click();
  await page.waitForURL(/\/c\/staging\/tree\?path=%2Fconfig%2Fpayment$/);
  expect(await valueOf('/staging/config/payment/server.port', stage.other)).toBe('8080');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await toastOf(page, 'Undone').waitFor();
  expect(await exists('/staging/config', stage.other)).toBe(false);
});

test('Enter runs the destination that was just typed, unless it needs new parents', async () => {
  await create({ '/typed/a': 'value' });
  const page = await open('/typed/a');
  await choose(page, /^Duplicate/);
  await page.getByRole('button', { name: 'Copy 1 znode' }).waitFor();
  await page.getByLabel('To path').fill('/typo/b');
  await page.keyboard.press('Enter');
  await page.getByText('Nothing has changed yet.').waitFor();
  await page.getByLabel('To path').fill('/typed/b');
  await page.keyboard.press('Enter');
  await toastOf(page, 'Copied /typed/a → /typed/b').waitFor();
  await page.getByRole('region', { name: '/typed/b' }).waitFor();
  expect([await exists('/typo'), await exists('/typed/a-copy')]).toEqual([false, false]);
});

async function rename(page: Page, name: string): Promise<void> {
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await page.getByRole('tree').press('F2');
  await page.keyboard.type(name);
  await page.keyboard.press('Enter');
}

test('a rename stops for ephemerals and for other clients’ watches, and reads the same on every page', async () => {
  await create({ '/named/held': '', '/named/watched': '' });
  await stage.dev.create('/named/held/lock', null, openAcl, 'ephemeral');
  await stage.dev.getData('/named/watched', true);
  const held = await open('/named/held');
  await rename(held, 'free');
  await held.getByText('Nothing has changed yet. Ephemerals cannot move').waitFor();
  const page = await open('/named/watched');
  await rename(page, 'seen');
  await page.getByText('Nothing has changed yet, because other clients watch these znodes.').waitFor();
  await page.getByText('1 watch would fire on 1 znode, in 1 session.').waitFor();
  expect([await exists('/named/free'), await exists('/named/seen')]).toEqual([false, false]);
  await page.keyboard.press('Enter');
  await toastOf(page, 'Renamed watched → seen').waitFor();
  for (const list of [pagePaths.changes('dev'), pagePaths.jobs('dev'), pagePaths.audit('dev')]) {
    await page.goto(stage.running.url + list);
    const rows = page.locator('[data-change]', { hasText: 'Renamed' });
    const row = await rows.filter({ hasText: '/named/watched → seen' }).innerText();
    expect(row).toContain('ann');
    expect(row).not.toMatch(/2 (changes|znodes)/);
  }
});

test('Enter right after Ctrl+S saves the value, and adds no line to it', async () => {
  await create({ '/early/port': '1' });
  const page = await open('/early/port');
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.locator('.cm-content:focus').press('Control+a');
  for (const key of ['2', 'Control+s', 'Enter']) await page.keyboard.press(key);
  await toastOf(page, 'Saved as version 1').waitFor();
  expect(await valueOf('/early/port')).toBe('2');
});
