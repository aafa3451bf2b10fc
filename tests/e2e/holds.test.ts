import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Child } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { startLocks } from '../support/locks';
import { memberKinds, type MemberKind } from '../support/member';
import { otherClient } from '../support/other-client';
import { axeFaults } from './axe';
import { election, holders, makeHolders, splitTask } from './holders';
import { setScene, type Scene } from './scene';
import { readingEveryMs } from '@/lib/api/member-facts/reading-costs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { pagePaths } from '@/lib/queries/paths';

// Tests how an operator finds lock holders in the browser, with real kazoo locks on Apache's server and on ours.
let scene: Scene;
let locks: readonly Child[] = [];
const clients = new Map<MemberKind, ZooKeeperClient>();
beforeAll(async () => {
  scene = await setScene();
  for (const kind of memberKinds) {
    const client = otherClient(scene.members[kind].port, 30_000);
    clients.set(kind, client);
    await makeHolders(client);
    // Create these before any page lists the locks, because the list is cached for a few seconds.
    await client.create('/jobs', null, openAcl, 'persistent');
    await client.create('/jobs/lock-', Buffer.from('worker-7'), openAcl, 'ephemeralSequential');
    await client.create('/hiveserver2', null, openAcl, 'persistent');
    const instance = '/hiveserver2/serverUri=hive1.example:10000;version=3.1.3;sequence=';
    await client.create(instance, null, openAcl, 'ephemeralSequential');
  }
  locks = await Promise.all(memberKinds.map((kind) => startLocks(scene.members[kind].address, '/locks')));
  // The console may have read the sessions in the meantime, and would serve that cached result to the first page.
  await scene.console.advance(readingEveryMs);
});
afterAll(async () => {
  for (const client of clients.values()) client.close();
  await Promise.all(locks.map((child) => child.stop()));
  await scene?.stop();
});

