import { afterEach, beforeEach, expect, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import { check } from '@/lib/api/checks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { fastestPace } from '@/lib/data/subtree/pace-control';
import { ops } from '@/lib/protocol/ops';
import { findCluster } from '@/lib/services/core/clusters/find';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withTree } from '@/lib/services/core/trees/source';
import { runCheck } from '@/lib/services/health/checks/rounds';
import type { Znode } from '@/lib/lenses/lens';
import { LensZnodeCache } from '@/lib/services/health/lenses/znode-cache';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { leafName, startLeader, writeLargeTree } from '../../../../bench/large-tree';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import type { Member } from '../../../../support/member';
import { plant } from '../../../../support/plant';
import { startTcpProxy, type TcpProxy } from '../../../../support/tcp-proxy';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

const nodes = 20_000;
const wide = '/m/p0';
const sorted = Array.from({ length: nodes }, (_, at) => leafName(at)).sort();
const patiently = { timeout: 60_000 };
const tooLarge = { code: 'TOO_LARGE', message: expect.stringContaining('Start the recorder') as string };

let dir: string;
let member: Member;
let proxy: TcpProxy;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeEach(async () => {
  dir = await tempDir('wide-parent');
  await writeLargeTree(dir, { nodes, parents: 1 });
  member = await startLeader('zoodeck', dir, nodes);
  proxy = await startTcpProxy(member.port);
  host = startServices([cluster('c', [proxy.port]), cluster('direct', [member.port])]);
  client = connectTo(member.port);
});
afterEach(async () => {
  await client?.close();
  await host?.stop();
  await proxy?.stop();
  await member?.stop();
  await removeDir(dir);
});

const page = (offset: number) =>
  callRoute(children.GET, 'GET', 'c', { query: { path: wide, offset, limit: 2 } });

/** Waits until the console reads from the recorder's copy. */
async function startRecorder(): Promise<void> {
  const main = findCluster('c');
  await setRecorder(main, { on: true });
  const source = () =>
    withTree(
      main,
      () => false,
      async ({ origin }) => origin.source,
    );
  await expect.poll(source, patiently).toBe('recorder');
}

test('bulk work adapts to the load that a real member reports, excluding its own requests', async () => {
  const load = loadMonitorOf(findCluster('direct'));
  const beside = (from: ZooKeeperClient) => async () => {
    await from.readEach('exists', Array<string>(1_000).fill(wide));
    await load.batchSize(nodes);
    return load.pace;
  };
  await expect.poll(beside(clusterSession(findCluster('direct')).use()), patiently).toEqual(fastestPace);
  await expect.poll(beside(client), patiently).toMatchObject({ reason: 'clients' });
});

test('without a recorder, a child list too large to fetch fails with advice to start one', async () => {
  proxy.cutAboveBytes(100_000);
  await expect.poll(async () => (await page(0)).body.error, patiently).toMatchObject(tooLarge);
  expect((await plan({ kind: 'deleteChildren', path: wide })).error).toMatchObject(tooLarge);
  expect((await plan({ kind: 'deleteTree', paths: [wide] })).left).toEqual([{ path: wide, why: 'tooWide' }]);
});

test('with a recorder, lists, plans, checks and lenses read no znode from the member', async () => {
  const main = findCluster('c');
  await startRecorder();
  await plant(client, { '/small/a': 'one', '/small/b/c': 'two' });
  const reads: number[] = [ops.getData, ops.getACL, ops.getChildren2, ops.multiRead].map(({ code }) => code);
  const work = async () => {
    const read: string[] = [];
    proxy.onFrame((frame) => {
      if (
        frame.length >= 8 &&
        reads.includes(frame.readInt32BE(4)) &&
        /\/small|\/m\/p0/.test(frame.toString())
      )
        read.push(frame.toString());
    });
    const from = { cluster: 'c', paths: ['/small'] };
    const moved = await plan({ kind: 'moveTree', from, to: '/moved' });
    const checked = await runCheck(
      main,
      check.parse({ name: 'x', path: '/small/*', expect: { value: 'one' } }),
    );
    const cache = new LensZnodeCache(main, () => false);
    cache.beginRound();
    const [names, [znode]] = await Promise.all([cache.children('/small'), cache.znodes(['/small/a'])]);
    cache.endRound();
    const listed = (await page(10_000)).body;
    return {
      read,
      moved,
      wrong: checked.wrong,
      names,
      value: Buffer.from((znode as Znode).data).toString(),
      listed,
    };
  };
  // The console reads the member if the recorder is behind, or silent for a second (docs/use/recorder.md).
  await expect.poll(work, patiently).toMatchObject({
    read: [],
    moved: { source: 'recorder', expected: 4, items: 8 },
    wrong: 1,
    names: ['a', 'b'],
    value: 'one',
    listed: { total: nodes, names: [10_000, 10_001].map((at) => sorted[at]) },
  });
});

test('empties a parent that is too wide for members to list, using the recorder’s copy', async () => {
  // The console remembers that this list was too large, and does not ask the member for it again.
  proxy.cutAboveBytes(100_000);
  await expect.poll(async () => (await page(0)).body.error, patiently).toMatchObject(tooLarge);
  proxy.cutAboveBytes(null);
  await startRecorder();
  const planned = async () => {
    const made = await plan({ kind: 'deleteChildren', path: wide });
    return made.source === 'recorder' ? made : undefined;
  };
  const view = await until('the copy is up to date', planned, patiently.timeout);
  expect(await run(view, 'p0')).toMatchObject({ state: 'done', done: nodes, source: 'recorder' });
  expect((await client.exists(wide)).value?.numChildren).toBe(0);
});
