import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { everydayStage, phone } from './everyday-stage';
import { holdRequests } from './held-requests';
import { treeRow } from './znode-menu';

// Where the focus is after the command palette has opened a znode.
const { stage, create, open } = everydayStage();

async function openByPalette(page: Page, path: string): Promise<void> {
  await page.getByRole('button', { name: 'Command palette' }).first().click();
  await page.getByRole('dialog').getByRole('combobox').fill(path);
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** Returns the start of the focused row's text, if the row is in view. */
const focusedRow = (page: Page): Promise<string | null> =>
  page.evaluate(() => {
    const tree = document.querySelector('[role=tree]:focus');
    const row = document.getElementById(tree?.getAttribute('aria-activedescendant') ?? '');
    if (row === null) return null;
    const { top, bottom } = row.getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight ? row.querySelector('bdi')!.textContent : null;
  });

const shows = (page: Page, path: string) => page.waitForURL((url) => url.searchParams.get('path') === path);
const holdList = (page: Page, path: string) =>
  holdRequests(page, (url) => url.pathname.endsWith('/children') && url.searchParams.get('path') === path);

describe('after the palette opens a znode', () => {
  beforeAll(async () => {
    await create({ '/few/a': '', '/few/b': '', '/many': '' });
    const paths = Array.from({ length: 5_000 }, (_, index) => `/many/n${1_000 + index}`);
    await Promise.all(paths.map((path) => stage.dev.create(path, null, openAcl, 'persistent')));
  });

  test('the arrow keys move from its row, also from another page and in a long list that loads late', async () => {
    const page = await open();
    await page.goto(stage.running.url + pagePaths.overview('dev'));
    const release = await holdList(page, '/many');
    await openByPalette(page, '/many/n4000');
    await treeRow(page, 'many').waitFor();
    await page.keyboard.press('ArrowUp');
    release();
    await expect.poll(() => focusedRow(page)).toBe('n4000');
    await page.keyboard.press('ArrowDown');
    await shows(page, '/many/n4001');
  });

  test('its row has the focus if it was shown already, but filtered or collapsed', async () => {
    const page = await open('/few/a');
    await page.getByRole('searchbox', { name: 'Find a name' }).fill('kafka');
    await page.waitForURL(/q=kafka/);
    await openByPalette(page, '/few/a');
    await expect.poll(() => focusedRow(page)).toBe('a');
    await page.getByRole('button', { name: 'Collapse all' }).click();
    await openByPalette(page, '/few/a');
    await expect.poll(() => focusedRow(page)).toBe('a');
  });

  test('the nearest row has the focus if the znode does not exist', async () => {
    const page = await open('/');
    await openByPalette(page, '/many/n5500/providers');
    await expect.poll(() => focusedRow(page)).toBe('n5500');
    await openByPalette(page, '/few/missing/providers');
    await expect.poll(() => focusedRow(page)).toBe('few');
    await page.keyboard.press('ArrowDown');
    await shows(page, '/few/a');
  });

  test('a field that the user has focused in the meantime keeps the focus', async () => {
    const page = await open('/');
    const release = await holdList(page, '/few');
    await openByPalette(page, '/few/b');
    await page.getByRole('searchbox', { name: 'Find a name' }).focus();
    release();
    await treeRow(page, 'b').waitFor();
    expect(await page.locator(':focus').getAttribute('type')).toBe('search');
  });

  test('the page has the focus on a phone, where the tree is hidden', async () => {
    const page = await open(undefined, { screen: phone });
    await openByPalette(page, '/few/b');
    await page.getByRole('region', { name: '/few/b' }).waitFor();
    await page.locator('main:focus').waitFor();
  });
});
