import { beforeEach, expect, test } from 'vitest';
import { isApiError } from '@/lib/api/errors';
import { lockListResponse, locksResponse, scanFoundMax, scanView, type ScanView } from '@/lib/api/locks';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl, permissions } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { cancelLockScan, readLockScan, startLockScan } from '@/lib/services/ensemble/locks/lock-scans';
import { listLocks } from '@/lib/services/ensemble/locks/lock-list';
import { readLocks } from '@/lib/services/ensemble/locks/locks';
import { readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { cluster as settings } from '../../../../support/console-host';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

// Locks created by two sessions of the console's own client on a real server.
let one: ClusterSettings;
let two: ClusterSettings;
const scene = serviceScenePerTest('locks', (port) => {
  one = settings('one', [port]);
  two = settings('two', [port]);
  return [one, two];
});

const make = async (by: ClusterSettings, path: string, mode: 'persistent' | 'ephemeralSequential') =>
  (await clusterSession(by).use().create(path, null, openAcl, mode)).value.path;

beforeEach(async () => {
  for (const path of ['/app', '/app/a', '/app/b', '/app/deep', '/app/deep/c', '/other'])
    await make(one, path, 'persistent');
  await make(one, '/app/a/lock-', 'ephemeralSequential');
  await make(two, '/app/b/lock-', 'ephemeralSequential');
  await make(two, '/app/a/lock-', 'ephemeralSequential');
  await make(one, '/app/b/lock-', 'ephemeralSequential');
  await make(one, '/app/deep/c/n_', 'ephemeralSequential');
  await clusterSession(one).use().setData('/app/a/lock-0000000000', Buffer.from('worker 7'), -1);
});

const idOf = (cluster: ClusterSettings) => clusterSession(cluster).view().sessionId;

test('derives the holder, the queue and the next in line from the children alone', async () => {
  const locks = locksResponse.parse(await readLocks(one, '/app/a'));
  expect(locks).toMatchObject({ children: 2, recognised: 2, sessionsAt: null, watchesAt: null });
  expect(locks.queues).toHaveLength(1);
  const [holder, next] = locks.queues[0]!.entries;
  expect(holder).toMatchObject({
    session: idOf(one),
    holds: true,
    waitsFor: null,
    next: ['lock-0000000001'],
  });
  expect(next).toMatchObject({
    session: idOf(two),
    holds: false,
    waitsFor: 'lock-0000000000',
    watches: null,
    next: [],
  });
});

test('returns no queues for a parent without locks, and NO_NODE for a missing one', async () => {
  expect(await readLocks(one, '/app')).toMatchObject({ children: 3, recognised: 0, queues: [] });
  const missing = await readLocks(one, '/nope').catch((error: unknown) => error);
  expect(isApiError(missing, 'NO_NODE')).toBe(true);
});

async function finished(scan: ScanView): Promise<ScanView> {
  return until('the search ends', () => {
    const view = readLockScan(one, scan.id);
    return view.state === 'running' ? undefined : scanView.parse(view);
  });
}

test('a scan finds only the locks below its path, and the deadlock between two sessions', async () => {
  const scan = await finished(startLockScan(one, '/app'));
  expect(scan).toMatchObject({ state: 'done', left: 0, skipped: 0, limited: false, fault: null });
  expect(scan.found.map(({ path, kind, holders, waiting }) => [path, kind, holders, waiting]).sort()).toEqual(
    [
      ['/app/a', 'lock', 1, 1],
      ['/app/b', 'lock', 1, 1],
      ['/app/deep/c', 'plain', 1, 0],
    ],
  );
  expect(scan.deadlocks).toHaveLength(1);
  expect(scan.deadlocks[0]!.map(({ session }) => session).sort()).toEqual([idOf(one), idOf(two)].sort());
  // Five child lists: /app, its three children, and the child of /app/deep.
  expect(scan.read).toBe(5);
  expect(await finished(startLockScan(one, '/other'))).toMatchObject({ missing: false, found: [] });
});

test('a scan counts a closed znode as skipped, and finds nothing below a missing one', async () => {
  await scene.client.setACL('/app/deep', [{ ...openAcl[0]!, perms: permissions.CREATE }], -1);
  const scan = await finished(startLockScan(one, '/app'));
  expect(scan).toMatchObject({ state: 'done', read: 4, left: 0, skipped: 1, missing: false });
  expect(scan.found.map(({ path }) => path).sort()).toEqual(['/app/a', '/app/b']);
  expect(await finished(startLockScan(one, '/nope'))).toMatchObject({
    state: 'done',
    read: 1,
    missing: true,
    found: [],
  });
});

test('a scan that reaches its limit in a deep subtree has found the locks above that depth', async () => {
  const folders = Array.from({ length: scanFoundMax + 50 }, (_, at) => `/app/deep/c/${at}`);
  await Promise.all(folders.map((path) => make(one, path, 'persistent')));
  await Promise.all(folders.map((path) => make(one, `${path}/lock-`, 'ephemeralSequential')));
  await make(one, '/other/lock-', 'ephemeralSequential');
  const { limited, found, left } = await finished(startLockScan(one, '/'));
  expect([limited, left > 0, found.length + left]).toEqual([true, true, folders.length + 4]);
  expect(found.map(({ path }) => path)).toEqual(expect.arrayContaining(['/app/a', '/app/b', '/other']));
});

test('a scan also reads the sessions, so that holders show their client addresses', async () => {
  await finished(startLockScan(one, '/app'));
  const { sessionsAt, queues } = locksResponse.parse(await readLocks(one, '/app/a'));
  expect(sessionsAt).not.toBe(null);
  const member = `127.0.0.1:${scene.server.port}`;
  for (const entry of queues[0]!.entries) {
    expect(entry).toMatchObject({ member, client: 'live' });
    expect(entry.address).toMatch(/^127\.0\.0\.1:\d+$/);
  }
});

test('only one scan per cluster runs at a time, and it can be cancelled', async () => {
  const first = startLockScan(one, '/');
  expect(() => startLockScan(one, '/app')).toThrow('A search below / is running on this cluster');
  cancelLockScan(one, first.id);
  const ended = await finished(first);
  expect(ended.state).toBe('cancelled');
  expect(ended.read).toBeLessThan(5);
  expect(() => readLockScan(two, first.id)).toThrow('search has expired');
  expect((await finished(startLockScan(one, '/app'))).state).toBe('done');
});

test('lists all locks and deadlocks from one reading of the sessions', async () => {
  expect(await listLocks(two)).toMatchObject({ at: null, locks: [] });
  await readSessions(two);
  const list = lockListResponse.parse(await listLocks(two));
  expect(list.locks.map(({ path, waiting }) => [path, waiting])).toEqual([
    ['/app/a', 1],
    ['/app/b', 1],
    ['/app/deep/c', 0],
  ]);
  expect(list.locks[0]).toMatchObject({
    holder: { session: idOf(one), client: 'live', value: 'worker 7' },
    holding: 1,
    next: [{ session: idOf(two) }],
  });
  expect(list.deadlocks).toHaveLength(1);
});
