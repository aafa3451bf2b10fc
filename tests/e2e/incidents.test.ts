import type { Browser, Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { createChildren } from '../support/other-client';
import { rememberHour } from '../support/past';
import { createSlowDisk, type SlowDisk } from '../support/slow-disk';
import { bundledCluster, pageUrl, problemsOn } from './pages';

// Stages incidents on real members (ours and Apache's) while a client writes. The overview must name the cause.
const slowId = 1;

let slowDisk: SlowDisk;
let ensemble: MixedEnsemble;
let console: RunningConsole;
let cluster: string;
let browser: Browser;
let client: ZooKeeperClient;
let isWriting = true;
let writing: Promise<void>;

async function writeOn(): Promise<void> {
  while (isWriting) await client.setData('/busy', Buffer.from('x'), -1).catch(() => undefined);
}

beforeAll(async () => {
  slowDisk = await createSlowDisk();
  await slowDisk.setDelay(700);
  const onSlowDisk = ['env', ...Object.entries(slowDisk.env).map(([name, value]) => `${name}=${value}`)];
  ensemble = await MixedEnsemble.start({
    kinds: ['zoodeck', 'apache', 'apache'],
    isSteady: true,
    wrap: (id) => (id === slowId ? onSlowDisk : []),
  });
  client = ensemble.client([2, 3]);
  await client.create('/busy', null, openAcl, 'persistent');
  writing = writeOn();
  const connect = ensemble.members.map(({ address }) => address).join(',');
  console = await startConsole({ connect, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  cluster = await bundledCluster(console.url);
  await rememberHour(console, cluster, ensemble.member(2).address, { connections: 4, znodes: 12 });
  browser = await sharedBrowser();
});
afterAll(async () => {
  isWriting = false;
  await writing;
  await closePages();
  await console?.stop();
  await ensemble?.stop();
  await slowDisk?.remove();
});

const expand = (problem: Locator) =>
  problem.getByRole('button', { expanded: false }).click({ timeout: 90_000 });

test('the overview names a slow disk and a hanging member, with advice', async () => {
  const { page, faults, close } = await openPage(browser);
  const [slow, , third] = ensemble.members;
  await page.goto(pageUrl(console.url, cluster, 'overview'));
  const disk = problemsOn(page, 'slowDisk').first();
  await expand(disk);
  await page.getByText(`Writes are slow: zk${slow!.id} takes`).first().waitFor();
  await disk.getByText('Check this disk').waitFor({ timeout: 60_000 });
  expect(await disk.getByRole('link', { name: 'Open metrics' }).getAttribute('href')).toContain('/metrics?');
  let isHeld = false;
  const pulse = setInterval(() => {
    if (isHeld) third!.resume();
    else third!.suspend();
    isHeld = !isHeld;
  }, 900);
  try {
    const hang = problemsOn(page, 'hangs').first();
    await expand(hang);
    await page
      .getByText(new RegExp(`^zk${third!.id} takes .* to respond`))
      .first()
      .waitFor();
    await hang.getByText('Check its garbage collection, memory and CPU.').waitFor({ timeout: 90_000 });
  } finally {
    clearInterval(pulse);
    third!.resume();
  }
  expect(faults).toEqual([]);
  await close();
});

test('reports a watch storm, leaked sessions and a growing queue with their path and client', async () => {
  const { page, faults, close } = await openPage(browser);
  await client.create('/config', null, openAcl, 'persistent');
  await client.create('/queue', null, openAcl, 'persistent');
  const producer = ensemble.client([3]);
  const setter = ensemble.client([3]);
  const leaked = Array.from({ length: 210 }, () => ensemble.client([2], 40_000));
  await Promise.all(leaked.map((one) => one.addWatch('/config', 'persistent')));
  const names = Array.from({ length: 50_100 }, (_, index) => `item-${index}`);
  await createChildren(producer, '/queue', names);
  // A storm needs 10 changes a second. A busy process drops ticks of a timer, so each tick sends all that are due at 20 a second.
  let dueAt = performance.now();
  const changes = setInterval(() => {
    for (; dueAt <= performance.now(); dueAt += 50)
      void setter.setData('/config', Buffer.from('x'), -1).catch(() => undefined);
    void producer.create('/queue/more-', null, openAcl, 'persistentSequential').catch(() => undefined);
  }, 80);
  try {
    await page.goto(pageUrl(console.url, cluster, 'overview'));
    const leak = problemsOn(page, 'moreConnections');
    await expand(leak);
    await page.getByText('Connections grew from 4 to').waitFor();
    await leak.getByText(/\d+ of them belong to 127\.0\.0\.1\./).waitFor({ timeout: 60_000 });
    const storm = problemsOn(page).filter({ hasText: 'notifications per second' }).first();
    await expand(storm);
    await storm
      .getByText(/\/config changes .* times per second and has 210 watches/)
      .waitFor({ timeout: 60_000 });
    const writer = storm
      .getByText(/127\.0\.0\.1:\d+ writes there\./)
      .getByRole('link')
      .last();
    const growth = problemsOn(page, 'moreZnodes');
    await expand(growth);
    await page.getByText('Znodes grew from 12 to').waitFor();
    await growth.getByText(/new znodes are below \/queue\. .* writes there\./).waitFor({ timeout: 60_000 });
    await growth.getByRole('button', { name: 'What changed?' }).click();
    const moved = page.getByRole('dialog').getByRole('list', { name: 'Metrics that moved most' });
    await moved.getByText('Znodes', { exact: true }).waitFor({ timeout: 60_000 });
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    // The console may need all four of its searches to identify the writer.
    await writer.click({ timeout: 150_000 });
    await page.waitForURL(
      `${console.url}${pagePaths.client(cluster, { session: formatSessionId(setter.status.sessionId!) })}`,
    );
  } finally {
    clearInterval(changes);
  }
  expect(faults).toEqual([]);
  await close();
});
