import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { otherClient } from '../support/other-client';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { replaceValue } from './pages';
import { openPageAs, startWithLogin } from './people';

// Changes below /live need a second person's approval, and the values below /live/secrets are masked.
let running: RunningConsole;
let browser: Browser;
let client: ZooKeeperClient;
beforeAll(async () => {
  [running, browser] = await Promise.all([
    startWithLogin({
      users: { ann: ['team'], bob: ['team'], eve: [] },
      roles: [
        "{ name: team, who: ['group:team'], can: [all] }",
        "{ name: editors, who: ['user:eve'], can: [edit, jobs] }",
      ],
      config: "approval: [{ paths: ['/live/**'] }]\nmasked: [{ paths: ['/live/secrets/**'] }]\n",
    }),
    sharedBrowser(),
  ]);
  client = otherClient(running.serverPort);
  for (const path of ['/live', '/live/limit', '/live/secrets', '/live/secrets/key'])
    await client.create(path, Buffer.from(`of ${path}`), openAcl, 'persistent');
});
afterAll(async () => {
  client?.close();
  await Promise.all([closePages(), running?.stop()]);
});

const valueOf = async (path: string) => (await client.getData(path)).value.data?.toString();

async function requestValue(page: Page, path: string, value: string, reason: string): Promise<void> {
  await page.goto(`${running.url}${pagePaths.tree('local', path)}`);
  await replaceValue(page, path, value);
  await page.getByRole('button', { name: 'Review and save' }).click();
  const save = page.getByRole('dialog');
  await save.getByLabel(/^Reason/).fill(reason);
  await save.getByRole('button', { name: 'Request approval' }).click();
  await page.getByRole('main').getByText('Waiting for approval').waitFor();
}

async function openRequest(page: Page, row: string): Promise<void> {
  await page.goto(`${running.url}${pagePaths.jobs('local')}`);
  await page.getByRole('list', { name: 'Waiting for approval' }).getByRole('button', { name: row }).click();
}

test('a value changes only after another user approves the request', async () => {
  const ann = await openPageAs(browser, running, 'ann');
  await requestValue(ann.page, '/live', 'the new value', 'ticket 7');
  expect(await valueOf('/live')).toBe('of /live');

  const bob = await openPageAs(browser, running, 'bob');
  await bob.page.goto(`${running.url}${pagePaths.overview('local')}`);
  await bob.page.getByRole('link', { name: '1 request awaiting approval' }).click();
  await bob.page.getByRole('button', { name: 'Update: /live', exact: true }).click();
  const job = bob.page.getByRole('dialog');
  await job.getByText('ann requested approval').waitFor();
  await job.getByText('ticket 7').waitFor();
  await job.getByRole('textbox', { name: 'After' }).getByText('new').waitFor();
  expect(await job.locator('footer').getByRole('button').allInnerTexts()).toEqual([
    'Details',
    'Close',
    'Reject',
    'Approve',
  ]);
  expect(await axeFaultsLightAndDark(bob.page)).toEqual([]);
  await job.getByRole('button', { name: 'Approve' }).click();
  await until('the value is changed', async () => (await valueOf('/live')) === 'the new value' || undefined);
  await job.getByText('Approved by bob').waitFor();
  await ann.page.getByRole('main').getByText('Approved by bob').first().waitFor();

  // The Changes page shows it like any other edit, and names the approver.
  await ann.page.goto(`${running.url}${pagePaths.changes('local')}`);
  const row = ann.page.getByRole('row').filter({ hasText: 'Updated' }).filter({ hasText: 'ticket 7' });
  await row.getByRole('insertion').getByText('the new value').click();
  const details = ann.page.getByRole('dialog', { name: 'Updated' });
  await details.getByRole('definition').getByText('bob', { exact: true }).waitFor();
  await details.getByText('of /live').first().waitFor();
  for (const { faults, close } of [ann, bob]) {
    expect(faults).toEqual([]);
    await close();
  }
});

