import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl, liveIndicator } from './pages';
import { inTree as workInTree, readOnlyCluster, setScene, type Scene } from './scene';

// Tests the command palette by keyboard only: the current page's actions, and the global ones.
let scene: Scene;
beforeAll(async () => {
  scene = await setScene();
});
afterAll(async () => {
  await scene?.stop();
});

const inPage = (
  cluster: string,
  path: string,
  work: (page: Page) => Promise<void>,
  expected: readonly RegExp[] = [],
) => {
  const options = { permissions: ['clipboard-read', 'clipboard-write'] };
  return workInTree(
    scene,
    cluster,
    path,
    (page) => offersActions(page).then(() => work(page)),
    options,
    expected,
  );
};

/** The tree, its menu and the pane load separately. An action that arrives after its name was typed is not highlighted. */
async function offersActions(page: Page): Promise<void> {
  await page.keyboard.press('Control+k');
  for (const name of [/^Create child/, /^Edit value/])
    await palette(page).getByRole('option', { name }).waitFor();
  await page.keyboard.press('Escape');
  await palette(page).waitFor({ state: 'detached' });
}

const palette = (page: Page) => page.getByRole('dialog', { name: 'Command palette' });
const chosen = (page: Page) => palette(page).getByRole('option', { selected: true });

/** Opens the palette, types the text, and waits until the wanted entry is selected. */
async function find(page: Page, text: string, entry: string | RegExp): Promise<void> {
  await page.keyboard.press('Control+k');
  await palette(page).getByRole('combobox').and(page.locator(':focus')).waitFor();
  await page.keyboard.type(text);
  await chosen(page).filter({ hasText: entry }).waitFor();
}

async function command(page: Page, text: string, entry: string | RegExp = text): Promise<void> {
  await find(page, text, entry);
  await page.keyboard.press('Enter');
  await palette(page).waitFor({ state: 'detached' });
}

test('letters typed right after the palette first opens are not lost', async () => {
  await workInTree(scene, 'zoodeck', '/', async (page) => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('/zookeeper');
    const input = palette(page).getByRole('combobox');
    await input.and(page.locator(':focus')).waitFor();
    await expect.poll(() => input.inputValue()).toBe('/zookeeper');
  });
});

