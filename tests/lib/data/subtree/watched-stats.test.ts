import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { KnownStats } from '@/lib/data/subtree/kept-znodes';
import { Pacer } from '@/lib/data/subtree/pace';
import { WatchedStats } from '@/lib/data/subtree/watched-stats';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { Random } from '../../../sim/random';
import { connectTo } from '../../../support/connect';
import { startInProcess, type InProcessServer } from '../../../support/in-process';
import { createChildren } from '../../../support/other-client';
import { plant } from '../../../support/plant';
import { startTcpProxy } from '../../../support/tcp-proxy';
import { removeDir, tempDir } from '../../../support/temp';

let dir: string;
let server: InProcessServer;
let writer: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('watched-stats');
  server = await startInProcess(dir);
  writer = connectTo(server.port);
});

afterAll(async () => {
  await writer.close();
  await server.close();
  await removeDir(dir);
});

const statsOf = async (paths: readonly string[]): Promise<KnownStats> =>
  new Map(await Promise.all(paths.map(async (path) => [path, (await writer.exists(path)).value] as const)));

/** Reads the paths in rounds, as `KeptZnodes` does. The writer reads those that are left out. */
async function startRounds(paths: readonly string[], { watchesMax = 1_000, port = server.port } = {}) {
  const state = { nowMs: 0, requests: 0, refused: [] as string[], known: await statsOf(paths) };
  const client = connectTo(port, {
    onRequest: () => (state.requests += 1),
    onRefused: (path) => state.refused.push(path),
  });
  onTestFinished(() => client.close());
  const watched = new WatchedStats(client, new Pacer(Infinity), () => state.nowMs, watchesMax);
  const round = async (): Promise<{ requests: number; leftOut: string[] }> => {
    await client.sync('/');
    state.requests = 0;
    const stats = await watched.read(state.known);
    const leftOut = paths.filter((path) => !stats.has(path));
    state.known = new Map<string, Stat | null>([...stats, ...(await statsOf(leftOut))]);
    return { requests: state.requests, leftOut };
  };
  return { client, state, round };
}

const free = { requests: 0, leftOut: [] };

test('each round has the present Stats, and unchanged or missing znodes need no request', async () => {
  await plant(writer, { '/model': null });
  const paths = ['a', 'a/x', 'a/x/deep', 'a/y', 'b', 'b/x'].map((name) => `/model/${name}`);
  const { client, state, round } = await startRounds(paths);
  const random = new Random(1);
  const changes: readonly ((path: string) => Promise<unknown>)[] = [
    (path) => writer.create(path, null, openAcl, 'persistent'),
    (path) => writer.setData(path, Buffer.from('new'), -1),
    (path) => writer.delete(path, -1),
    // The live feed does this when a browser leaves a znode.
    (path) => client.removeWatches(path),
  ];
  for (let count = 0; count < 200; count += 1) {
    for (let left = random.pick([0, 1, 4]); left > 0; left -= 1) {
      const change = random.pick(changes);
      await change(random.pick(paths)).catch((error: unknown) => expect(isKeeperError(error)).toBe(true));
    }
    await round();
    expect(state.known, `round ${count}`).toEqual(await statsOf(paths));
  }
  await round();
  await writer.setData('/', Buffer.from('elsewhere'), -1);
  await round();
  expect(await round()).toEqual(free);
});

test('a changed znode costs one request, and a deleted one leaves no watch behind', async () => {
  await plant(writer, { '/jobs/a': '', '/jobs/b': '' });
  const { client, round } = await startRounds(['/jobs', '/jobs/a', '/jobs/b']);
  await round();
  await writer.setData('/jobs/a', Buffer.from('new'), -1);
  expect([await round(), await round()]).toEqual([{ requests: 1, leftOut: [] }, free]);
  for (const name of ['a', 'b']) await writer.delete(`/jobs/${name}`, -1);
  await round();
  await round();
  // The parent and the root.
  expect([await round(), client.watchCount]).toEqual([free, 4]);
});

test('Stats are read in turn, one a second, so that a changed ACL is found', async () => {
  const paths = Array.from({ length: 20 }, (_, index) => `/turn/n${index}`);
  await plant(writer, Object.fromEntries(paths.map((path) => [path, ''])));
  const { state, round } = await startRounds(paths);
  await round();
  for (const path of paths) await writer.setACL(path, [{ ...openAcl[0]!, perms: 1 }], -1);
  for (let count = 0; count < 4; count += 1) {
    state.nowMs += 5_000;
    expect((await round()).requests).toBe(5);
  }
  expect(state.known).toEqual(await statsOf(paths));
});

test('a change during a lost connection is found', async () => {
  await plant(writer, { '/gap/a': '', '/gap/b': '' });
  const proxy = await startTcpProxy(server.port);
  onTestFinished(() => proxy.stop());
  const paths = ['/gap/a', '/gap/b', '/gap/b/new'];
  const { client, state, round } = await startRounds(paths, { port: proxy.port });
  await round();
  const attached = new Promise((resolve) => client.onAttached(resolve));
  proxy.cut();
  await Promise.all([
    writer.setData('/gap/a', Buffer.from('new'), -1),
    writer.create('/gap/b/new', null, openAcl, 'persistent'),
  ]);
  await attached;
  await round();
  expect(state.known).toEqual(await statsOf(paths));
});

test('long lists and znodes beyond the limit are left to the caller', async () => {
  await plant(writer, { '/long': null, '/first': '', '/second': '' });
  await createChildren(
    writer,
    '/long',
    Array.from({ length: 1_001 }, (_, index) => `n${index}`),
  );
  const long = await startRounds(['/long']);
  await long.round();
  expect([await long.round(), long.client.watchCount]).toEqual([{ requests: 0, leftOut: ['/long'] }, 0]);

  const full = await startRounds(['/first', '/second'], { watchesMax: 2 });
  for (const path of ['/long', '/']) await full.client.exists(path, true);
  expect(await full.round()).toEqual({ requests: 0, leftOut: ['/first', '/second'] });
});
