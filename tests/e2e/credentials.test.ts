import { appendFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { digestId } from '@/lib/services/core/acls/digest';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage } from './scene';

/** Creates a znode for each user, which only that user can read. */
async function createClosed(port: number, users: readonly string[]): Promise<void> {
  const client = otherClient(port, 30_000);
  for (const user of users) {
    const acl = [{ scheme: 'digest', id: digestId(user, 'hunter2'), perms: 31 }];
    await client.create(`/${user}`, Buffer.from(`value of ${user}`), acl, 'persistent');
  }
  client.close();
}

async function enterCredentials(page: Page, user: string): Promise<void> {
  await page.getByRole('link', { name: 'Add credentials' }).click();
  await page.getByLabel('User name').and(page.locator(':focus')).fill(user);
  await page.getByLabel('Password').fill('hunter2');
}

test('added credentials unlock protected znodes on the bundled server, one user after another', async () => {
  const stage = await setStage([], {});
  onTestFinished(() => stage.stop());
  await createClosed(stage.console.serverPort, ['ann', 'bob']);
  const { page, faults } = await stage.open({}, [/status of 403/]);
  await page.goto(`${pageUrl(stage.console.url, 'local', 'tree', '/ann')}&tab=children`);
  await enterCredentials(page, 'ann');
  await page.goBack();
  await page.getByRole('link', { name: 'Add credentials' }).click();
  await page.getByText('Your unsaved input was restored.').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('hunter2');
  await page.keyboard.press('Enter');
  await page.getByText('value of ann').waitFor();

  await page.getByRole('treeitem', { name: /^bob/ }).click();
  await enterCredentials(page, 'bob');
  await page.keyboard.press('Enter');
  await page.getByText('value of bob').waitFor();
  await page.getByRole('treeitem', { name: /^ann/ }).click();
  await page.getByText('value of ann').waitFor();
  expect(faults).toEqual([]);
});

test('following the shown steps for a cluster from zoodeck.yaml unlocks the znode', async () => {
  const member = await startMember('apache');
  const stage = await setStage([member], {
    config: `clusters:\n  - id: zk\n    connect: ${member.address}\n`,
  });
  onTestFinished(() => stage.stop());
  await createClosed(member.port, ['ann']);
  const { page, faults } = await stage.open({}, [/status of 403/]);
  await page.goto(`${pageUrl(stage.console.url, 'zk', 'tree', '/ann')}&tab=children`);
  await page.getByRole('link', { name: 'Add credentials' }).click();
  await page.getByText('Create the file zk-1.secret').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  const folder = path.dirname(stage.console.dataDir);
  await writeFile(path.join(folder, 'zk-1.secret'), 'ann:hunter2\n');
  await appendFile(path.join(folder, 'zoodeck.yaml'), await page.locator('pre').innerText());
  await page.getByRole('button', { name: 'Reload and open the znode' }).click();
  await page.getByText('value of ann').waitFor();
  expect(faults).toEqual([]);
});
