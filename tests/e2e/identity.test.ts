import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ManagedClustersResponse } from '@/lib/api/managed-clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { pagePaths } from '@/lib/queries/paths';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { ConsoleApi } from '../support/console-api';
import { startMember } from '../support/member';
import { freePort } from '../support/ports';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage } from './scene';

async function recognized(dataDir: string, id: string): Promise<void> {
  const db = connectDatabase(path.join(dataDir, 'console', 'changes.db'));
  const checked = db.prepare("SELECT 1 FROM ensembles WHERE key = ? AND state ->> 'isChecked'");
  await until('the ensemble is recognized', () => checked.all(id)[0]).finally(() => db.close());
}

test('the problem of an unknown address leads to its question, which is answered with the keyboard', async () => {
  const member = await startMember('zoodeck');
  const configOf = (connect: string): string => JSON.stringify({ clusters: [{ id: 'orders', connect }] });
  const stage = await setStage([member], { config: configOf(member.address) });
  onTestFinished(() => stage.stop());
  const { url, dataDir } = stage.console;
  const send = (route: string, body: object) =>
    fetch(`${url}/api/${route}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  await send('clusters/orders/node', { path: '/made-before', data: null, mode: 'persistent', acl: null });
  // If no member has identified itself yet, the next address counts as a correction, and nothing is asked.
  await recognized(dataDir, 'orders');
  await writeFile(path.join(dataDir, '..', 'zoodeck.yaml'), configOf(`127.0.0.1:${await freePort()}`));
  await fetch(`${url}/api/settings/reload`, { method: 'POST' });
  const changedPaths = async (): Promise<string[]> => {
    const { changes } = (await (await fetch(`${url}/api/clusters/orders/changes`)).json()) as {
      changes: { path: string }[];
    };
    return changes.map((change) => change.path);
  };
  expect(await changedPaths()).toEqual([]);

  const { page, faults, close } = await stage.open();
  await page.goto(pageUrl(url, 'orders', 'overview'));
  const problem = page.locator('[data-problem=identityUnknown]');
  await problem.getByRole('button', { expanded: false }).first().click();
  await problem.locator('a[href$="/settings/clusters"]').first().click();
  const question = page.getByRole('heading', { name: 'Is orders still the same ensemble?' });
  await question.waitFor();
  await page.getByText(member.address, { exact: true }).waitFor();
  // Without masks or approval rules, no answer can remove any.
  expect(await page.getByText('removes the other ensemble').count()).toBe(0);
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Same ensemble' }).press('Enter');
  await question.waitFor({ state: 'detached' });
  await page.locator('main:focus').waitFor();
  expect(await changedPaths()).toEqual(['/made-before']);
  expect(faults).toEqual([]);
  await close();
});

test('"Different ensemble" asks before it removes an inherited mask, and Console lists its own problems', async () => {
  const configOf = (...clusters: object[]): string =>
    JSON.stringify({
      trustedProxies: ['127.0.0.1'],
      login: { proxy: { userHeader: 'x-forwarded-user' } },
      roles: [{ name: 'all', who: ['*'], can: ['all'] }],
      masked: [{ clusters: ['shop'], paths: ['/zookeeper/**'] }],
      clusters,
    });
  const first = await startMember('zoodeck');
  const members = [first];
  const shop = { id: 'shop', connect: first.address };
  const stage = await setStage(members, { config: configOf(shop) });
  onTestFinished(() => stage.stop());
  const { url, dataDir } = stage.console;
  const headers = { 'x-forwarded-user': 'ann' };
  const api = new ConsoleApi(url, headers);
  const configure = async (text: string): Promise<void> => {
    await writeFile(path.join(dataDir, '..', 'zoodeck.yaml'), text);
    await fetch(`${url}/api/settings/reload`, { method: 'POST', headers });
  };
  const isMasked = async (): Promise<boolean | undefined> =>
    (await api.get<NodeResponse>('/clusters/other/node?path=/zookeeper')).masked;
  await recognized(dataDir, 'shop');
  // Two empty ensembles can be distinguished only while both run.
  await first.stop();
  members[0] = await startMember('zoodeck');
  await configure(configOf(shop, { id: 'other', connect: members[0].address }));
  await api.when<ManagedClustersResponse>('/settings/clusters', ({ questions }) => questions.length > 0);

  const { page, faults, close } = await stage.open({ extraHTTPHeaders: headers });
  await page.goto(`${url}${pagePaths.clusterSettings()}`);
  const different = page.getByRole('button', { name: 'Different ensemble' });
  const dialog = page.getByRole('alertdialog', { name: 'Remove the inherited masks and approval rules?' });
  await different.press('Enter');
  await dialog.locator('button:focus', { hasText: 'Cancel' }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.locator('main button:focus', { hasText: 'Different ensemble' }).waitFor();
  expect(await isMasked()).toBe(true);
  await page.keyboard.press('Enter');
  await dialog.getByRole('button', { name: 'Different ensemble' }).press('Enter');
  await page
    .getByRole('heading', { name: 'Is other the same ensemble as shop?' })
    .waitFor({ state: 'detached' });
  await page.locator('main:focus').waitFor();
  expect(await isMasked()).toBe(false);

  await configure('clusters: 5');
  await page.goto(pageUrl(url, 'other', 'console'));
  const problem = page.locator('main [data-problem=configurationInvalid]');
  await problem.getByRole('button', { expanded: false }).press('Enter');
  await problem.getByRole('paragraph').filter({ hasText: 'Line 1: clusters' }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});
