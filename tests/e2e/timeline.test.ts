import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RecorderView } from '@/lib/api/recorder';
import { openAcl } from '@/lib/protocol/data';
import { apiCallerOf } from '../support/console';
import { createChildren, otherClient } from '../support/other-client';
import { startMember, type Member } from '../support/member';
import { axeFaultsLightAndDark } from './axe';
import { loadSample } from './pages';
import { setStage, type Stage } from './scene';

// Tests the timeline next to the charts: changes made in this console, operators' notes, and the export for a
// postmortem.
let member: Member;
let stage: Stage;
beforeAll(async () => {
  member = await startMember('zoodeck');
  const config = [
    'userHeader: X-Forwarded-User',
    'clusters:',
    `  - { id: main, connect: "${member.address}" }`,
    '',
  ];
  stage = await setStage([member], { config: config.join('\n'), env: { ZOODECK_SAMPLE_SECONDS: '2' } });
});
afterAll(() => stage?.stop());

test('a note is added, removed and restored, and the timeline is copied as Markdown', async () => {
  const { page, faults, close } = await stage.open({
    extraHTTPHeaders: { 'x-forwarded-user': 'ana' },
    permissions: ['clipboard-read', 'clipboard-write'],
    timezoneId: 'UTC',
  });
  await page.goto(`${stage.console.url}/c/main/metrics?range=1h`);
  await page.getByRole('button', { name: 'Timeline' }).click();
  await page.getByText('Nothing happened in this range').waitFor();
  await page.waitForURL(/view=timeline/);
  await loadSample(stage.console.url, 'main');
  await page.reload();
  const list = page.getByRole('list', { name: 'Timeline' });
  const change = list.getByRole('listitem').filter({ hasText: '/zoodeck-sample' });
  await change.first().waitFor();

  await page.getByRole('button', { name: 'Add note' }).press('Enter');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Note').fill('Rack 4 lost | power <b>');
  await page.keyboard.press('Control+Enter');
  const note = list.getByRole('listitem').filter({ hasText: 'Rack 4' });
  await note.getByText('ana').waitFor();
  await note.getByRole('button', { name: 'Edit note' }).click();
  await dialog.getByLabel('Time (UTC)').fill('2026-01-02T03:04:05');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await note.getByRole('button', { name: 'Remove note' }).click();
  await note.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await note.waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);

  await page.getByRole('button', { name: /^Changes/ }).click();
  await change.first().waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  await page.getByText('Timeline copied').waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toMatch(
    /\| \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC \|.* Rack 4 lost \\\| power \\<b\\> \| ana \|/,
  );
  // A colleague who opens the link sees the same window.
  await page.goto(/\]\((\S+)\)/.exec(copied)![1]!);
  await note.waitFor();
  expect(await change.count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('a subtree that another client deletes is one row, which links to the change', async () => {
  const ask = apiCallerOf(stage.console, 'main');
  const client = otherClient(member.port, 30_000);
  onTestFinished(() => client.close());
  const names = Array.from({ length: 12 }, (_, index) => `n${index}`);
  await client.create('/old', null, openAcl, 'persistent');
  await createChildren(client, '/old', names);
  expect((await ask('PUT', 'recorder', { on: true })).status).toBe(200);
  const state = async () => ((await ask('GET', 'recorder')).body as RecorderView).state;
  await expect.poll(state, { timeout: 60_000 }).toBe('level');
  for (const name of names) await client.delete(`/old/${name}`, -1);
  await client.delete('/old', -1);

  const { page, faults, close } = await stage.open();
  await page.goto(`${stage.console.url}/c/main/metrics?view=timeline`);
  const rows = page.getByRole('list', { name: 'Timeline' }).getByRole('listitem').filter({ hasText: '/old' });
  await rows.getByText('13 znodes').waitFor();
  await rows.getByRole('link', { name: 'Deleted subtree: /old' }).press('Enter');
  await page.getByRole('dialog').getByText('/old').first().waitFor();
  expect(faults).toEqual([]);
  await close();
});
