import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { ops } from '@/lib/protocol/ops';
import { accounts } from '@/lib/services/core/access/accounts';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { clusterWatches } from '@/lib/services/history/watches/cluster-watches';
import { cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { watchesOf } from '../../../../support/saved-watches';
import { serviceScenePerTest } from '../../../../support/service-scene';

const readers = { name: 'readers', who: ['group:readers'], can: ['read'] };
const team = (...paths: string[]) => ({ name: 'team', who: ['user:ann'], on: { paths }, can: ['read'] });
const scene = serviceScenePerTest(
  'watch-access',
  (_, proxyPort) => [cluster('main', [proxyPort], { sessionTimeoutMs: 40_000 })],
  rulesWith([readers, team('/config/a/**', '/config/b/**')], {}),
);
const ann = watchesOf('main', asUser('ann'));
const rita = watchesOf('main', asUser('rita', 'readers'));

const set = (path: string, text: string) => scene.client.setData(path, Buffer.from(text), -1);
const reload = (roles: readonly unknown[], masked: readonly unknown[] = []) =>
  setConfiguredSettings({ ...consoleHost().settings, access: rulesWith(roles, { masked }) });

beforeEach(() => plant(scene.client, { '/config/a': '1', '/config/b': '1', '/config/hidden': '1' }));

test('each user has their own watches and read position, and sees only what their roles show', async () => {
  expect(await ann.add({ path: '/config' })).toMatchObject({ znodes: null });
  expect((await rita.list()).watches).toEqual([]);
  expect(await rita.add({ path: '/config' })).toMatchObject({ znodes: 4 });
  expect((await ann.put({ path: '/config/hidden' })).status).toBe(403);
  await Promise.all([set('/config/hidden', '2'), set('/config/a', '2')]);
  await rita.untilLine('set /config/a 1 → 2');
  expect(await ann.lines()).toEqual(['set /config/a 1 → 2']);
  expect((await ann.markSeen(Number.MAX_SAFE_INTEGER)).unread).toBe(0);
  expect((await rita.list()).unread).toBe(2);
  await set('/config/a', '3');
  await expect.poll(async () => (await ann.list()).unread).toBe(1);
  expect((await rita.put({ path: '/config', isMuted: true })).body).toMatchObject({ unread: 0 });
});

test('a page is notified only of changes that it may see', async () => {
  await Promise.all([ann, rita].map((user) => user.add({ path: '/config' })));
  const annsPage = await ann.openEvents();
  const ritasPage = await rita.openEvents();
  await set('/config/hidden', '2');
  await ritasPage.untilCount('watched', 1);
  await set('/config/a', '2');
  await ritasPage.untilCount('watched', 2);
  expect(await annsPage.untilCount('watched', 1)).toHaveLength(1);
});

test('a removed role and a new mask apply to earlier rows, to counts and to open streams', async () => {
  await ann.add({ path: '/config' });
  await ann.add({ path: '/config/b' });
  const script = await ann.openChanges('path=/config');
  await script.untilCount('ready', 1);
  await Promise.all([set('/config/a', 'secret'), set('/config/b', '2')]);
  await script.untilCount('change', 2);
  expect((await ann.list()).unread).toBe(2);
  await reload([readers, team('/config/a/**')], [{ paths: ['/config/a'] }]);
  expect(await ann.lines()).toEqual(['set /config/a masked']);
  expect(await ann.list()).toMatchObject({
    unread: 1,
    watches: [{ state: 'active' }, { state: 'hidden', unread: 0 }],
  });
  await Promise.all([set('/config/a', 'later'), set('/config/b', '3')]);
  await script.ended;
  expect(script.all('change')).toHaveLength(2);
  const resumed = await ann.openChanges('path=/config', { 'last-event-id': script.all('ready')[0]!.id! });
  const masked = { path: '/config/a', old: { omitted: 'masked' }, new: { omitted: 'masked' } };
  expect((await resumed.untilCount('change', 2)).map(({ data }) => data)).toMatchObject([masked, masked]);
  expect(resumed.text()).not.toMatch(/secret|later|config\/b/);
});

test('a limited token has its user’s watches only within its own paths', async () => {
  await rita.add({ path: '/config/a' });
  await rita.add({ path: '/config/hidden' });
  const limits = { can: ['read' as const], clusters: null, paths: ['/config/a/**'] };
  const secret = accounts().tokens.add({
    name: 'ci',
    owner: 'rita',
    groups: ['readers'],
    limits,
    ends: null,
  });
  const token = watchesOf('main', { authorization: `Bearer ${secret}` });
  expect((await token.remove('/config/hidden')).watches.map(({ path }) => path)).toEqual(['/config/a']);
  expect((await rita.list()).watches).toHaveLength(2);
});

/** Returns the texts that are in a file of the console. */
function onDisk(...texts: string[]): string[] {
  const files = readdirSync(consoleHost().settings.dataDir, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile() && one.parentPath.includes('recorder'))
    .map((one) => readFileSync(join(one.parentPath, one.name)));
  return texts.filter((text) => files.some((file) => file.includes(text)));
}

const watches = () => clusterWatches(consoleHost().settings.clusters[0]!);
const untilZnodes = (count: number) =>
  expect.poll(() => watches().statusOf(watches().all[0]!)).toMatchObject({ state: 'active', znodes: count });

test('a watch and a stream read and store only what their owner may read', async () => {
  await Promise.all([set('/config', 'of-parent'), set('/config/hidden', 'of-others')]);
  const sent: Buffer[] = [];
  scene.proxy.onFrame((frame) => void sent.push(frame));
  await ann.add({ path: '/' });
  const script = await ann.openChanges('path=/config');
  await script.untilCount('ready', 1);
  await set('/config/hidden', 'of-others-2');
  await set('/config/a', 'of-ann');
  await ann.untilLine('set /config/a 1 → of-ann');
  await script.untilCount('change', 1);
  expect(onDisk('of-parent', 'of-others', 'of-ann')).toEqual(['of-ann']);
  expect(sent.filter((frame) => frame.includes('/config/hidden'))).toEqual([]);
});

test('a limited user gets no change of an ancestor, although another user’s watch records it', async () => {
  await Promise.all([ann, rita].map((user) => user.add({ path: '/config' })));
  const script = await ann.openChanges('path=/config');
  await script.untilCount('ready', 1);
  await set('/config', 'parent');
  await expect.poll(async () => (await rita.list()).unread).toBe(1);
  await set('/config/a', '2');
  await ann.untilLine('set /config/a 1 → 2');
  expect(await ann.lines()).toHaveLength(1);
  expect((await ann.list()).unread).toBe(1);
  expect((await script.untilCount('change', 1))[0]!.data.path).toBe('/config/a');
});

test('the changes of a muted watch do not become unread when it is unmuted', async () => {
  await rita.add({ path: '/config', isMuted: true });
  await set('/config/a', '2');
  await rita.untilLine('set /config/a 1 → 2');
  expect((await rita.put({ path: '/config', isMuted: false })).body).toMatchObject({ unread: 0 });
  await set('/config/a', '3');
  await rita.untilLine('set /config/a 2 → 3');
  expect((await rita.list()).unread).toBe(1);
});

test('a watch follows its owner’s roles while they are away, and their groups when they return', async () => {
  await ann.add({ path: '/config' });
  await untilZnodes(2);
  await reload([readers, team('/config/a/**')]);
  await untilZnodes(1);
  await watchesOf('main', asUser('ann', 'readers')).list();
  await untilZnodes(4);
});

test('a * in a role covers the children that exist, and later ones after the next check', async () => {
  await plant(scene.client, { '/config/a/open': '1', '/config/a/key': 'of-others' });
  await reload([team('/config/*/open/**')]);
  await ann.add({ path: '/' });
  await untilZnodes(1);
  await plant(scene.client, { '/config/new/open': '1' });
  watches().maintain();
  await untilZnodes(2);
  await set('/config/new/open', 'of-ann');
  await ann.untilLine('set /config/new/open 1 → of-ann');
  expect(onDisk('of-others', 'of-ann')).toEqual(['of-ann']);
});

test('a watch of 0.7.0 covers what any group could give its owner, until they return', async () => {
  await ann.add({ path: '/config' });
  journalDatabase().exec('UPDATE watches SET reader = NULL');
  watches().reload();
  await untilZnodes(4);
  await reload([{ ...readers, who: ['user:rita'] }, team('/config/a/**')]);
  await untilZnodes(1);
  await reload([readers, team('/config/a/**')]);
  await untilZnodes(4);
  await ann.list();
  await untilZnodes(1);
});

test('a hundred users with the same watch send the members what one user does', async () => {
  const names = new Map<number, string>(Object.entries(ops).map(([name, { code }]) => [code, name]));
  let requests: string[] = [];
  scene.proxy.onFrame((frame) => void requests.push(names.get(frame.readInt32BE(4)) ?? 'other'));
  const change = async (
    users: readonly (typeof rita)[],
    before: string,
    after: string,
  ): Promise<string[]> => {
    requests = [];
    for (const user of users) {
      await user.add({ path: '/config' });
      // Real requests arrive over sockets, so the sessions get a turn between them.
      await setImmediate();
    }
    await set('/config/a', after);
    for (const user of users) await user.untilLine(`set /config/a ${before} → ${after}`);
    return requests.filter((name) => name !== 'ping');
  };
  // The shared session reads a few znodes when it opens.
  await clusterSession(consoleHost().settings.clusters[0]!).use().sync('/');
  await lineageOf('main').wasReplacedSince(0);
  await change([rita], '1', '2');
  expect(await change([rita], '2', '3')).toEqual(['getData', 'getACL']);
  const users = Array.from({ length: 100 }, (_, n) => watchesOf('main', asUser(`u${n}`, 'readers')));
  expect(await change(users, '3', '4')).toEqual(['getData', 'getACL']);
});