// This browser behaviour does not depend on the server, so one server is enough.
describe('against Apache’s server', () => {
  const kind = 'apache';

  const writer = () => scene.writers[kind];

  test('creates a child, edits its value and deletes it by keyboard only', async () => {
    await writer().create('/palette');
    await inPage(
      kind,
      '/palette',
      async (page) => {
        await command(page, 'Create child');
        await page.getByRole('dialog').getByLabel('Name').and(page.locator(':focus')).waitFor();
        await page.keyboard.type('made');
        await page.keyboard.press('Enter');
        await page.getByText('Created /palette/made').waitFor();
        await page.getByRole('region', { name: '/palette/made' }).waitFor();

        await page.getByText('This value is empty').waitFor();
        await command(page, 'Edit value');
        await page
          .getByRole('textbox', { name: 'Value of /palette/made' })
          .and(page.locator(':focus'))
          .waitFor();
        await page.keyboard.type('by keyboard');
        await page.keyboard.press('Control+s');
        await page
          .getByRole('dialog')
          .getByRole('button', { name: 'Save', exact: true })
          .and(page.locator(':focus'))
          .waitFor();
        await page.keyboard.press('Enter');
        await page.getByText('Saved as version 1').waitFor();
        expect(await writer().data('/palette/made')).toEqual({ text: 'by keyboard', version: 1 });

        await command(page, 'Delete');
        await page.getByRole('button', { name: 'Delete 1 znode' }).waitFor();
        await page.keyboard.press('Enter');
        await until('deleted', async () => ((await writer().exists('/palette/made')) ? undefined : true));
      },
      [/404/],
    );
  });

  test('"Edit value" switches from another tab of the znode to the Value tab', async () => {
    await writer().create('/palette-tab', 'text');
    await inPage(kind, '/palette-tab', async (page) => {
      await page.getByRole('tab', { name: 'Value' }).focus();
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('Enter');
      await page.getByText('czxid').first().waitFor();
      await command(page, 'edit', 'Edit value');
      await page
        .getByRole('textbox', { name: 'Value of /palette-tab' })
        .and(page.locator(':focus'))
        .waitFor();
    });
  });

  test('copies a znode’s path, duplicates the znode and opens its related pages', async () => {
    await writer().create('/palette-goes', 'x');
    await inPage(kind, '/palette-goes', async (page) => {
      await command(page, 'Copy path');
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('/palette-goes');
      await command(page, 'Duplicate', /Duplicate/);
      await page.getByRole('dialog').getByLabel('To path').and(page.locator(':focus')).waitFor();
      await page.keyboard.press('Enter');
      await until('copied', () =>
        writer()
          .exists('/palette-goes-copy')
          .then((is) => is || undefined),
      );
      await page.getByRole('region', { name: '/palette-goes-copy' }).waitFor();
      for (const [label, address] of [
        ['Show changes', /\/changes\?path=%2Fpalette-goes-copy/],
        ['Search below', /\/tree\?.*in=(%2F|\/)palette-goes-copy/],
        ['Show watchers', /\/sessions\?view=watches&watched=%2Fpalette-goes-copy/],
        ['Show locks', /\/locks\?path=%2Fpalette-goes-copy/],
        ['Changes', /\/changes/],
        ['Console', /\/console/],
      ] as const) {
        await command(page, label);
        await page.waitForURL(address);
        await command(page, '/palette-goes-copy');
        // The previous page may also have a region with this name.
        await page.waitForURL(/\/tree\?path=(%2F|\/)palette-goes-copy/);
        await page.locator('[role=tree]:focus').waitFor();
        await page.getByRole('region', { name: '/palette-goes-copy' }).waitFor();
      }
    });
  });
});

test('toggles sync, the dark theme, refreshing and Chinese, and opens the shortcut list', async () => {
  await scene.writers.zoodeck.create('/palette-everywhere', 'x');
  await inPage('zoodeck', '/palette-everywhere', async (page) => {
    await command(page, 'Sync first');
    await liveIndicator(page).click();
    expect(await page.getByRole('switch', { name: 'Sync first' }).getAttribute('aria-checked')).toBe('true');
    await page.keyboard.press('Escape');
    await command(page, 'Theme: Dark');
    expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');
    await command(page, 'Pause refreshing');
    await find(page, 'refreshing', 'Resume refreshing');
    await page.keyboard.press('Escape');
    await palette(page).waitFor({ state: 'detached' });
    await command(page, 'Keyboard shortcuts');
    const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
    await sheet.waitFor();
    await page.keyboard.press('Escape');
    await sheet.waitFor({ state: 'detached' });
    await command(page, 'Chinese', /Chinese/);
    await page.getByRole('button', { name: '搜索节点、服务或命令' }).first().waitFor();
  });
});

test('finds pages and actions by their Chinese names, and paths too', async () => {
  await scene.writers.zoodeck.create('/palette-zh', 'x');
  await workInTree(
    scene,
    'zoodeck',
    '/palette-zh',
    async (page) => {
      const dialog = page.getByRole('dialog', { name: '搜索节点、服务或命令' });
      const choose = async (text: string, entry: string) => {
        await page.keyboard.press('Control+k');
        await dialog.getByRole('combobox').and(page.locator(':focus')).waitFor();
        await page.keyboard.type(text);
        await dialog.getByRole('option', { selected: true }).filter({ hasText: entry }).waitFor();
        await page.keyboard.press('Enter');
        await dialog.waitFor({ state: 'detached' });
      };
      await page.keyboard.press('Control+k');
      await dialog.waitFor();
      // Terms that operators know in English stay untranslated, but no entry is entirely in English.
      const latin = (await dialog.getByRole('option').allInnerTexts()).filter(
        (text) => !/[\u4e00-\u9fff]/.test(text) && !text.startsWith('/'),
      );
      expect(latin).toEqual([]);
      await page.keyboard.press('Escape');
      await dialog.waitFor({ state: 'detached' });
      await choose('新建子', '新建子节点');
      await page.getByRole('dialog').getByRole('textbox').and(page.locator(':focus')).waitFor();
      await page.keyboard.press('Escape');
      await choose('会话', '会话');
      await page.getByRole('heading', { level: 1, name: '客户端' }).waitFor();
      await choose('/palette-z', '/palette-z');
      await page.waitForURL(/path=%2Fpalette-z$/);
    },
    { locale: 'zh-CN' },
    [/404/],
  );
});

