import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startMember } from '../support/member';
import { Writer } from '../support/writer';
import { axeFaultsLightAndDark } from './axe';
import { overflowOf, pageUrl, screens } from './pages';
import { setStage, type Stage } from './scene';

// The Fields view, the review of a change, and the editor's panels.
let stage: Stage;
let writer: Writer;
beforeAll(async () => {
  const member = await startMember('apache');
  writer = new Writer(member.port);
  stage = await setStage([member], { config: `clusters:\n  - id: apache\n    connect: ${member.address}\n` });
});
afterAll(() => stage?.stop());

async function withValue(
  path: string,
  text: string,
  work: (page: Page) => Promise<void>,
  options: BrowserContextOptions = {},
) {
  await writer.create(path, text);
  const { page, faults, close } = await stage.open(options);
  await page.goto(pageUrl(stage.console.url, 'apache', 'tree', path));
  await work(page);
  expect(faults).toEqual([]);
  await close();
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const input = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const showFields = (page: Page, name = 'Fields') => button(page, name).click();

async function changedFields(page: Page): Promise<string[]> {
  await page.getByRole('dialog').getByRole('button', { name: 'Details' }).click();
  await page.locator('.cm-changedLine').first().waitFor();
  return page.getByRole('list', { name: 'Changed fields' }).getByRole('listitem').allTextContents();
}

async function saved(page: Page, path: string): Promise<string> {
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Saved as version 1').waitFor();
  return (await writer.data(path)).text;
}

async function editText(page: Page, name = 'Edit'): Promise<void> {
  await button(page, name).click();
  await page.locator('.cm-content:focus').waitFor();
}

/** Waits until the first change is on screen, and returns all changes. */
async function shownChanges(page: Page): Promise<string[]> {
  const selector = '.cm-merge-b .cm-changedText';
  await page.waitForFunction((changed) => {
    const change = document.querySelector(changed);
    const box = change?.getClientRects()[0];
    return box !== undefined && change!.contains(document.elementFromPoint(box.x + 2, box.y + 5));
  }, selector);
  return page.locator(selector).allTextContents();
}

test('changing two fields in 500 KB of compact JSON leaves all other bytes unchanged', async () => {
  const routes = Array.from(
    { length: 8_000 },
    (_, id) => `{"id":${id},"from":"\\/orders\\/\\u4E2D","weight":1.50,"to":"a${id}"}`,
  );
  const text = `{"routes":[${routes.join(',')}]}`;
  await withValue('/routes', text, async (page) => {
    await page.getByRole('button', { name: /^Load \d+/ }).click();
    await showFields(page);
    for (const id of [4000, 7900]) {
      await page.getByRole('searchbox', { name: 'Filter fields' }).fill(`a${id}`);
      await input(page, `routes[${id}].to`).fill('b');
    }
    await page.keyboard.press('Control+s');
    expect(await changedFields(page)).toEqual([
      'routes[4000].to: "a4000" → "b"',
      'routes[7900].to: "a7900" → "b"',
    ]);
    expect(await shownChanges(page)).toEqual(['b', 'b']);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    expect((await saved(page, '/routes')) === text.replace(/a4000|a7900/g, 'b')).toBe(true);
  });
});

const yaml =
  '# Orders\r\ndb:\r\n  host: db-1 # primary\r\n  port: 5432\r\nzones:\r\n  - east\r\n  - west\r\nwait: &wait 30s\r\nretry: *wait\r\n';

test('YAML fields are added, removed and changed around comments', () =>
  withValue('/yaml', yaml, async (page) => {
    await showFields(page);
    await input(page, 'db.port').fill('54x');
    await page.keyboard.press('Enter');
    await input(page, 'zones[0]').and(page.locator(':focus')).waitFor();
    await page.getByText('so it will be saved as text').waitFor();
    await button(page, 'Remove db.host').click();
    await button(page, 'Undo removal').click();
    await button(page, 'Remove zones[0]').click();
    await button(page, 'Add to db').click();
    await page.keyboard.type('port');
    await page.getByText('Another field has this key').waitFor();
    expect(await input(page, 'retry').isEditable()).toBe(false);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.keyboard.type('s');
    await page.keyboard.press('Tab');
    await page.keyboard.type('2');
    await input(page, 'db.ports').dispatchEvent('keydown', { key: 'Enter', isComposing: true });
    await input(page, 'db.port').fill('6432');
    await page.keyboard.press('Control+s');
    expect(await changedFields(page)).toEqual([
      'db.port: 5432 → 6432',
      'db.ports: added 2',
      'zones[0]: removed "east"',
    ]);
    expect(await saved(page, '/yaml')).toBe(
      yaml.replace('5432', '6432\r\n  ports: 2').replace('  - east\r\n', ''),
    );
  }));

test('properties with a duplicate key can be edited only as text', () =>
  withValue('/twice', 'a=1\na=2\n', async (page) => {
    await showFields(page);
    await page.getByText('The key “a” is already in line 1. This last one wins').waitFor();
    await button(page, 'Edit as text').click();
    await page.getByLabel('Value of /twice').waitFor();
  }));

test('a value that could be properties or .env is saved only when its format is chosen', () =>
  withValue('/env', 'DIR=x\nPORT=1\n', async (page) => {
    await showFields(page);
    await input(page, 'DIR').fill('C:\\data #1');
    const question = page.getByRole('alert').filter({ hasText: 'Java and dotenv read DIR differently' });
    expect(await question.textContent()).toContain('Java readsC:data #1dotenv readsC:\\data');
    await input(page, 'PORT').press('Control+s');
    await page.getByRole('radio', { name: 'Java properties' }).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('ArrowRight');
    await input(page, 'PORT').press('Control+s');
    expect(await saved(page, '/env')).toBe("DIR='C:\\data #1'\nPORT=1\n");
  }));

test('the review of one long line shows the change at its end', () =>
  withValue('/long', 'one word, '.repeat(5_000), async (page) => {
    await editText(page);
    await page.keyboard.press('Control+End');
    await page.keyboard.type('last');
    await page.keyboard.press('Control+s');
    expect(await shownChanges(page)).toEqual(['last']);
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    const folds = button(page, '49880 unchanged characters');
    await folds.first().click();
    expect(await folds.count()).toBe(0);
  }));

test('a syntax error is marked until it is fixed', () =>
  withValue('/invalid', '{\r\n  "a": 1\r\n}', async (page) => {
    await editText(page);
    for (const key of ['Control+End', 'ArrowUp', 'End', ',', 'Control+Home']) await page.keyboard.press(key);
    await page.getByText('Line 2, column 9: Remove the comma after the last item.').waitFor();
    expect(await page.locator('.cm-syntaxError').textContent()).toBe(',');
    await page.keyboard.press('Control+f');
    await input(page, 'Find').pressSequentially('a');
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await button(page, 'Go to error').click();
    await page.keyboard.press('Delete');
    await button(page, 'Go to error').waitFor({ state: 'detached' });
  }));

test('the Find panel and the form are in Chinese, and fit a phone', () =>
  withValue(
    '/phone',
    yaml,
    async (page) => {
      await editText(page, '编辑');
      await page.keyboard.press('Control+f');
      await input(page, '查找').pressSequentially('db');
      expect(await page.locator('.cm-search').textContent()).not.toMatch(/[a-z]/i);
      expect(await axeFaultsLightAndDark(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await page.locator('.cm-editor:not(:has(.cm-search)) .cm-content:focus').waitFor();
      await showFields(page, '字段');
      await input(page, 'db.host').fill('db-2');
      expect(await overflowOf(page)).toBe(0);
      expect(await axeFaultsLightAndDark(page)).toEqual([]);
      await page.keyboard.press('Control+s');
      await button(page, '详情').click();
      expect(await shownChanges(page)).toEqual(['2']);
    },
    screens[1],
  ));

test('a key’s comments describe its field, and the filter finds them', async () => {
  const text = 'db:\n  # 主库地址\n  url: "a # b"\n  pool: 20 # 连接池上限\n';
  await withValue('/commented', text, async (page) => {
    await showFields(page);
    await page.getByRole('textbox', { name: 'db.url', exact: true, description: '主库地址' }).waitFor();
    expect(await axeFaultsLightAndDark(page)).toEqual([]);
    await page.getByLabel('Filter fields').fill('连接池');
    await input(page, 'db.url').waitFor({ state: 'detached' });
    await input(page, 'db.pool').fill('30');
    await page.keyboard.press('Control+s');
    expect(await saved(page, '/commented')).toBe(text.replace('20', '30'));
  });
});
