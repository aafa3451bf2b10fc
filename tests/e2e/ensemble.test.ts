import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { fourLetter } from '../support/four-letter';
import { Writer } from '../support/writer';
import { axeFaults } from './axe';
import { bundledCluster, liveIndicator, pageUrl, problemsOn } from './pages';

// Three Apache servers and `--connect`: the setup that most operators have.
let ensemble: Ensemble;
let console: RunningConsole;
let browser: Browser;
beforeAll(async () => {
  ensemble = await startApacheEnsemble(3);
  console = await startConsole({ connect: ensemble.address, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  browser = await sharedBrowser();
});
afterAll(async () => {
  await closePages();
  await console?.stop();
  await ensemble?.stop();
});

/** The start time of the restart in the first test, as a URL query. */
let since = '';
let killed: Ensemble['members'] = [];
const patiently = { timeout: 60_000 };

test('the Members page compares the members, lists CVEs and shows the restart order', async () => {
  const writer = new Writer(ensemble.members[0]!.port);
  // A digest is logged every 128 transactions. Each writer call causes three, including its session.
  await writer.create('/digests');
  await Promise.all(Array.from({ length: 45 }, (_, index) => writer.create(`/digests/${index}`)));
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'members'));
  await page.getByText('All members have the same data').waitFor();
  await page.getByText('The connection string matches the ensemble').waitFor();
  await page.getByText('All members have the same settings').waitFor();
  await page.getByRole('switch', { name: 'Show all settings' }).click();
  const drift = page.getByRole('region', { name: 'Settings', exact: true });
  expect(await drift.getByRole('row').filter({ hasText: 'tickTime' }).getByText('2000').count()).toBe(3);
  await page.getByText('No member is slower than the others').waitFor();
  const note = page.getByRole('region', { name: 'Support and CVEs' });
  await note.getByText('The 3.8 series is supported.').waitFor();
  await note.getByText(/CVEs apply to 3\.8\.0/).waitFor();
  expect(await note.getByRole('listitem').count()).toBe(0);
  await note.getByRole('button', { name: 'Show details' }).click();
  const cve = (id: string) =>
    note.getByRole('listitem').filter({ has: page.getByRole('link', { name: id }) });
  expect(await cve('CVE-2024-23944').innerText()).toMatch(/Applies[^]*Fixed in 3\.8\.4, 3\.9\.2/);
  // Only the AdminServer reports this setting, and these members have none.
  expect(await cve('CVE-2023-44981').innerText()).toMatch(/May apply[^]*quorum\.auth\.enableSasl=true/);
  expect(await page.getByRole('region', { name: 'Members', exact: true }).getByRole('row').count()).toBe(4);
  await page.getByRole('button', { name: 'Restart members' }).click();
  await page.getByRole('dialog').getByRole('listitem').nth(2).filter({ hasText: 'Leader' }).waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  since = `?since=${Date.now()}`;
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('a member in the diagram links to its page, with its charts, clients and settings', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'overview'));
  await page
    .getByRole('region', { name: 'Ensemble', exact: true })
    .getByRole('link', { name: 'zk2' })
    .click();
  await page.getByRole('heading', { level: 1, name: 'zk2' }).waitFor();
  await page.getByText(ensemble.members[1]!.address, { exact: true }).first().waitFor();
  await page.getByRole('button', { name: 'Copy address of zk2' }).waitFor();
  await page.getByText('server.2', { exact: true }).first().waitFor();
  for (const name of ['Requests', 'Clients', 'Settings'])
    await page.getByRole('main').getByRole('heading', { name, exact: true }).waitFor();
  await page.getByRole('button', { name: 'tickTime', exact: true }).waitFor();
  await page.locator('.skeleton').first().waitFor({ state: 'detached' });
  expect(await axeFaults(page)).toEqual([]);
  await page.goto(`${console.url}${pagePaths.member(await bundledCluster(console.url), 'gone:2181')}`);
  await page.getByText('This cluster has no such member').waitFor();
  expect(faults).toEqual([]);
  await close();
});

test('a log pasted on a member’s page is explained, and its HTML is shown as text', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(
    console.url + pagePaths.member(await bundledCluster(console.url), ensemble.members[0]!.address),
  );
  const panel = page.getByRole('region', { name: 'Log', exact: true });
  await page.getByText('server.1', { exact: true }).first().waitFor();
  await page.getByRole('button', { name: 'Analyze a log' }).click();
  await panel.getByText('Set “logs” for this cluster').waitFor();
  const line = '2026-01-05 03:00:00,000 [myid:7] - ERROR [<img src=x>:Z@1] - Severe unrecoverable error';
  await panel.getByRole('textbox').fill(`${line}\njava.io.IOException: No space left on device\n`);
  await panel.getByText('The disk is full').waitFor();
  await panel.getByText('<img src=x>').waitFor();
  await panel.getByText('This log is from server.7').waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await panel.getByRole('button', { name: 'Discard pasted log' }).click();
  await panel.getByText('The disk is full').waitFor({ state: 'detached' });
  expect(faults).toEqual([]);
  await close();
});

