import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { axeFaults } from './axe';

let console: RunningConsole;
const recording = (dataDir: string): string => path.join(dataDir, 'console', 'recorder', 'retired');

beforeAll(async () => {
  const prepare = (dataDir: string): void => {
    mkdirSync(path.join(recording(dataDir), 'tree'), { recursive: true });
    writeFileSync(path.join(recording(dataDir), 'tree', 'snapshot.1'), Buffer.alloc(3 * 2 ** 20, 1));
  };
  console = await startConsole({ prepare });
});

afterAll(async () => {
  await closePages();
  await console?.stop();
});

test('Settings shows what uses the disk, and deletes the data of a removed cluster after a confirmation', async () => {
  const { page } = await openPage(await sharedBrowser());
  await page.goto(`${console.url}${pagePaths.clusterSettings()}`);
  await page.getByRole('link', { name: 'Show storage' }).click();
  await page.getByRole('row', { name: /^Recorders/ }).waitFor();
  const row = page.getByRole('row', { name: /^retired Removed.* 3(\.0)? MiB/ });
  await row.waitFor();
  expect(await page.getByRole('button', { name: /^Delete data of/ }).count()).toBe(1);
  expect(await axeFaults(page)).toEqual([]);
  await row.getByRole('button', { name: 'Delete data of retired' }).click();
  const dialog = page.getByRole('alertdialog', { name: 'Delete the stored data of retired?' });
  await dialog.getByRole('button', { name: 'Delete data' }).click();
  await dialog.waitFor({ state: 'detached' });
  await page.locator('p:focus', { hasText: '1 of 1 shown' }).waitFor();
  expect([await row.count(), existsSync(recording(console.dataDir))]).toEqual([0, false]);
});
