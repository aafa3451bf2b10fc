import { appendFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeResponse } from '@/lib/api/znodes';
import { openAcl } from '@/lib/protocol/data';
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

/** Drafts an ACL that admits only this new user, and opens its review. */
async function protect(page: Page, user: string): Promise<void> {
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('menuitem', { name: 'User with password…' }).click();
  await page.getByRole('dialog').getByLabel('User', { exact: true }).fill(user);
  await page.getByRole('dialog').getByLabel('Password').fill('hunter2');
  await page.keyboard.press('Enter');
  await page.getByRole('checkbox', { name: `User ${user}: Read` }).waitFor();
  await page.getByRole('button', { name: 'Remove Everyone' }).click();
  await page.getByRole('button', { name: 'Review and save' }).click();
  await page.getByText('This would lock the console out').waitFor();
}

async function saveWithoutLockout(page: Page): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('ACL saved').waitFor();
}

test('the review of a new password keeps the console’s access, without asking for the password again', async () => {
  const stage = await setStage([], {});
  onTestFinished(() => stage.stop());
  const { url, serverPort } = stage.console;
  const client = otherClient(serverPort, 30_000);
  onTestFinished(() => client.close());
  for (const name of ['bundled', 'form', 'own']) await client.create(`/${name}`, null, openAcl, 'persistent');
  const { page, faults } = await stage.open();
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const usersOf = async (cluster: string, znode: string) => {
    const reply = await page.request.get(`${url}/api/clusters/${cluster}/node?path=${znode}`);
    return ((await reply.json()) as NodeResponse).acl?.map(({ id }) => id);
  };

  // The bundled ensemble cannot be edited.
  await page.goto(`${pageUrl(url, 'local', 'tree', '/bundled')}&tab=acl`);
  await protect(page, 'ann');
  await page.getByText('stored encrypted in a second connection').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await button('Store password').click();
  await page.waitForURL(/\/c\/[\w-]+-ann\/tree/);
  const second = new URL(page.url()).pathname.split('/')[2]!;
  await button('Review and save').click();
  await saveWithoutLockout(page);
  expect(await usersOf(second, '/bundled')).toEqual([digestId('ann', 'hunter2')]);

  const data = {
    id: 'added',
    connect: `127.0.0.1:${serverPort}`,
    adminServer: false,
    metricsProvider: false,
  };
  await page.request.post(`${url}/api/settings/clusters`, { data });
  await page.goto(`${pageUrl(url, 'added', 'tree', '/form')}&tab=acl`);
  await protect(page, 'bob');
  await button('Store password').click();
  await saveWithoutLockout(page);
  expect(await usersOf('added', '/form')).toEqual([digestId('bob', 'hunter2')]);

  // Now the console has a login of its own.
  await page.goto(`${pageUrl(url, 'added', 'tree', '/own')}&tab=acl`);
  await protect(page, 'cy');
  await button('Add this console').press('Enter');
  await page.getByRole('dialog').locator('[data-confirm]:focus').waitFor();
  await saveWithoutLockout(page);
  expect(await usersOf('added', '/own')).toEqual([digestId('cy', 'hunter2'), digestId('bob', 'hunter2')]);
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('hunter2');
  expect(faults).toEqual([]);
});

test('for a cluster from zoodeck.yaml, the review of a new password leads to the steps, and keeps the draft', async () => {
  const member = await startMember('apache');
  const stage = await setStage([member], {
    config: `clusters: [{ id: zk, connect: '${member.address}', adminServer: false, metricsProvider: false }]`,
  });
  onTestFinished(() => stage.stop());
  const { page, faults } = await stage.open();
  await page.goto(`${pageUrl(stage.console.url, 'zk', 'tree', '/')}&tab=acl`);
  await protect(page, 'ann');
  await page.getByRole('link', { name: 'Add credentials' }).click();
  await page.getByText('Create the file zk-1.secret').waitFor();
  await page.goBack();
  await page.getByRole('checkbox', { name: 'User ann: Read' }).waitFor();
  expect(faults).toEqual([]);
});
