import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { axeFaults } from './axe';
import { everydayStage, laptop, phone } from './everyday-stage';
import { overflowOf } from './pages';
import { passwordOf } from './people';

// The menu, and pages that return as they were left.
const { stage, create, open } = everydayStage();
const patience = { timeout: 60_000 };

const rail = (page: Page) => page.getByRole('navigation', { name: /^(Pages|页面)$/ });
const row = (page: Page, name: string) =>
  page.getByRole('treeitem', { name: new RegExp(`^${name}(\\s|,|$)`) });
const tab = (page: Page, name: string) =>
  page.getByRole('main').getByRole('navigation').getByRole('link', { name, exact: true });
const param = (page: Page, name: string) => new URL(page.url()).searchParams.get(name);
const visit = (page: Page, address: string) => page.goto(`${stage.running.url}${address}`);

async function choose(page: Page, name: string): Promise<void> {
  const entry = rail(page).getByRole('link', { name, exact: true });
  await entry.click();
  await entry.and(page.locator('[aria-current=page]')).waitFor();
}

async function expand(page: Page, name: string): Promise<void> {
  await row(page, name).click();
  await row(page, name).and(page.locator('[aria-selected=true]')).waitFor();
  if ((await row(page, name).getAttribute('aria-expanded')) !== 'true')
    await page.keyboard.press('ArrowRight');
  await expect.poll(() => param(page, 'open') ?? '', patience).toContain(name);
}

async function switchTo(page: Page, cluster: string): Promise<void> {
  await page.getByRole('button', { name: /Switch cluster/ }).click();
  await page.getByRole('option', { name: new RegExp(`^${cluster}`) }).click();
  await page.getByRole('button', { name: `Cluster: ${cluster}. Switch cluster` }).waitFor();
}

