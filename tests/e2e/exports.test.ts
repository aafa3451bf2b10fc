import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { connectTo } from '../support/connect';
import { startConsole, type RunningConsole } from '../support/console';
import { pageUrl } from './pages';
import { chooseAction, exportShown } from './znode-menu';

/** Tests downloading backups in a browser and restoring them. */

let running: RunningConsole;
let browser: Browser;
let client: ZooKeeperClient;
beforeAll(async () => {
  [running, browser] = await Promise.all([startConsole(), sharedBrowser()]);
  client = connectTo(running.serverPort);
});
afterAll(async () => {
  client?.close();
  await Promise.all([closePages(), running?.stop()]);
});

const show = (page: Page, path: string) => page.goto(pageUrl(running.url, 'local', 'tree', path));

test('an exported subtree is restored after it was deleted', async () => {
  for (const path of ['/shop', '/shop/a', '/shop/b'])
    await client.create(path, Buffer.from(`value of ${path}`), openAcl, 'persistent');
  // The page shows the znode while it is deleted, so a 404 is expected.
  const { page, faults, close } = await openPage(browser, {}, [/404 \(Not Found\)/]);
  const saved = page.waitForEvent('download');
  await show(page, '/shop');
  await exportShown(page);
  const file = await (await saved).path();
  const exports = page.getByRole('region', { name: 'Exports' });
  await exports.getByText('Exported /shop').waitFor();
  await exports.getByText('3 znodes').waitFor();
  await exports.getByRole('button', { name: 'Close' }).click();
  for (const path of ['/shop/a', '/shop/b', '/shop']) await client.delete(path, 0);
  await show(page, '/');
  await chooseAction(page, 'Import…');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('File', { exact: true }).setInputFiles(file);
  await expect.poll(() => dialog.getByLabel('Into path').inputValue()).toBe('/shop');
  await dialog.getByRole('button', { name: 'Review changes' }).click();
  await dialog.getByText('3 znodes to create').waitFor();
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Imported with 3 changes').waitFor();
  expect((await client.getData('/shop/b')).value.data?.toString()).toBe('value of /shop/b');
  expect(faults).toEqual([]);
  await close();
});

test('an export as properties is readable, and the page names the znodes that it lacks', async () => {
  await client.create('/orders', null, openAcl, 'persistent');
  await client.create('/orders/name', Buffer.from('订单'), openAcl, 'persistent');
  await client.create('/orders/logo', Buffer.of(0xff), openAcl, 'persistent');
  const { page, faults, close } = await openPage(browser);
  const saved = page.waitForEvent('download');
  await show(page, '/orders');
  await chooseAction(page, 'Export…');
  await page.getByRole('radio', { name: /^Properties/ }).check();
  await page.getByRole('dialog').getByRole('button', { name: 'Export', exact: true }).click();
  expect((await saved).suggestedFilename()).toBe('local-orders.properties');
  expect(await readFile(await (await saved).path(), 'utf8')).toContain('\nname=订单\n');
  const omitted = page.getByRole('list', { name: 'The file omits 1 znode:' });
  expect(await omitted.textContent()).toBe('binary, or not in its declared encoding/orders/logo');
  expect(faults).toEqual([]);
  await close();
});

test('a cleanup link selects only old children, and the tree’s menu can delete all children', async () => {
  for (const path of ['/queue', '/queue/a', '/queue/b'])
    await client.create(path, null, openAcl, 'persistent');
  const { page, close } = await openPage(browser);
  await page.goto(running.url + pagePaths.cleanup('local', '/queue', 7));
  const form = page.getByRole('dialog', { name: 'Delete children of /queue', exact: true });
  const job = page.getByRole('dialog', { name: 'Delete children of /queue?' });
  expect(await form.getByLabel('Older than (days)').inputValue()).toBe('7');
  await form.getByRole('button', { name: 'Review changes' }).click();
  await job.getByText('There are no children to delete.').waitFor();
  await job.getByRole('button', { name: 'Change the age' }).click();
  expect(await form.getByLabel('Older than (days)').inputValue()).toBe('7');
  await show(page, '/queue');
  await chooseAction(page, 'Tools', 'Clean up children…');
  await form.getByRole('button', { name: 'All children' }).click();
  await form.getByRole('button', { name: 'Review changes' }).click();
  await job.getByRole('button', { name: 'Delete 2 znodes' }).click();
  const children = async () => (await client.getChildren('/queue')).value.children;
  await expect.poll(children, { timeout: 60_000 }).toEqual([]);
  await close();
});
