import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { startMember } from '../support/member';
import { freePort } from '../support/ports';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl } from './pages';
import { setStage } from './scene';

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
  const db = connectDatabase(path.join(dataDir, 'console', 'changes.db'));
  const checked = db.prepare("SELECT 1 FROM ensembles WHERE key = 'orders' AND state ->> 'isChecked'");
  await until('the ensemble is recognized', () => checked.all()[0]).finally(() => db.close());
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
