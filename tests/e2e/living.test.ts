import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { connectTo } from '../support/connect';
import { startConsole, type RunningConsole } from '../support/console';
import { axeFaultsLightAndDark } from './axe';
import { pageUrl } from './pages';

// Tests the live sample as a ZooKeeper newcomer would use it.
const cluster = 'local';
let console: RunningConsole;
let browser: Browser;
let client: ZooKeeperClient;
beforeAll(async () => {
  console = await startConsole();
  browser = await sharedBrowser();
  client = connectTo(console.serverPort);
});
afterAll(async () => {
  client?.close();
  await closePages();
  await console?.stop();
});

const openOverview = async () => {
  const opened = await openPage(browser);
  await opened.page.goto(pageUrl(console.url, cluster, 'overview'));
  return opened;
};

/** Waits until the lock passes from one worker to another. */
async function seeLockMove(page: Page): Promise<void> {
  const first = await page.getByText(/^worker-\d has the lock/).innerText();
  const others = [1, 2, 3].filter((number) => !first.startsWith(`worker-${number}`)).join('');
  await page.getByText(new RegExp(`^worker-[${others}] has the lock`)).waitFor();
}

test('one click starts the sample, the lock changes holder, and a program’s source is shown', async () => {
  const { page, faults, close } = await openOverview();
  await page.setViewportSize({ width: 1280, height: 720 });
  const card = page.locator('section', { has: page.getByRole('button', { name: 'Open the guide' }) });
  const cardTop = async () => (await card.boundingBox())!.y;
  const before = await cardTop();
  await page.getByRole('button', { name: 'Start the sample' }).click();
  await seeLockMove(page);
  expect(await cardTop()).toBe(before);
  expect(await page.getByRole('list', { name: 'Problems' }).count()).toBe(0);
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByRole('button', { name: 'Program: Lock' }).click();
  await page.getByRole('region', { name: 'Program: Lock' }).getByText('new Lock(client').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Locks: Election' }).click();
  await page.waitForURL(/\/locks\?/);
  await page.getByText('candidate-1').first().waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('after the console is killed, the sample can be restarted and then removed completely', async () => {
  await console.killAndRestart();
  const { page, faults, close } = await openOverview();
  await page.getByText('The sample clients are not running').waitFor();
  await page.getByRole('button', { name: 'Start clients' }).click();
  await seeLockMove(page);
  await page.getByRole('button', { name: 'Remove sample' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Remove sample' }).click();
  await page.getByRole('button', { name: 'Start the sample' }).waitFor();
  expect((await client.getChildren('/')).value.children).toEqual(['zookeeper']);
  expect(faults).toEqual([]);
  await close();
});
