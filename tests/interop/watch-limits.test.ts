import { expect, onTestFinished, test } from 'vitest';
import { watchLimits } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../support/connect';
import { cluster, startServices } from '../support/console-host';
import { startMember, type ServerKind } from '../support/member';
import { createChildren } from '../support/other-client';
import { watchesOf } from '../support/saved-watches';

/** Watches of large subtrees on Apache's servers. */

const me = watchesOf('main');
const folderSize = 100;

async function start(kind: ServerKind): Promise<ZooKeeperClient> {
  const member = await startMember(kind, { config: { forceSync: 'no' } });
  const host = startServices([cluster('main', [member.port], { sessionTimeoutMs: 30_000 })]);
  const client = connectTo(member.port, { sessionTimeoutMs: 30_000 });
  onTestFinished(async () => {
    await client.close();
    await host.stop();
    await member.stop();
  });
  return client;
}

/** Creates this many znodes below a new root, and returns the leaves. The value of each is the name of its folder. */
async function plantTree(client: ZooKeeperClient, root: string, count: number): Promise<string[]> {
  const names = Array.from({ length: folderSize - 1 }, (_, index) => `n${index}`);
  const folders = Array.from({ length: count / folderSize }, (_, index) => `f${index}`);
  await client.create(root, null, openAcl, 'persistent');
  await createChildren(client, root, folders);
  for (const folder of folders) await createChildren(client, `${root}/${folder}`, names, Buffer.from(folder));
  return folders.flatMap((folder) => names.map((name) => `${root}/${folder}/${name}`));
}

async function expectOldValues(client: ZooKeeperClient, root: string, count: number): Promise<void> {
  const leaves = await plantTree(client, root, count);
  expect(await me.add({ path: root })).toMatchObject({ znodes: count + 1, leavesOut: null });
  // Every folder has some, and the last znode is among them.
  const changed = leaves.filter((_, index) => (leaves.length - 1 - index) % 20 === 0);
  await Promise.all(changed.map((path) => client.setData(path, Buffer.from('new'), -1)));
  const lines = changed.map((path) => `set ${path} ${path.split('/')[2]} → new`);
  await expect.poll(async () => (await me.lines(root)).toSorted()).toEqual(lines.toSorted());
}

test('on 3.4.10, 2,000 znodes have old values, and a subtree above the limit says what it leaves out', async () => {
  const client = await start('apache 3.4');
  await expectOldValues(client, '/fits', 2_000);
  const limit = watchLimits.oneTimeZnodes;
  await plantTree(client, '/large', limit + folderSize);
  const { leavesOut } = await me.add({ path: '/large' });
  expect(leavesOut).toEqual({ what: 'changes', limit, unit: 'znodes', isShared: false });
  await client.setData('/large/f0/n0', Buffer.from('new'), -1);
  await me.untilLine('set /large/f0/n0 f0 → new', '/large');
});

test('on 3.9, 10,000 znodes have old values', async () => {
  await expectOldValues(await start('apache 3.9'), '/fits', 10_000);
});