test('opens a path that ends in a space exactly as typed', async () => {
  await scene.writers.zoodeck.create('/palette-blank ', 'kept');
  await inPage(
    'zoodeck',
    '/',
    async (page) => {
      await find(page, '/palette-blank ', '/palette-blank');
      await page.keyboard.press('Enter');
      await page.getByRole('textbox', { name: 'Value of /palette-blank ' }).waitFor();
      await page.waitForURL(/path=%2Fpalette-blank(\+|%20)$/);
      await page.getByText('kept').waitFor();
      // If trailing spaces were pasted by accident, the page points them out.
      await page.goto(pageUrl(scene.console.url, 'zoodeck', 'tree', '/zookeeper  '));
      await page.getByRole('button', { name: 'Go to /zookeeper (without trailing spaces)' }).click();
      await page.getByRole('region', { name: '/zookeeper', exact: true }).waitFor();
    },
    [/404/],
  );
});

test('the list scrolls with the arrow keys, and wraps around at both ends', async () => {
  await inPage('zoodeck', '/', async (page) => {
    await offersActions(page);
    await find(page, '', 'Edit value');
    await palette(page).getByRole('option', { name: 'Create child' }).waitFor();
    const list = palette(page).getByRole('listbox');
    const box = await list.boundingBox();
    const count = await palette(page).getByRole('option').count();
    expect(count).toBeGreaterThan(20);
    const seen = async () => {
      const row = await chosen(page).boundingBox();
      return row!.y >= box!.y - 1 && row!.y + row!.height <= box!.y + box!.height + 1;
    };
    for (let index = 1; index < count; index += 1) {
      await page.keyboard.press('ArrowDown');
      expect({ index, seen: await seen() }).toEqual({ index, seen: true });
    }
    expect(await list.evaluate((element) => element.scrollTop)).toBeGreaterThan(0);
    await page.keyboard.press('ArrowDown');
    expect(await list.evaluate((element) => element.scrollTop)).toBe(0);
    await page.keyboard.press('ArrowUp');
    expect(await seen()).toBe(true);
  });
});

test('a disabled action shows why, and Enter does not run it', async () => {
  await inPage(readOnlyCluster, '/', async (page) => {
    await find(page, 'Create child', 'This cluster is read-only in the console');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Control+a');
    await page.keyboard.type('Copy path');
    await chosen(page).filter({ hasText: 'Copy path' }).waitFor();
    await page.keyboard.press('Enter');
    await palette(page).waitFor({ state: 'detached' });
    expect(await page.getByRole('dialog').count()).toBe(0);
  });
});

test.each([1280, 390])('the palette is accessible and fits at %i pixels', async (width) => {
  const { page, faults, close } = await scene.open({ viewport: { width, height: 800 } });
  await page.goto(pageUrl(scene.console.url, 'zoodeck', 'tree', '/'));
  await page.getByRole('region', { name: '/' }).waitFor();
  await find(page, '', 'Edit value');
  await palette(page).getByRole('option', { name: 'Create child' }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const overflow = await palette(page).evaluate((element) => element.scrollWidth - element.clientWidth);
  expect(overflow).toBeLessThanOrEqual(0);
  expect(faults).toEqual([]);
  await close();
});
