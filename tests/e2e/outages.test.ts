import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { MemberNetwork } from '../faults/network';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { otherClient } from '../support/other-client';
import { mountSmallDisk, type SmallDisk } from '../support/small-disk';
import { startTcpProxy } from '../support/tcp-proxy';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { bundledCluster, pageUrl, problemsOn } from './pages';

// Members fail (Apache's and ours), and a client dies while it holds a lock. The page must explain what happened.

// Apache exits if it is elected with a full disk. Of members with the same zxid, the one with the lowest id is never elected.
const smallId = 1;
let home: string;
let smallDisk: SmallDisk;
let network: MemberNetwork;
let ensemble: MixedEnsemble;
let console: RunningConsole;
let cluster: string;
let browser: Browser;

beforeAll(async () => {
  home = await tempDir('outages');
  smallDisk = mountSmallDisk(path.join(home, `data${smallId}`), 160);
  network = new MemberNetwork(3);
  ensemble = await MixedEnsemble.start({
    home,
    kinds: ['apache', 'zoodeck', 'apache'],
    hostOf: (id) => network.address(id),
    wrap: (id) => network.wrap(id),
    config: { maxSessionTimeout: 120_000 },
  });
  const connect = ensemble.members.map(({ address }) => address).join(',');
  console = await startConsole({ connect, env: { ZOODECK_SAMPLE_SECONDS: '2' } });
  cluster = await bundledCluster(console.url);
  browser = await launchBrowser();
});
afterAll(async () => {
  await browser?.close();
  await console?.stop();
  await ensemble?.stop();
  network?.remove();
  smallDisk?.unmount();
  await removeDir(home);
});

async function open(name: 'overview' | 'members'): Promise<{ page: Page; end: () => Promise<void> }> {
  const { page, faults, close } = await openPage(browser);
  await page.goto(pageUrl(console.url, cluster, name));
  const end = async () => {
    expect(faults).toEqual([]);
    await close();
  };
  return { page, end };
}

/** Returns the newest row of the leader list that contains this text about the previous leader. */
const cause = (page: Page, text: string) =>
  page.getByRole('list', { name: 'Leaders' }).getByRole('listitem').filter({ hasText: text }).first();

const others = (member: EnsembleMember) => ensemble.members.filter((one) => one !== member);

test('a lock shows that its holder is disconnected, and how many are waiting', async () => {
  const client = ensemble.client([1]);
  await client.create('/locks', null, openAcl, 'persistent');
  const { port, host } = ensemble.member(3);
  const proxy = await startTcpProxy(port, host);
  const holder = otherClient(proxy.port, 120_000);
  try {
    await holder.create('/locks/lock-', null, openAcl, 'ephemeralSequential');
    await client.create('/locks/lock-', null, openAcl, 'ephemeralSequential');
    proxy.refuse(true);
    proxy.cut();
    const { page, end } = await open('overview');
    await page.getByRole('navigation').first().getByRole('link', { name: 'Clients' }).click();
    await page.getByRole('navigation', { name: 'Clients' }).getByRole('link', { name: 'Locks' }).click();
    const row = page.getByRole('row').filter({ hasText: '/locks' });
    await row.getByText('not connected').waitFor();
    await row.getByText('1 waiting').waitFor();
    // On a phone, the same row fits the screen.
    await page.setViewportSize({ width: 390, height: 844 });
    for (const text of ['not connected', '1 waiting']) {
      const box = await row.getByText(text).boundingBox();
      expect(box!.x + box!.width).toBeLessThanOrEqual(390);
    }
    await end();
  } finally {
    holder.close();
    await proxy.stop();
  }
});

test('shows each election’s cause: the leader hung, exited, restarted, was cut off or lost quorum', async () => {
  const { page, end } = await open('members');
  const hung = await ensemble.leader();
  hung.suspend();
  await cause(page, `zk${hung.id} hung`).waitFor();
  hung.resume();
  await ensemble.allServing();

  const ended = await ensemble.leader();
  await ended.kill();
  await cause(page, `The process of zk${ended.id} ended.`).waitFor();
  await ended.start();
  await cause(page, `zk${ended.id} restarted.`).waitFor();
  await ensemble.allServing();

  const far = await ensemble.leader();
  for (const node of [0, ...others(far).map(({ id }) => id)]) {
    network.lose(node, far.id);
    network.lose(far.id, node);
  }
  await cause(page, `zk${far.id} could not be reached`).waitFor();
  network.heal();
  await ensemble.allServing();

  const alone = await ensemble.leader();
  for (const member of others(alone)) member.suspend();
  await page.getByRole('list', { name: 'Leaders' }).getByText('No leader found').waitFor();
  for (const member of others(alone)) member.resume();
  await cause(page, `zk${alone.id} lost contact with the majority.`).waitFor();
  await end();
});

test('names a member with a full disk, and lists the missing voter after quorum loss', async () => {
  const { page, end } = await open('overview');
  await ensemble.allServing();
  const small = ensemble.member(smallId);
  if ((await ensemble.leader()) === small) {
    small.suspend();
    await until('another member leads', async () => {
      const roles = await Promise.all(others(small).map((member) => member.role()));
      return roles.includes('leader') || undefined;
    });
    small.resume();
    await until('it follows', async () => (await small.role()) === 'follower' || undefined);
  }
  const client = ensemble.client([2, 3]);
  await client.create('/filler', null, openAcl, 'persistent');
  smallDisk.fill();
  // The space that the member preallocated for its log is still free.
  while ((await small.role()) !== null) await client.setData('/filler', Buffer.alloc(100_000), -1);
  const full = problemsOn(page, 'notServing');
  await full.waitFor();
  await page.getByRole('status').getByText(`zk${small.id} is running, but does not serve clients`).waitFor();
  await full.getByRole('button', { expanded: false }).click();
  await full.getByText('Run df on dataDir and dataLogDir.').waitFor();

  const last = ensemble.member(3);
  await last.kill();
  await page.getByText('Writes fail: the members have no leader').first().waitFor();
  const first = page.getByRole('listitem').filter({ hasText: 'last seen at zxid' }).first();
  await first.getByText(last.address).waitFor();
  await end();
});
