import { beforeEach, expect, test } from 'vitest';
import * as user from '@/app/api/settings/users/[name]/route';
import * as all from '@/app/api/settings/watches/[id]/route';
import * as audit from '@/app/api/audit/route';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { accounts } from '@/lib/services/core/access/accounts';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { clusterWatches } from '@/lib/services/history/watches/cluster-watches';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { watchesOf } from '../../../../support/saved-watches';
import { serviceScenePerTest } from '../../../../support/service-scene';

const scene = serviceScenePerTest(
  'all-watches',
  (port) => [cluster('main', [port])],
  loginWith([
    { name: 'readers', who: ['*'], can: ['read'] },
    { name: 'admins', who: ['user:admin'], can: ['all'] },
  ]),
);
const headers = asUser('admin');
const params = { id: 'main' };
const list = async () => (await callRoute(all.GET, 'GET', 'main', { headers, params })).body.watches;
const end = (owner: string, path: string, caller = headers) =>
  callRoute(all.DELETE, 'DELETE', 'main', { headers: caller, params, query: { owner, path } });

async function addLee() {
  const { users, tokens } = accounts();
  await users.add('lee', 'a long enough password', []);
  const secret = tokens.add({
    name: 'own',
    owner: 'lee',
    way: 'password',
    groups: [],
    limits: null,
    ends: null,
  });
  return watchesOf('main', { authorization: `Bearer ${secret}` });
}

beforeEach(() => plant(scene.client, { '/a/x': '12345', '/b': '1' }));

test('an administrator sees the watches and streams of others with their cost, and ends them', async () => {
  const ann = watchesOf('main', asUser('ann'));
  const script = await ann.openChanges('path=/b');
  await script.untilCount('ready', 1);
  await ann.add({ path: '/a' });
  await expect.poll(list).toMatchObject([
    { user: 'user:ann', path: '/a', streams: null, znodes: 2, bytes: 5 },
    { user: 'user:ann', path: '/b', streams: 1, znodes: 1, bytes: 1 },
  ]);
  expect((await end('user:ann', '/a', asUser('rita'))).status).toBe(403);
  for (const { owner, path } of await list()) expect((await end(owner, path)).status).toBe(200);
  await script.ended;
  expect([await list(), (await ann.list()).watches]).toEqual([[], []]);
  const log = await callRoute(audit.GET, 'GET', 'main', { headers, query: { format: 'json' } });
  const ended = log.body.lines.filter(({ act, result }) => act === 'watchEnd' && result === 'done');
  expect(ended.map(({ who, path, details }) => `${who} ${path} ${String(details?.['name'])}`).sort()).toEqual(
    ['user:admin /a user:ann', 'user:admin /b user:ann'],
  );
  expect((await end('user:ann', '/a')).body.error!.message).toBe('"user:ann" has no watch of /a.');
});

test('the watches and streams of a removed user end', async () => {
  const lee = await addLee();
  await lee.add({ path: '/a' });
  const script = await lee.openChanges('path=/b');
  await script.untilCount('ready', 1);
  await callRoute(user.DELETE, 'DELETE', 'main', { headers, params: { name: 'lee' } });
  await script.ended;
  expect(await list()).toEqual([]);
  await expect.poll(() => clusterRecorder.made('main')!.hasWatcher).toBe(false);
});

test('a disabled user’s stream ends, and their watch reads nothing until they are enabled', async () => {
  const lee = await addLee();
  await lee.add({ path: '/a' });
  const script = await lee.openChanges('path=/b');
  await script.untilCount('ready', 1);
  const setDisabled = (isDisabled: boolean) =>
    callRoute(user.PUT, 'PUT', 'main', { headers, params: { name: 'lee' }, body: { isDisabled } });
  await setDisabled(true);
  await script.ended;
  expect(await list()).toMatchObject([{ path: '/a' }, { path: '/b' }]);
  expect(clusterRecorder.made('main')!.users.roots).toEqual([]);
  await setDisabled(false);
  expect(await lee.untilState('/a', 'active')).toMatchObject({ path: '/a' });
});

test('a new user gets no watches of one whom another process removed', async () => {
  await (await addLee()).add({ path: '/a' });
  accounts().users.remove('lee');
  accounts().tokens.removeAllOf('lee');
  expect((await (await addLee()).list()).watches).toEqual([]);
  clusterWatches.made('main')!.reload();
  expect(await list()).toEqual([]);
});

test('a watch of 0.7.0 is kept, and reads nothing, while its owner’s way to log in is switched off', async () => {
  const ann = watchesOf('main', asUser('ann'));
  await ann.add({ path: '/a' });
  journalDatabase().exec('UPDATE watches SET reader = NULL');
  const { settings } = consoleHost();
  const watches = clusterWatches(settings.clusters[0]!);
  watches.reload();
  const login = { ...settings.access.login!, proxy: null };
  await setConfiguredSettings({ ...settings, access: { ...settings.access, login } });
  watches.reload();
  expect([watches.all.length, clusterRecorder.made('main')!.users.roots]).toEqual([1, []]);
  await setConfiguredSettings(settings);
  expect(await ann.untilState('/a', 'active')).toMatchObject({ path: '/a' });
});