async function inPage(url: string, work: (page: Page) => Promise<void>): Promise<void> {
  const { page, faults, close } = await scene.open();
  try {
    await page.goto(`${scene.console.url}${url}`);
    await work(page);
    expect(await axeFaults(page)).toEqual([]);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}

/** Opens a path through the command palette, from any page. */
async function goByPalette(page: Page, path: string): Promise<void> {
  // The page is drawn after its load event, and has no shortcuts until then.
  await page.getByRole('banner').getByText('Live', { exact: true }).waitFor();
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog', { name: 'Command palette' });
  await palette.getByRole('combobox').and(page.locator(':focus')).waitFor();
  await page.keyboard.insertText(path);
  // The palette shows the readable name, and the stored one as its title.
  await palette.getByRole('option', { selected: true }).getByTitle(path).waitFor();
  await page.keyboard.press('Enter');
  await page.waitForURL(({ searchParams }) => searchParams.get('path') === path);
  await page.getByRole('tab', { name: 'Stat' }).waitFor();
}

describe.each(memberKinds)('against %s', (kind) => {
  /**
   * Returns the session id and znode name at a position in the lock's queue (the holder by default), according to the
   * server's `dump`.
   */
  async function inLine(place = 0): Promise<{ id: string; name: string }> {
    const lines = (await fourLetter(scene.members[kind].port, 'dump')).split('\n');
    const own = new RegExp(`/orders/[0-9a-f]{32}__lock__000000000${place}$`);
    const at = lines.findIndex((line) => own.test(line));
    // A session id is listed above its znodes, which can be in any order.
    const id = lines.slice(0, at).findLast((line) => line.startsWith('0x'))!;
    return { id: id.replace(':', ''), name: lines[at]!.slice(lines[at]!.lastIndexOf('/') + 1) };
  }

  test('an ephemeral znode links to its session, its client and the client’s other locks', async () => {
    const { id, name } = await inLine();
    await inPage(pagePaths.tree(kind, `/locks/orders/${name}`), async (page) => {
      const owner = page.getByRole('region', { name: 'Owner' });
      await owner.getByText(id).waitFor();
      await owner.getByRole('button', { name: 'Show owner' }).click();
      await owner.getByText(/^127\.0\.0\.1:\d+$/).waitFor();
      await owner.getByText(`on ${scene.members[kind].address}`).waitFor();
      await owner.getByText('4 other ephemerals').waitFor();
      await owner.getByRole('button', { name: 'Session details' }).click();
      await owner.getByTitle(/^\/locks\/left\//).waitFor();
      await owner.getByRole('link', { name: 'Open client page' }).click();
      await page.getByRole('heading', { name: `Session ${id}` }).waitFor();
      await page.getByRole('region', { name: 'Locks and elections' }).getByTitle('/locks/left').waitFor();
      await page.waitForFunction(() => document.querySelector('main .skeleton') === null);
    });
  });

  test('shows the owners of the leader and liveness znodes of Kafka, HBase and ClickHouse', async () => {
    const { value } = await clients.get(kind)!.exists('/kafka/controller');
    const id = formatSessionId(value!.ephemeralOwner);
    await inPage(pagePaths.overview(kind), async (page) => {
      for (const [path, value] of Object.entries(holders)) {
        await goByPalette(page, path);
        const owner = page.getByRole('region', { name: 'Owner' });
        await owner.getByText(id).waitFor();
        await owner.getByRole('button', { name: 'Show owner' }).click();
        await owner.getByText(/^127\.0\.0\.1:\d+$/).waitFor();
        await owner.getByText(`on ${scene.members[kind].address}`).waitFor();
        if (value.includes('{')) await page.getByText('"brokerid"').waitFor();
      }
      await goByPalette(page, splitTask);
      // HBase stores it as protobuf, and the page decodes it.
      await page.getByText(/OWNED/).first().waitFor();
      await page.goto(`${scene.console.url}${pagePaths.locks(kind, election)}`);
      await page.getByText('1 holder, 1 waiting').waitFor();
    });
  });

  test('sessions are found by decimal id, opened by keyboard, and grouped by host', async () => {
    const { id } = await inLine();
    await inPage(pagePaths.sessions(kind), async (page) => {
      const grid = page.getByRole('grid', { name: 'Sessions' });
      await grid.getByText(id).waitFor();
      await page.getByRole('searchbox').fill(BigInt(id).toString());
      await page.getByText(/^1 of \d+ sessions/).waitFor();
      await grid.focus();
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Enter');
      const detail = page.getByRole('region', { name: `Session ${id}` });
      await detail.getByTitle(/^\/locks\/orders\//).waitFor();
      await page.waitForURL(new RegExp(`id=${id}`));
      await page.reload();
      await detail.getByTitle(/^\/locks\/orders\//).waitFor();
      await page.getByRole('link', { name: 'Hosts' }).click();
      await page.getByRole('grid', { name: 'Hosts' }).getByText('127.0.0.1').waitFor();
    });
  });

  test('a lock shows its holder, its queue, the next waiter and what each waiter watches', async () => {
    const { id, name } = await inLine();
    await inPage(pagePaths.locks(kind, '/locks/orders'), async (page) => {
      const rows = page.getByRole('table').getByRole('row');
      await page.getByText('1 holder, 2 waiting').waitFor();
      expect(await rows.nth(1).innerText()).toMatch(new RegExp(`Holder[^]*${id}`));
      // The name is visually truncated in the middle, but a screen reader gets it whole.
      await rows.nth(1).getByRole('link', { name, exact: true }).waitFor();
      await rows
        .nth(2)
        .getByRole('link', { name: /__0000000001$/ })
        .waitFor();
      const client = rows.nth(1);
      await client.getByText(/^127\.0\.0\.1:\d+$/).waitFor();
      await client.getByText(`on ${scene.members[kind].address}`, { exact: true }).waitFor();
      await rows.nth(2).getByText('Next', { exact: true }).waitFor();
      await rows.nth(3).getByText('Waiting', { exact: true }).waitFor();
      await rows.nth(2).getByText('its predecessor', { exact: true }).waitFor();
      await rows.nth(3).getByText('its predecessor', { exact: true }).waitFor();
    });
  });

  test('the Locks tab lists all locks, and releases one whose holder is stuck', async () => {
    await inPage(pagePaths.locks(kind), async (page) => {
      const table = page.getByRole('region', { name: 'Locks and elections' });
      const row = (path: string) =>
        table.getByRole('row').filter({ has: page.getByRole('button', { name: path, exact: true }) });
      await row('/locks/orders').getByText('2 waiting').waitFor();
      await page.getByText('Deadlock: 2 sessions wait for each other').waitFor();
      await row('/jobs').getByText('worker-7').waitFor();
      await row('/jobs')
        .getByText(/^127\.0\.0\.1:\d+$/)
        .waitFor();
      const groups = page.getByRole('region', { name: 'Groups and registries' });
      await groups.getByRole('button', { name: '/hiveserver2' }).first().waitFor();
      expect(await row('/hiveserver2').count()).toBe(0);
      const dialog = page.getByRole('dialog', { name: 'Release this lock?' });
      // Two readers hold this lock, so releasing one does not let a waiter acquire it.
      await page.getByRole('button', { name: 'Release lock /locks/ledger' }).click();
      await dialog.getByText('others hold this lock too (2 are waiting)').waitFor();
      await dialog.getByRole('button', { name: 'Cancel' }).click();
      await page.getByRole('button', { name: 'Release lock /jobs' }).click();
      await dialog.getByText('/jobs/lock-0000000000').waitFor();
      await dialog.getByText('Nobody is waiting').waitFor();
      await dialog.getByLabel('Type lock-0000000000 to confirm').fill('lock-0000000000');
      await page.keyboard.press('Enter');
      await page.getByText('No locks or queues at /jobs').waitFor();
    });
    expect((await clients.get(kind)!.exists('/jobs/lock-0000000000')).value).toBe(null);
  });

  test('a search below a path finds the locks and the deadlock among them', async () => {
    await inPage(pagePaths.locks(kind, '/locks'), async (page) => {
      await page.getByText('No locks or queues at /locks').waitFor();
      await page.getByRole('button', { name: 'Search subtree' }).click();
      await page.getByText('Searched below /locks').waitFor();
      await page.getByText('Deadlock: 2 sessions wait for each other').waitFor();
      for (const found of ['orders', 'ledger', 'latch', 'election', 'seats', 'party']) {
        await page.getByRole('button', { name: `/locks/${found}`, exact: true }).waitFor();
      }
      expect(await page.getByRole('button', { name: '/locks/work' }).count()).toBe(0);
      await page.getByRole('button', { name: '/locks/ledger', exact: true }).click();
      await page.getByText('2 holders, 2 waiting').waitFor();
      // The owners are shown without another click.
      await page.getByRole('row').getByText(`on ${scene.members[kind].address}`).first().waitFor();
    });
  });

  test('lists watches, and shows how many sessions a change of a path would notify', async () => {
    // Only the next waiter watches this znode. No test has opened it in the tree, which would add a watch.
    const { name } = await inLine(1);
    await inPage(pagePaths.sessions(kind, { view: 'watches' }), async (page) => {
      await page.getByText(/\d+ watches by \d+ sessions on \d+ paths/).waitFor();
      await page.getByRole('searchbox').fill(name);
      await page.getByRole('grid').getByTitle(`/locks/orders/${name}`).click();
      await page.getByText('A change of this znode notifies 1 session.').waitFor();
    });
  });

  // This test must be last: the console keeps the tree's watches for a minute after the page closes.
  test('the plan for deleting an ephemeral znode explains the effect on its session', async () => {
    const { id, name } = await inLine();
    await inPage(pagePaths.tree(kind, `/locks/orders/${name}`), async (page) => {
      await page.getByRole('button', { name: 'More actions' }).click();
      await page.getByRole('menuitem', { name: 'Delete…' }).click();
      const plan = page.getByRole('dialog');
      await plan.getByText('Undo cannot restore this ephemeral znode').waitFor();
      await plan.getByRole('button', { name: 'Details' }).click();
      await plan.getByText(`session ${id}`).waitFor();
      await plan.getByText(/^The sessions stay open\./).waitFor();
      await plan.getByRole('button', { name: 'Cancel' }).click();
      await plan.waitFor({ state: 'detached' });
    });
  });
});
