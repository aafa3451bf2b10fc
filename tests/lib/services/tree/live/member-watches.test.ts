import pMap from 'p-map';
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import type { ChangeFeed } from '@/lib/services/tree/live/change-feed';
import { upstreamWatchesMax } from '@/lib/services/tree/live/member-watches';
import { UpstreamWatches } from '@/lib/services/tree/live/upstream-watches';
import { cluster, type ServicesHost, startServices } from '../../../../support/console-host';
import { mntr } from '../../../../support/four-letter';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
beforeAll(async () => {
  dir = await tempDir('member-watches');
  server = await startInProcess(dir);
  host = startServices(
    ['c', 'old', 'shared', 'persistent', 'one-time'].map((id) => cluster(id, [server.port])),
  );
});
afterAll(async () => {
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

test('concurrent subscriptions stay within the watch limit, and each gets its event', async () => {
  const session = clusterSession(cluster('c', [server.port]));
  const reported = new Set<string>();
  const watches = new UpstreamWatches(session, {
    onEvent: ({ path }) => reported.add(path),
    onGap: () => undefined,
    onStates: () => undefined,
  });
  const paths = Array.from({ length: upstreamWatchesMax + 100 }, (_, index) => `/znode-${index}`);
  const states = await Promise.all(paths.map((path) => watches.subscribe({ path, mode: 'node' }).state));
  expect(states.filter(({ active }) => !active)).toEqual([]);

  // The single watches are removed only after the recursive one that replaces them is set.
  await expect.poll(async () => (await mntr(server.port)).get('watch_count')).toBe('1');
  // Sent all at once, the last requests would wait longer than their timeout on a busy machine.
  await pMap(paths, (path) => session.use().create(path, null, openAcl, 'persistent'), { concurrency: 100 });
  await until('each znode is reported', () => paths.every((path) => reported.has(path)) || undefined);
});

// tests/interop has the real 3.4 and 3.5. Here, the client refuses `addWatch` as it does for them.
test('without persistent watches, a one-time watch is set again after each event', async () => {
  const session = clusterSession(cluster('old', [server.port]));
  const client = session.use();
  vi.spyOn(client, 'addWatch').mockRejectedValue(new KeeperError('UNIMPLEMENTED'));
  await client.create('/renewed', null, openAcl, 'persistent');
  let events = 0;
  const watches = new UpstreamWatches(session, {
    onEvent: () => (events += 1),
    onGap: () => undefined,
    onStates: () => undefined,
  });
  expect(await watches.subscribe({ path: '/renewed', mode: 'node' }).state).toMatchObject({ active: true });
  for (const count of [1, 2, 3]) {
    await client.setData('/renewed', Buffer.from(String(count)), -1);
    await expect.poll(() => events).toBeGreaterThanOrEqual(count);
  }
});

test('without persistent watches, the watches of background work on the same session send no event', async () => {
  const session = clusterSession(cluster('shared', [server.port]));
  const client = session.use();
  vi.spyOn(client, 'lacks').mockImplementation((op) => op === 'addWatch');
  const reported: string[] = [];
  const watches = new UpstreamWatches(session, {
    onEvent: ({ path }) => reported.push(path),
    onGap: () => undefined,
    onStates: () => undefined,
  });
  await watches.subscribe({ path: '/shown', mode: 'node' }).state;
  await client.exists('/background', true);
  for (const path of ['/background', '/shown']) await client.create(path, null, openAcl, 'persistent');
  expect(reported).toEqual(['/shown']);
});

describe('when the recorder stops', () => {
  /** Subscribes to a new znode. The recorder reports no change, as if it had lost its leader. */
  async function recordedZnode(kind: string, subscribed: string) {
    const session = clusterSession(cluster(kind, [server.port]));
    const client = session.use();
    vi.spyOn(client, 'lacks').mockImplementation((op) => kind === 'one-time' && op === 'addWatch');
    onTestFinished(() => void vi.restoreAllMocks());
    const path = `/${randomUUID()}`;
    await client.create(path, null, openAcl, 'persistent');
    const events: string[] = [];
    const watches = new UpstreamWatches(session, {
      onEvent: ({ type }) => events.push(type),
      onGap: () => undefined,
      onStates: () => undefined,
    });
    const feed: ChangeFeed = {
      watch: async () => ({ stats: [(await client.exists(path)).value], zxid: client.lastZxid }),
      unwatch: () => undefined,
    };
    if (subscribed === 'after') await watches.setFeed(feed);
    await watches.subscribe({ path, mode: 'node' }).state;
    await watches.setFeed(feed);
    /** Runs `write` when the one-time watch of the data is set, and that of the children is not. */
    const betweenWatches = (write: () => Promise<unknown>) =>
      vi.spyOn(client, 'getChildren').mockImplementationOnce(async (...args) => {
        await write();
        return client.getChildren(...args);
      });
    return { client, path, events, watches, betweenWatches };
  }

  describe.each([
    ['persistent', 'before'],
    ['persistent', 'after'],
    ['one-time', 'before'],
    ['one-time', 'after'],
  ])('a %s watch, subscribed %s the recorder started,', (kind, subscribed) => {
    test('reports the change that the recorder missed', async () => {
      const { client, path, events, watches } = await recordedZnode(kind, subscribed);
      await client.setData(path, null, -1);
      await watches.setFeed(null);
      expect(events).toEqual(['NodeDataChanged']);
    });

    test('reports nothing if nothing changed', async () => {
      const { events, watches } = await recordedZnode(kind, subscribed);
      await watches.setFeed(null);
      expect(events).toEqual([]);
    });
  });

  test('a child that is created between the two one-time watches is reported', async () => {
    const { client, path, events, watches, betweenWatches } = await recordedZnode('one-time', 'before');
    betweenWatches(() => client.create(`${path}/child`, null, openAcl, 'persistent'));
    await watches.setFeed(null);
    expect(events).toEqual(['NodeChildrenChanged']);
  });

  test('a one-time watch that fires before the other one is set is set again', async () => {
    const { client, path, events, watches, betweenWatches } = await recordedZnode('one-time', 'before');
    betweenWatches(() => client.setData(path, null, -1));
    await watches.setFeed(null);
    expect(watches.stateOf({ path, mode: 'node' }).active).toBe(true);
    // A subscription waits for the running attempt.
    await watches.subscribe({ path, mode: 'node' }).state;
    events.length = 0;
    await client.setData(path, null, -1);
    expect(events).toContain('NodeDataChanged');
  });
});