test('the whole menu fits a laptop’s screen, in both languages and on production', async () => {
  const entries = {
    'en-GB':
      'Overview Tree Watches Changes Usage Compare Metrics Alerts Applications Members Clients Backups Terminal Settings',
    'zh-CN': '概览 数据树 监听 变更 用量 对比 指标 告警 中间件 服务器 客户端 备份 终端 设置',
  };
  for (const [locale, names] of Object.entries(entries)) {
    const page = await open(undefined, { cluster: 'prod', screen: { ...laptop, locale } });
    // Applications is listed while its page is open.
    await visit(page, pagePaths.systems('prod'));
    await page
      .getByRole('banner')
      .getByText(/^(Production|生产.*)$/)
      .last()
      .waitFor();
    await expect.poll(() => rail(page).getByRole('link').allInnerTexts(), patience).toEqual(names.split(' '));
    expect(await rail(page).evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(720);
  }
});

test('Metrics keeps an added chart and its range', async () => {
  const page = await open();
  const chart = (one: Page) => one.getByRole('main').getByText('zk_global_sessions').first();
  await choose(page, 'Metrics');
  await page.getByRole('button', { name: 'Add chart' }).click();
  await page.getByRole('dialog').getByRole('searchbox').fill('zk_global_sessions');
  await page.getByRole('dialog').getByRole('checkbox').first().click();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Range Last 15 min' }).click();
  await page.getByRole('button', { name: 'Last 1 h' }).click();
  await page.waitForURL(/range=1h/);
  await choose(page, 'Members');
  await choose(page, 'Metrics');
  await chart(page).waitFor();
  await page.getByRole('button', { name: 'Range Last 1 h' }).waitFor();
  // The current entry returns to the first range, and the chart stays.
  await choose(page, 'Metrics');
  await page.getByRole('button', { name: 'Range Last 15 min' }).waitFor();
  await chart(page).waitFor();
  // A link shows its own charts, and does not replace the user's.
  const other = await page.context().newPage();
  await visit(other, `${pagePaths.metrics('dev')}?keys=value:zk_znode_count`);
  await other.getByRole('main').getByText('zk_znode_count').first().waitFor();
  expect(await chart(other).count()).toBe(0);
  await visit(other, pagePaths.metrics('dev', { range: '6h' }));
  await chart(other).waitFor();
});

test('the tree returns with its folders and selection by menu, palette, shortcut and cluster switcher', async () => {
  await create({ '/short-lived/child': '' });
  const page = await open('/config/payment/server.port');
  await expand(page, 'short-lived');
  await expand(page, 'kafka');
  await row(page, 'server.port').click();
  await page.waitForURL(/server\.port/);
  const isAsLeft = async (one = page): Promise<void> => {
    await row(one, 'brokers').waitFor();
    await row(one, 'server.port').and(one.locator('[aria-selected=true]')).waitFor();
  };
  await choose(page, 'Backups');
  await stage.dev.delete('/short-lived/child', -1);
  await stage.dev.delete('/short-lived', -1);
  await page.reload();
  await page.getByText('No backups yet').waitFor();
  await choose(page, 'Tree');
  await isAsLeft();
  await expect.poll(() => param(page, 'open'), patience).toBe('/kafka');
  expect(await page.getByRole('main').getByRole('alert').count()).toBe(0);

  await choose(page, 'Backups');
  await page.keyboard.type('gt');
  await isAsLeft();
  await choose(page, 'Backups');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('tree');
  await page.getByRole('option', { name: /^Tree/ }).click();
  await isAsLeft();

  await switchTo(page, 'staging');
  await choose(page, 'Tree');
  await page.waitForURL(/staging\/tree$/);
  await switchTo(page, 'dev');
  await isAsLeft();

  const other = await page.context().newPage();
  await visit(other, pagePaths.backups('dev'));
  await other.getByText('No backups yet').waitFor();
  await choose(other, 'Tree');
  await isAsLeft(other);
  // The current entry returns to the start, and only in that browser tab.
  await choose(page, 'Backups');
  await choose(other, 'Tree');
  await other.waitForURL(/dev\/tree$/);
  await row(other, 'brokers').waitFor({ state: 'detached' });
  expect(await row(other, 'payment').count()).toBe(0);
  await choose(page, 'Tree');
  await isAsLeft();
});

test('the Children tab returns in its sort order', async () => {
  const page = await open();
  await visit(page, `${pagePaths.tree('dev', '/config/payment')}&tab=children`);
  const name = page.getByRole('columnheader', { name: 'Name' });
  await name.getByRole('button').click();
  await page.waitForURL(/sort=name/);
  await choose(page, 'Backups');
  await choose(page, 'Tree');
  await name.and(page.locator('[aria-sort=ascending]')).waitFor();
});

test('a reader who logs in next on this browser gets neither the last user’s pages nor Clients', async () => {
  const page = await open('/config/payment', { expected: [/status of 403/] });
  await row(page, 'payment').waitFor();
  await choose(page, 'Changes');
  const tree = rail(page).getByRole('link', { name: 'Tree' });
  expect(await tree.getAttribute('href')).toBe(pagePaths.tree('dev', '/config/payment'));
  // A page that stayed open would go on asking with the session that the login ends.
  await page.goto('about:blank');
  await page.request.post(`${stage.running.url}/api/login`, {
    data: { name: 'rita', password: passwordOf('rita') },
  });
  await visit(page, pagePaths.locks('dev'));
  await page.getByRole('main').getByRole('alert').waitFor();
  expect(await tree.getAttribute('href')).toBe(pagePaths.tree('dev'));
  expect(await rail(page).getByRole('link', { name: 'Clients' }).count()).toBe(0);
});

test('Jobs is a tab of Changes, and Locks one of Clients', async () => {
  const page = await open();
  await visit(page, pagePaths.sessions('dev', { q: '127.0' }));
  const sessions = page.getByRole('grid', { name: 'Sessions' });
  await sessions.getByRole('columnheader', { name: 'Ephemerals' }).waitFor();
  expect(await sessions.getByRole('columnheader', { name: 'Watches' }).count()).toBe(0);
  expect(await axeFaults(page)).toEqual([]);
  await tab(page, 'Locks').click();
  await page.getByText('No locks or elections').waitFor();
  expect(await page.locator('h1').allInnerTexts()).toEqual(['Clients']);
  await page.keyboard.type('gj');
  await page.getByText('No jobs yet').waitFor();
  expect(await page.locator('h1').allInnerTexts()).toEqual(['Changes']);
  expect(await rail(page).locator('[aria-current=page]').allInnerTexts()).toEqual(['Changes']);
  expect(await axeFaults(page)).toEqual([]);
  await choose(page, 'Clients');
  await page.getByText('No locks or elections').waitFor();
  await tab(page, 'Sessions').click();
  await sessions.waitFor();
  expect(await page.getByRole('searchbox').inputValue()).toBe('127.0');
});

test('a comparison returns as a filled form, and does not read both trees again', async () => {
  const page = await open();
  const sides = { left: 'tree:dev:/config/payment', right: 'tree:dev:/config/order-service' };
  await visit(page, pagePaths.compare('dev', sides));
  await page.waitForURL(/run=/);
  await choose(page, 'Backups');
  await choose(page, 'Compare');
  const start = page.getByRole('main').getByRole('button', { name: 'Compare', exact: true });
  await start.waitFor();
  expect([param(page, 'right'), param(page, 'run')]).toEqual([sides.right, null]);
  await start.click();
  await page.waitForURL(/run=/);
  expect(param(page, 'form')).toBeNull();
});

test('on a phone, the menu returns to the tab and filter of Clients', async () => {
  const page = await open(undefined, { screen: phone });
  const go = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: 'Open menu' }).click();
    await page.getByRole('dialog').getByRole('link', { name, exact: true }).click();
    await page.getByRole('heading', { level: 1, name }).waitFor();
  };
  await page.getByRole('tree').waitFor();
  await go('Clients');
  await tab(page, 'Hosts').click();
  await page.getByRole('grid', { name: 'Hosts' }).waitFor();
  await page.getByRole('searchbox').fill('127');
  await page.waitForURL(/q=127/);
  expect(await overflowOf(page)).toBe(0);
  await go('Changes');
  await go('Clients');
  await page.getByRole('grid', { name: 'Hosts' }).waitFor();
  expect(await page.getByRole('searchbox').inputValue()).toBe('127');
});
