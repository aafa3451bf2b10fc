import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import { connectTo } from '../support/connect';
import type { RunningConsole } from '../support/console';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { openPageAs, startWithLogin } from './people';
import { collectBodies } from './reply-bodies';

/** Tests the tree for a user whose roles grant only /app/orders. Everything else has the word xmark in its name or value. */

let running: RunningConsole;
let browser: Browser;
let client: ZooKeeperClient;
const create = (path: string, value = '') => client.create(path, Buffer.from(value), openAcl, 'persistent');
beforeAll(async () => {
  [running, browser] = await Promise.all([
    startWithLogin({
      users: { ann: [] },
      roles: ["{ name: orders, who: ['user:ann'], on: { paths: ['/app/orders/**'] }, can: [edit] }"],
    }),
    sharedBrowser(),
  ]);
  client = connectTo(running.serverPort);
  await create('/app', 'xmark');
  for (const path of ['/app/orders', '/app/orders/items', '/app/xmark', '/xmark'])
    await create(path, 'value');
});
afterAll(async () => {
  client?.close();
  await Promise.all([closePages(), running?.stop()]);
});

const address = (path?: string) => `${running.url}${pagePaths.tree('local', path)}`;
const rows = (page: Page) => page.getByRole('treeitem').allInnerTexts();
const row = (page: Page, name: string) =>
  page.getByRole('treeitem').filter({ hasText: new RegExp(`^${name}`) });

test('the tree opens on the permitted subtree, and shows changes only from there', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  const bodies = collectBodies(page);
  await page.goto(address());
  await row(page, 'items').waitFor();
  expect((await rows(page)).map((text) => text.split('\n')[0])).toEqual(['/', 'app', 'orders', 'items']);
  await page.getByRole('navigation', { name: 'Path' }).getByText('orders').waitFor();
  await create('/app/xmark/new');
  await create('/app/xmark2');
  await create('/app/orders/later');
  await row(page, 'later').waitFor();
  expect(await page.locator('body').innerText()).not.toContain('xmark');
  const answers = (await bodies()).map(({ text }) => text).join();
  expect(answers).toContain('"items"');
  expect(answers).not.toContain('xmark');
  expect(faults).toEqual([]);
  await close();
});

test('a missing permission is explained in the menu and on ancestor znodes', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(address('/app/orders/items'));
  await page.getByRole('button', { name: 'More actions' }).hover();
  await page.getByRole('tooltip').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'More actions' }).click();
  const remove = page.getByRole('menuitem', { name: /^Delete/ });
  await remove.waitFor();
  expect(await remove.getAttribute('aria-disabled')).toBe('true');
  expect(await page.getByRole('menu').innerText()).toContain('“delete”');
  await page.keyboard.press('Escape');
  await page.getByRole('navigation', { name: 'Path' }).getByRole('button', { name: 'app' }).click();
  await page.getByText('You can see only part of this subtree').waitFor();
  expect(await page.getByRole('link', { name: 'My permissions' }).last().getAttribute('href')).toBe(
    '/account/rights',
  );
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByRole('button', { name: 'orders', exact: true }).click();
  await page.getByRole('tab', { name: 'Children' }).waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a hidden path looks the same as one that does not exist', async () => {
  const texts: string[] = [];
  for (const name of ['xmark', 'other']) {
    const { page, close } = await openPageAs(browser, running, 'ann', { locale: 'zh-CN' }, [/status of 403/]);
    await page.goto(address(`/app/${name}`));
    await page.getByText('没有查看该路径的权限').waitFor();
    const pane = page.getByRole('region', { name: `/app/${name}`, exact: true });
    texts.push((await pane.innerText()).replaceAll(name, ''));
    await close();
  }
  expect(texts[0]).toBe(texts[1]);
});