test('request, approve, undo, and read the audit log', async () => {
  const path = '/live/limit';
  const ann = await openPageAs(browser, running, 'ann');
  const bob = await openPageAs(browser, running, 'bob');
  const annSees = ann.page.getByRole('dialog');
  const bobSees = bob.page.getByRole('dialog');
  await requestValue(ann.page, path, '900', 'more traffic');
  await openRequest(bob.page, `Update: ${path}`);
  await bobSees.getByRole('button', { name: 'Reject' }).click();
  await bobSees.getByText('Add a comment to say why').waitFor();
  await bobSees.getByLabel('Comment').fill('too high');
  await bobSees.getByRole('button', { name: 'Reject' }).click();
  await bobSees.getByText('Rejected by bob').waitFor();

  await requestValue(ann.page, path, '90', 'a little more traffic');
  await openRequest(bob.page, `Update: ${path}`);
  await bobSees.getByRole('button', { name: 'Approve' }).click();
  await bobSees.getByRole('button', { name: 'Undo job…' }).click();
  expect(await valueOf(path)).toBe('90');

  // The undo changes the same znode, so it needs approval too.
  const undo = bob.page.getByRole('dialog', { name: `Undo the change of ${path}?` });
  await undo.getByLabel('Reason').fill('it did not help');
  await undo.getByRole('button', { name: 'Request approval' }).click();
  await undo.getByRole('button', { name: 'Withdraw request' }).waitFor();
  await openRequest(ann.page, `Undo job: ${path}`);
  await annSees.getByRole('button', { name: 'Approve' }).click();
  const recent = bob.page.getByRole('list', { name: 'Recent jobs' }).locator('[data-change]');
  await recent.filter({ hasText: 'a little more traffic' }).getByText('Undone').waitFor();
  expect(await valueOf(path)).toBe(`of ${path}`);

  await ann.page.goto(`${running.url}${pagePaths.audit('local')}`);
  const lines = ann.page
    .getByRole('list', { name: 'Audit log' })
    .locator('[data-change]')
    .filter({ hasText: path });
  for (const [action, person] of [
    ['Requested approval', 'ann'],
    ['Rejected', 'bob'],
    ['Approved', 'bob'],
    ['Requested approval', 'bob'],
    ['Approved', 'ann'],
  ] as const)
    await lines.filter({ hasText: action }).filter({ hasText: person }).first().waitFor();
  for (const { faults, close } of [ann, bob]) {
    expect(faults).toEqual([]);
    await close();
  }
});

test('a masked value is shown after it is revealed, and masked again after navigating back', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.tree('local', '/live/secrets/key')}`);
  await page.getByText('This value is masked').waitFor();
  await page.getByRole('button', { name: 'Reveal value' }).click();
  await page
    .getByRole('textbox', { name: 'Value of /live/secrets/key' })
    .getByText('of /live/secrets/key')
    .waitFor();
  await page.goto(`${running.url}${pagePaths.tree('local', '/live')}`);
  await page.goBack();
  await page.getByText('This value is masked').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('saving a plan with a masked value needs the reveal permission, or shows an error', async () => {
  const change = { op: 'set', path: '/live/secrets/key', data: btoa('new'), version: 0 };
  const opened = async (name: string) => {
    const { page, faults, close } = await openPageAs(browser, running, name, {}, [/status of 403/]);
    const planned = await page.request.post(`${running.url}/api/clusters/local/jobs`, {
      data: { kind: 'change', change },
    });
    await page.goto(`${running.url}${pagePaths.jobs('local', (await planned.json()).id)}`);
    await page.getByRole('button', { name: 'Details' }).click();
    return { page, faults, close, save: page.getByRole('dialog').getByRole('link', { name: 'Save plan' }) };
  };
  const eve = await opened('eve');
  await eve.save.click();
  await eve.page
    .getByRole('alert')
    .getByText(/don.t have permission/)
    .first()
    .waitFor();
  const ann = await opened('ann');
  const [file] = await Promise.all([ann.page.waitForEvent('download'), ann.save.click()]);
  expect(await readFile(await file.path(), 'utf8')).toContain('/live/secrets/key');
  for (const { faults, close } of [eve, ann]) {
    expect(faults).toEqual([]);
    await close();
  }
});
