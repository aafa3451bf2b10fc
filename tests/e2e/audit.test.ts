import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import { runToEnd } from '../support/child';
import type { RunningConsole } from '../support/console';
import { until } from '../support/wait';
import { axeFaultsLightAndDark } from './axe';
import { openPageAs, startWithLogin } from './people';

let running: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  [running, browser] = await Promise.all([
    startWithLogin({
      users: { ann: ['sre'], bob: [] },
      roles: [
        "{ name: operators, who: ['group:sre'], can: [all] }",
        "{ name: readers, who: ['*'], can: [read] }",
      ],
      config: 'audit: { to: [stdout] }\n',
    }),
    sharedBrowser(),
  ]);
});
afterAll(() => Promise.all([closePages(), running?.stop()]));

test('a token is created, shown once, used from a terminal and removed', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.tokens()}`);
  await page.getByText('No tokens yet').waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByRole('button', { name: 'Create token' }).press('Enter');
  await page.getByLabel('Name').fill('deploy');
  await page.getByLabel('All my permissions').uncheck();
  await page.getByLabel('Read znodes').check();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.keyboard.press('Enter');
  const made = page.getByRole('dialog').filter({ hasText: 'Copy the token “deploy” now' });
  const command = (await made.locator('code').nth(1).textContent())!;
  await made.getByRole('button', { name: 'Done' }).click();
  expect(await runToEnd('/bin/sh', ['-c', `${command} --silent`])).toContain('"id":"local"');
  await page.reload();
  await page.getByText('from 127.0.0.1').waitFor();
  expect(await page.content()).not.toContain('zdk_');
  await page.getByRole('button', { name: 'Remove deploy' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Remove deploy' }).click();
  await page.getByText('No tokens yet').waitFor();
  expect(await runToEnd('/bin/sh', ['-c', `${command} --silent`])).toContain('LOGIN_REQUIRED');
  expect(faults).toEqual([]);
  await close();
});

test('the audit log shows user actions, keeps its filter in the URL, and also goes to stdout', async () => {
  const bob = await openPageAs(browser, running, 'bob');
  const refused = await bob.page
    .context()
    .request.get(`${running.url}/api/clusters/local/locks?path=/zookeeper`);
  expect(refused.status()).toBe(403);
  await bob.page.goto(`${running.url}${pagePaths.console('local')}`);
  await bob.page.getByRole('link', { name: 'Tokens' }).waitFor();
  await until('the page knows his rights', async () =>
    (await bob.page.getByRole('link', { name: 'Audit log' }).count()) === 0 ? true : undefined,
  );
  await bob.close();
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.overview('local')}`);
  await page.getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('link', { name: 'Audit log' }).click();
  const lines = page.getByRole('list', { name: 'Audit log' }).getByRole('listitem');
  await lines.filter({ hasText: 'Removed token' }).waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.getByLabel('User or IP address').fill('bob');
  await lines.filter({ hasText: 'Denied' }).filter({ hasText: '/zookeeper' }).waitFor();
  await until('only his lines', async () =>
    (await lines.filter({ hasText: 'Token' }).count()) === 0 ? true : undefined,
  );
  await lines.getByRole('button', { name: /\/zookeeper$/ }).click();
  await page.getByRole('dialog').getByText('You don’t have permission to do this').first().waitFor();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.waitForURL(/who=bob/);
  await page.reload();
  expect(await page.getByLabel('User or IP address').inputValue()).toBe('bob');
  await page.getByLabel('Search the audit log').last().fill('nothing like this');
  await page.getByText('No entry matches these filters').waitFor();
  expect(faults).toEqual([]);
  await close();
  await until('the lines on standard output', () =>
    /^\{"at":"[^"]+","who":"user:bob",.*"result":"refused"/m.test(running.child.output()) ? true : undefined,
  );
});

test('the examples on the API page work when pasted', async () => {
  const { page, faults, close } = await openPageAs(browser, running, 'ann');
  await page.goto(`${running.url}${pagePaths.api()}`);
  await page.getByLabel('Filter routes').fill('get children');
  await page.getByText('/api/clusters/{cluster}/children').click();
  const command = await page.getByLabel('curl', { exact: true }).textContent();
  const program = await page.getByLabel('TypeScript', { exact: true }).textContent();
  expect(await axeFaultsLightAndDark(page)).toEqual([]);
  const made = await page.context().request.post(`${running.url}/api/tokens`, { data: { name: 'example' } });
  const { text } = (await made.json()) as { text: string };
  const env = { ZOODECK_TOKEN: text };
  expect(await runToEnd('/bin/sh', ['-c', `${command} --silent`], { env })).toContain('"zookeeper"');
  const options = ['--input-type=module', '--eval', program!];
  expect(await runToEnd(process.execPath, options, { env })).toContain('zookeeper');
  expect(faults).toEqual([]);
  await close();
});