test('the overview shows the roles, a member that hangs, and the quorum after a member is lost', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'overview'));
  const health = page.getByRole('region', { name: 'Health' });
  const picture = page.getByRole('region', { name: 'Ensemble', exact: true });
  const rows = page.getByRole('region', { name: 'Members', exact: true }).getByRole('row');
  await health.getByText('3 of 3').waitFor();
  for (const [name, count] of [
    ['Leader', 1],
    ['Follower', 2],
  ] as const) {
    await expect.poll(() => rows.filter({ hasText: name }).count(), patiently).toBe(count);
    await expect.poll(() => picture.getByRole('link', { name }).count(), patiently).toBe(count);
  }
  await health.and(page.locator('[data-verdict=safe]')).waitFor();
  await health.getByRole('button', { name: 'Show evidence' }).click();
  const criteria = health.getByRole('list', { name: 'Health criteria' }).getByRole('listitem');
  await expect.poll(() => criteria.filter({ hasText: /^\w+ met / }).count(), patiently).toBe(5);
  expect(await axeFaults(page)).toEqual([]);
  const lost = ensemble.members[0]!;
  const problem = problemsOn(page, 'memberDown');
  process.kill(lost.child.pid, 'SIGSTOP');
  await problem.getByRole('button', { name: /zk1 does not answer.*it accepts connections/ }).click();
  await problem.getByText('did not answer within 2000 ms: it hangs').waitFor();
  await picture.getByRole('link', { name: 'zk1, Down' }).waitFor();
  // The tree is still available through the other members.
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'tree', '/digests'));
  await page.getByRole('treeitem', { selected: true }).waitFor();
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'overview'));
  await lost.kill();
  await problem.getByRole('button', { name: /zk1 does not answer.*its port refuses connections/ }).click();
  await health.getByText('Writes stop if one more voter fails.').waitFor();
  await health.getByText('zk1 does not answer. Writes work on 2 of 3 voters.').waitFor();
  await problem.getByRole('link', { name: 'Open member' }).click();
  await page.getByRole('heading', { level: 1, name: 'zk1' }).waitFor();
  await page
    .getByText(/^zk1 stopped answering/)
    .first()
    .waitFor();
  // A member that is down gets no advice on its settings.
  await page.getByRole('link', { name: 'All members' }).click();
  await page.getByText('These results say nothing about the present state of zk1').waitFor();
  await page.getByRole('link', { name: 'Guided recovery' }).waitFor();
  expect(await page.getByText('digest.enabled=true').count()).toBe(0);
  expect(faults).toEqual([]);
  await close();
});

test('lists an election with its cause and write downtime, and reports a lost quorum', async () => {
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'overview'));
  await ensemble.members[0]!.restart();
  await page.getByText('3 of 3').first().waitFor({ timeout: 60_000 });
  // Members that were restarted in the meantime are marked as done.
  await page.goto(`${pageUrl(console.url, await bundledCluster(console.url), 'members')}${since}`);
  const steps = page.getByRole('list', { name: 'Order' }).getByRole('listitem');
  await steps.filter({ hasText: ensemble.members[0]!.address }).getByText('restarted').waitFor();
  const leading = await Promise.all(
    ensemble.members.map(async ({ port }) => /^Mode: leader$/m.test(await fourLetter(port, 'srvr'))),
  );
  const leader = ensemble.members[leading.indexOf(true)]!;
  await leader.kill();
  const newest = page.getByRole('list', { name: 'Leaders' }).getByRole('listitem').first();
  const ended = newest.filter({ hasText: `The process of zk${leading.indexOf(true) + 1} ended.` });
  await ended.getByText('No writes for').waitFor({ timeout: 60_000 });
  await page.goto(pageUrl(console.url, await bundledCluster(console.url), 'overview'));
  await page.getByRole('button', { name: 'An election made' }).click();
  await page.getByText(`The process of zk${leading.indexOf(true) + 1} ended.`).waitFor();
  const other = ensemble.members.find((member) => member !== leader)!;
  await other.kill();
  killed = [leader, other];
  await page
    .getByRole('status')
    .getByText('Writes fail: only 1 of 3 voters are up')
    .waitFor({ timeout: 60_000 });
  await page.locator('[data-verdict=stopped]').waitFor();
  await page.getByRole('region', { name: 'Ensemble', exact: true }).getByText('Electing a leader').waitFor();
  await page.locator('.skeleton').first().waitFor({ state: 'detached' });
  expect(await axeFaults(page)).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('Metrics marks the lost quorum, and Members drops its warnings when the members are back', async () => {
  const { page, faults, close } = await openPage(browser);
  const url = pageUrl(console.url, await bundledCluster(console.url), 'metrics');
  await page.goto(url);
  await page.getByRole('group', { name: 'Members' }).getByText('no data').nth(2).waitFor();
  await page.goto(`${url}?at=${Date.now()}`);
  await page.locator('svg.recharts-surface').getByText('No leader').last().waitFor();
  await page.getByRole('region', { name: 'Who causes the load?' }).getByText('had no leader').waitFor();
  await page.getByRole('link', { name: 'Members', exact: true }).click();
  const warning = page.getByText('did not report everything');
  await warning.waitFor();
  await Promise.all(killed.map((member) => member.restart()));
  await page.getByText('3 of 3 up').waitFor();
  await warning.waitFor({ state: 'detached' });
  // The figures of a pinned time are not live, although the charts move on.
  await page.goBack();
  await liveIndicator(page, 'past').waitFor();
  await page.getByRole('button', { name: 'Back to now' }).click();
  await liveIndicator(page, 'live').waitFor();
  expect(faults).toEqual([]);
  await close();
});
