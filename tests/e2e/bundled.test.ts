import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { extended } from '../support/extended';
import { Writer } from '../support/writer';
import { axeFaults, axeFaultsLightAndDark } from './axe';
import { sharedPage } from './navigation';
import { loadSample, overflowOf, pageNames, pageUrl } from './pages';

// Tests the bundled ensemble that `npm start` starts (three voters and an observer) through its console.
const cluster = 'local';
let console: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  console = await startConsole({ ensemble: true, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  browser = await sharedBrowser();
  await loadSample(console.url, cluster);
});
afterAll(async () => {
  await closePages();
  await console?.stop();
});

const overviewUrl = () => pageUrl(console.url, cluster, 'overview');
const rows = (page: Page, role: string) => page.getByRole('row').filter({ hasText: role });

/** Returns the name of the member shown as leader. */
async function leaderShown(page: Page): Promise<string> {
  const row = await rows(page, 'Leader').first().innerText();
  return /zk\d/.exec(row)![0];
}

test('the overview shows one leader, two followers, an observer and the failure tolerance', async () => {
  const { page, faults, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await page.goto(overviewUrl());
  await page.getByText('Writes continue if any one voter fails.').waitFor();
  await rows(page, 'Observer').waitFor();
  expect(await rows(page, 'Leader').count()).toBe(1);
  expect(await rows(page, 'Follower').count()).toBe(2);
  expect(await rows(page, 'Observer').count()).toBe(1);
  const health = page.getByRole('region', { name: 'Health' });
  await health.getByText('3 of 3').waitFor();
  const picture = page.getByRole('region', { name: 'Ensemble' });
  expect(await picture.getByRole('link').count()).toBe(4);
  // The whole table fits in 1280 pixels, including the last column.
  const table = page.getByRole('region', { name: 'Members', exact: true });
  expect(await table.evaluate((region) => region.scrollWidth - region.clientWidth)).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('the legend of Metrics marks the leader', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(overviewUrl());
  const leader = await leaderShown(page);
  await page.goto(pageUrl(console.url, cluster, 'metrics'));
  const marked = page.getByRole('group', { name: 'Members' }).getByRole('button', { name: 'leader' });
  expect(await marked.textContent()).toContain(`${leader} leader`);
  expect(faults).toEqual([]);
  await close();
});

test('the Members page compares the members, and restarts the observer first in its plan', async () => {
  const { page, faults, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await page.goto(pageUrl(console.url, cluster, 'members'));
  await page.getByText('All members have the same settings').waitFor();
  await page.getByText('The connection string matches the ensemble').waitFor();
  for (const [index, id] of ['1', '2', '3', '4'].entries()) {
    const row = page.getByRole('row').filter({ hasText: `127.0.0.1:${console.serverPort + index}` });
    expect(await row.getByRole('link').textContent()).toBe(`zk${id}`);
  }
  await page.getByRole('list', { name: 'Leaders' }).getByText('epoch 1').waitFor();
  expect(await page.getByRole('columnheader', { name: 'fsync' }).count()).toBe(1);
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Restart members…' }).click();
  const steps = page.getByRole('dialog').getByRole('listitem');
  await steps.first().filter({ hasText: 'Observer' }).waitFor();
  await steps.nth(3).filter({ hasText: 'Leader' }).waitFor();
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('killing the leader shows the election live, and the member rejoins', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, cluster, 'members'));
  await page.getByText('4 of 4 up').waitFor();
  const name = await leaderShown(page);
  const pid = await readFile(path.join(console.dataDir, name, 'zookeeper_server.pid'), 'utf8');
  process.kill(Number(pid), 'SIGKILL');
  const leaders = page.getByRole('list', { name: 'Leaders' });
  await leaders.getByText('epoch 2').waitFor();
  // The member is restarted at once. Whether the console sees it down in between, or only restarted, depends on the
  // timing of the next probe.
  const away = page.getByText(new RegExp(`^${name} (is back|restarted)$`));
  await away.waitFor();
  await page.getByText('4 of 4 up').waitFor();
  // The list and the table name the same leader, which can be the killed member if it came back in time.
  const after = await leaders.getByRole('listitem').first().innerText();
  expect(after).toContain(await leaderShown(page));
  expect(console.child.output()).toContain(`Member ${name} stopped (signal SIGKILL)`);
  // The stored record of the election belongs to this cluster.
  const stored = await page.request.get(`${console.url}/api/settings/storage/clusters`);
  expect(await stored.json()).toMatchObject({ clusters: [{ key: cluster }] });
  // The ensemble accepts writes again after the election.
  await new Writer(console.serverPort).create('/after-election', 'x');
  expect(faults).toEqual([]);
  await close();
});

describe('each page works with the bundled ensemble, and is accessible in light and dark mode', () => {
  const visit = sharedPage(() => openPage(browser));

  test.each(pageNames)('%s', (name) =>
    visit(pageUrl(console.url, cluster, name), async (page) => {
      if (name === 'overview') await page.getByText('3 of 3 voters').first().waitFor();
      if (name === 'tree')
        await page
          .getByRole('treeitem')
          .filter({ hasText: /^zoodeck-sample/ })
          .waitFor();
      if (name === 'commands')
        await page.getByRole('button', { name: 'Run again', disabled: false }).waitFor();
      if (name === 'members') await page.getByText('All members have the same settings').waitFor();
      // A flat line has zero height, but it is still drawn.
      if (name === 'metrics')
        await page.locator('path.recharts-curve').first().waitFor({ state: 'attached' });
      expect(await axeFaultsLightAndDark(page)).toEqual([]);
    }),
  );
});

describe('each page fits 390 pixels, in Chinese too', extended, () => {
  const visit = sharedPage(() =>
    openPage(browser, { viewport: { width: 390, height: 844 }, locale: 'zh-CN' }),
  );

  test.each(pageNames)('%s', (name) =>
    visit(pageUrl(console.url, cluster, name), async (page) => {
      if (name === 'overview') await page.getByRole('region', { name: '集群拓扑' }).waitFor();
      expect(await axeFaults(page)).toEqual([]);
      expect(await overflowOf(page)).toBe(0);
    }),
  );
});
