import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser, type WatchedPage } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { otherClient } from '../support/other-client';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { replaceValue } from './pages';
import { openPageAs, startWithLogin } from './people';
import { chooseAction } from './znode-menu';

// Tests what a znode's page shows about approval, checks and its deletion. The bundled ensemble has a recorder.
let running: RunningConsole;
let browser: Browser;
let client: ZooKeeperClient;
let ann: WatchedPage;
let page: Page;
beforeAll(async () => {
  [running, browser] = await Promise.all([
    startWithLogin({
      ensemble: true,
      users: { ann: [], sam: [] },
      config: "approval: [{ paths: ['/live/**'] }]\n",
    }),
    sharedBrowser(),
  ]);
  client = otherClient(running.serverPort);
  ann = await openPageAs(browser, running, 'ann', {}, [/status of 404/]);
  ({ page } = ann);
  await create('/live');
});
afterAll(async () => {
  client?.close();
  await Promise.all([closePages(), running?.stop()]);
});

const api = (route: string) => `${running.url}/api/clusters/local/${route}`;
const open = (path: string, tab = 'value') =>
  page.goto(`${running.url}${pagePaths.tree('local', path)}&tab=${tab}`);
const button = (name: string) => page.getByRole('button', { name, exact: true });
const approval = () => page.getByRole('region', { name: 'Approval', exact: true });
const valueOf = async (path: string) => (await client.getData(path)).value.data?.toString();
async function create(...paths: string[]): Promise<void> {
  for (const path of paths) await client.create(path, Buffer.from('old'), openAcl, 'persistent');
}

async function decide(path: string, data: { decision: 'approve' | 'refuse'; note?: string }): Promise<void> {
  const sam = await openPageAs(browser, running, 'sam');
  const { jobs } = (await (await sam.page.request.get(api(`jobs?path=${path}`))).json()) as {
    jobs: JobView[];
  };
  expect((await sam.page.request.post(api(`jobs/${jobs[0]!.id}/approval`), { data })).ok()).toBe(true);
  await sam.close();
}

test('the ACL editor explains an incomplete draft without errors, and a request clears the draft', async () => {
  await create('/live/acl');
  await open('/live/acl', 'acl');
  await page.getByText('Needs approval', { exact: true }).waitFor();
  await page.getByRole('checkbox', { name: 'Write' }).click();
  await button('Add').click();
  await page.getByRole('menuitem', { name: 'Other identity' }).click();
  await page.getByText('Complete the entries to save the ACL').waitFor();
  expect(await page.locator('[aria-invalid="true"]').count()).toBe(0);
  await page
    .getByRole('textbox', { name: 'ID', exact: true })
    .last()
    .fill(`app:${'a'.repeat(27)}=`);
  await page.getByRole('checkbox', { name: 'Write' }).last().click();
  await page.getByText('Everyone loses Write · User app gains Read and Write').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await button('Review and save').click();
  await button('Request approval').click();
  await approval().getByText('Waiting for approval').waitFor();
  await button('Review and save').waitFor({ state: 'detached' });
  await decide('/live/acl', { decision: 'refuse', note: 'Use SASL' });
  await approval().getByText('Rejected by sam').waitFor();
  await approval().getByText('Use SASL').waitFor();
  expect((await client.getACL('/live/acl')).value.acl).toHaveLength(1);
  expect(ann.faults).toEqual([]);
});

test('a new znode is requested from the first dialog, and its parent shows the request', async () => {
  await create('/live/parent');
  await open('/live/parent');
  await button('Create child').click();
  await page.getByRole('dialog').getByLabel('Name').fill('wanted');
  await button('Request approval').click();
  await approval().getByText('ann asked to create 1 znode').waitFor();
  expect((await client.exists('/live/parent/wanted')).value).toBeNull();
  await decide('/live/parent/wanted', { decision: 'approve' });
  await approval().getByText('Approved by sam').waitFor();
  await until(
    'the znode exists',
    async () => (await client.exists('/live/parent/wanted')).value ?? undefined,
  );
  expect(ann.faults).toEqual([]);
});

test('a request for an outdated value shows the conflict, and an emergency needs a reason', async () => {
  await create('/live/value');
  await open('/live/value');
  await replaceValue(page, '/live/value', 'mine');
  await button('Review and save').click();
  await button('Request approval').waitFor();
  await client.setData('/live/value', Buffer.from('their text'), -1);
  await button('Request approval').click();
  await page
    .getByRole('dialog', { name: 'The znode changed while you were editing' })
    .getByText('their text')
    .first()
    .waitFor();
  await page.getByRole('switch', { name: 'Emergency' }).click();
  expect(await button('Overwrite theirs').isDisabled()).toBe(true);
  await page.getByLabel('Reason').fill('outage');
  await button('Overwrite theirs').click();
  await approval().getByText('Changed by ann without approval').waitFor();
  await page.getByText('Unsaved changes').waitFor({ state: 'detached' });
  expect(await valueOf('/live/value')).toBe('mine');
  expect(ann.faults).toEqual([]);
});

test('a znode shows its failing check', async () => {
  await create('/checked');
  const data = { name: 'Has workers', path: '/checked', expect: { children: '>=1' } };
  expect((await page.request.post(api('checks'), { data })).ok()).toBe(true);
  await open('/checked');
  await page.getByText('The check “Has workers” is failing').waitFor();
  await page.getByRole('link', { name: '1 check is failing' }).waitFor();
  await chooseAction(page, 'Tools', 'Add check');
  await page.waitForURL(/\/checks/);
  expect(ann.faults).toEqual([]);
});

test('a deleted child is marked before its row disappears, and its page restores the subtree', async () => {
  await create('/app', '/app/old', '/app/old/leaf');
  await until('the recorder has the subtree', async () => {
    const response = await page.request.get(api('changes?by=all&path=/app/old/leaf'));
    if (((await response.json()) as { changes: unknown[] }).changes.length > 0) return true;
    await client.setData('/app/old/leaf', Buffer.from('old'), -1);
    return undefined;
  });
  await open('/app', 'children');
  const table = page.getByRole('grid', { name: 'Children' });
  await table.getByRole('button', { name: 'old' }).waitFor();
  // The mark disappears by itself, so an observer in the page records it.
  await table.evaluate((element) =>
    new MutationObserver(() => {
      if (element.textContent.includes('deleted')) document.body.dataset['marked'] = '';
    }).observe(element, { subtree: true, childList: true }),
  );
  for (const path of ['/app/old/leaf', '/app/old']) await client.delete(path, -1);
  await page.getByText('This znode has no children').waitFor();
  expect(await page.locator('body[data-marked]').count()).toBe(1);
  await until('the recorder has the deletion', async () => {
    const response = await page.request.get(api('changes?by=all&kinds=delete&path=/app/old'));
    return ((await response.json()) as { changes: unknown[] }).changes[0];
  });

  await open('/app/old/leaf');
  await page.getByText('This znode was deleted').waitFor();
  await page.getByText(/^Deleted by /).waitFor();
  await button('Restore…').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await button('Restore…').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^(Restore|Undo)\b/ })
    .click();
  await until('the leaf is back', async () => (await client.exists('/app/old/leaf')).value ?? undefined);
  expect(await valueOf('/app/old/leaf')).toBe('old');
  expect(ann.faults).toEqual([]);
});
