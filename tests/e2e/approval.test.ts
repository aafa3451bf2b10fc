import { readFile } from 'node:fs/promises';
import type { Browser } from 'playwright-core';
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

// Changes below /live need a second person, and the values below /live/secrets are masked.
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
  for (const path of ['/live', '/live/secrets', '/live/secrets/key'])
    await client.create(path, Buffer.from(`of ${path}`), openAcl, 'persistent');
});
afterAll(async () => {
  client?.close();
  await Promise.all([closePages(), running?.stop()]);
});

const valueOf = async (path: string) => (await client.getData(path)).value.data?.toString();
test('a value is changed once somebody else approved it', async () => {
  const expected = [/status of 409/];
  const ann = await openPageAs(browser, running, 'ann', {}, expected);
  await ann.page.goto(`${running.url}${pagePaths.tree('local', '/live')}`);
  await replaceValue(ann.page, '/live', 'approved');
  await ann.page.getByRole('button', { name: 'Review and save' }).click();
  const save = ann.page.getByRole('dialog');
  await save.getByRole('button', { name: 'Save', exact: true }).click();
  await save.getByRole('button', { name: 'Make a plan' }).click();
  const plan = ann.page.getByRole('dialog', { name: 'Change /live?' });
  await plan.getByLabel('Reason').fill('ticket 7');
  expect(await axeFaultsLightAndDark(ann.page)).toEqual([]);
  await plan.getByRole('button', { name: 'Ask for approval' }).click();
  await ann.page
    .getByRole('dialog')
    .getByText('Another user with permission to approve must decide.')
    .waitFor();
  expect(await valueOf('/live')).toBe('of /live');

  const bob = await openPageAs(browser, running, 'bob');
  await bob.page.goto(`${running.url}${pagePaths.overview('local')}`);
  await bob.page.getByRole('link', { name: '1 plan waits for approval' }).click();
  await bob.page.getByRole('button', { name: /job on \/live/ }).click();
  const job = bob.page.getByRole('dialog');
  await job.getByText('ann asked for approval').waitFor();
  await job.getByText('ticket 7').waitFor();
  expect(await axeFaultsLightAndDark(bob.page)).toEqual([]);
  await job.getByRole('button', { name: 'Approve and run 1 change' }).click();
  await until('the value is changed', async () => (await valueOf('/live')) === 'approved' || undefined);
  await job.getByText('bob approved it').waitFor();
  for (const { faults, close } of [ann, bob]) {
    expect(faults).toEqual([]);
    await close();
  }
});

test('a masked value is shown once somebody reveals it, and masked again when one comes back', async () => {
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

test('a plan with a masked value is saved with the right to reveal it, and says why not without', async () => {
  const change = { op: 'set', path: '/live/secrets/key', data: btoa('new'), version: 0 };
  const opened = async (name: string) => {
    const { page, faults, close } = await openPageAs(browser, running, name, {}, [/status of 403/]);
    const planned = await page.request.post(`${running.url}/api/clusters/local/jobs`, {
      data: { kind: 'change', change },
    });
    await page.goto(`${running.url}${pagePaths.jobs('local', (await planned.json()).id)}`);
    return { page, faults, close, save: page.getByRole('dialog').getByRole('link', { name: 'Save plan' }) };
  };
  const eve = await opened('eve');
  await eve.save.click();
  await eve.page.getByRole('alert').getByText('No role of yours allows this').waitFor();
  const ann = await opened('ann');
  const [file] = await Promise.all([ann.page.waitForEvent('download'), ann.save.click()]);
  expect(await readFile(await file.path(), 'utf8')).toContain('/live/secrets/key');
  for (const { faults, close } of [eve, ann]) {
    expect(faults).toEqual([]);
    await close();
  }
});
