import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions } from '@/lib/protocol/data';
import { journal } from '@/lib/services/core/journal/journal';
import {
  cleanupOf,
  contentsOf,
  fixBatchSizes,
  journaledDeletes,
  raceCleanup,
  smallLimit,
  table,
  within,
} from '../support/cleanups';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { plan, run } from '../support/import-jobs';
import { startInterceptor, type Interceptor } from '../support/intercept';
import { extended } from '../support/extended';
import { startMember, type Member } from '../support/member';
import { plant } from '../support/plant';
import { until } from '../support/wait';

// Cleanups by age on Apache's server. It accepts 40,000 bytes, which only the cluster `unaware` exceeds.
let member: Member;
let proxy: Interceptor;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeAll(async () => {
  member = await startMember('apache', {
    flags: ['-Djute.maxbuffer=40000', '-Dznode.container.checkIntervalMs=100'],
  });
  proxy = await startInterceptor(member.port);
  host = startServices([
    cluster('c', [proxy.port], smallLimit),
    cluster('unaware', [proxy.port], { juteMaxBuffer: 1_000_000 }),
    cluster('chroot', [proxy.port], { ...smallLimit, chroot: `/${'long'.repeat(20)}` }),
  ]);
  client = connectTo(member.port);
});
beforeEach(fixBatchSizes);
afterEach(() => {
  proxy.before = null;
  vi.restoreAllMocks();
});
afterAll(async () => {
  await client?.close();
  await host?.stop();
  await proxy?.stop();
  await member?.stop();
});

/** Acts once, directly before the nth transaction. */
function beforeTransaction(number: number, act: () => Promise<unknown>): void {
  let left = number;
  proxy.before = async ({ isTransaction }) => void (isTransaction && (left -= 1) === 0 && (await act()));
}

const without = (permission: number) => [{ ...openAcl[0]!, perms: permissions.ALL & ~permission }];
const childrenOf = async (path: string) => (await client.getChildren(path)).value.children.sort();

async function race(from: number, count: number): Promise<void> {
  const ended: JobView[] = [];
  for (let seed = from; seed < from + count; seed += 1)
    ended.push(await raceCleanup(client, proxy, { seed, losses: seed % 3 }));
  expect(ended.some(({ skipped }) => skipped!.listed.some(({ restored }) => restored > 0))).toBe(true);
}

test('each child is whole or gone when another client interferes and replies are lost', () => race(4, 3));
test(
  'each child is whole or gone with more seeds, at the measured pace',
  { ...extended, timeout: 900_000 },
  () => {
    vi.restoreAllMocks();
    return race(100, 30);
  },
);

test('a lock stops the deletion of a large child at once, and its queues work after the restore', async () => {
  await plant(client, { ...table('/locked/t', 150), '/locked/other': '' });
  const queues = Array.from({ length: 150 }, (_, at) => `/locked/t/parts/p${at}/columns`);
  const add = async (queue: string) =>
    (await client.create(`${queue}/q-`, null, openAcl, 'persistentSequential')).value.path;
  await Promise.all(queues.flatMap((queue) => [add(queue), add(queue), add(queue)]));
  await Promise.all(
    queues.flatMap((queue) => [0, 2].map((at) => client.delete(`${queue}/q-000000000${at}`, -1))),
  );
  await plant(client, { '/locked/newest': '' });
  const planned = await plan(await cleanupOf('/locked'));
  let transactions = 0;
  let after = 0;
  proxy.before = async ({ isTransaction, bytes }) => {
    if (!isTransaction || bytes < 1_000 || (transactions += 1) !== 4) return;
    await client.create('/locked/t/locks/lock', null, openAcl, 'ephemeral');
    after = transactions;
  };
  const before = Object.keys(await contentsOf(client, '/locked/t'));
  const ended = await run(planned, 'locked');
  const listed = [{ path: '/locked/t', why: 'children', znode: '/locked/t/locks' }];
  expect(ended).toMatchObject({ state: 'done', done: 2, skipped: { listed } });
  expect(ended.skipped!.listed[0]!.restored).toBeGreaterThan(100);
  expect(ended.skipped!.listed[0]!.restored).toBeLessThanOrEqual(after * 60);
  expect(Object.keys(await contentsOf(client, '/locked/t')).sort()).toEqual(
    [...before, '/locked/t/locks/lock'].sort(),
  );
  for (const path of await Promise.all(queues.map(add))) expect(Number(path.slice(-10))).toBeGreaterThan(2);
  expect(journal().head(ended.id)!.row).toMatchObject({
    outcome: 'done',
    items: 2,
    code: 'CHILDREN_SKIPPED',
  });
});

test('a large child is restored although the last reply about the previous one was lost', async () => {
  await plant(client, { ...table('/lastreply/a', 40), ...table('/lastreply/b', 40) });
  const before = await contentsOf(client, '/lastreply');
  const planned = await plan(await cleanupOf('/lastreply'));
  let locked = '';
  proxy.before = async ({ isTransaction, bytes }) => {
    if (!isTransaction || bytes < 200 || locked !== '') return 'pass';
    const left = await childrenOf('/lastreply');
    if (left.length === 2) return 'loseReply';
    locked = `/lastreply/${left[0]}`;
    await client.create(`${locked}/locks/lock`, null, openAcl, 'ephemeral');
    return 'pass';
  };
  const ended = await run(planned, 'lastreply');
  await client.delete(`${locked}/locks/lock`, -1);
  expect(await contentsOf(client, locked)).toEqual(within(before, locked));
  expect(ended).toMatchObject({ state: 'done', done: 84, skipped: { listed: [{ path: locked }] } });
  expect(ended.skipped!.listed[0]!.restored).toBeGreaterThan(0);
  expect(ended.partialChild).toBeUndefined();
});

test('a child that fits into one transaction loses nothing if it is locked at the last instant', async () => {
  await plant(client, { ...table('/fits/locked', 225), ...table('/fits/old', 225) });
  const planned = await plan(await cleanupOf('/fits'), 'unaware');
  const { pzxid } = (await client.exists('/fits/locked/parts')).value!;
  let transactions = 0;
  proxy.before = async ({ isTransaction, bytes }) => {
    // Only the paths of the locked table are this long.
    if (isTransaction && bytes > 19_400) await plant(client, { '/fits/locked/locks/lock': { owner: 1n } });
    if (isTransaction) transactions += 1;
  };
  const listed = [{ path: '/fits/locked', why: 'children', restored: 0 }];
  expect(await run(planned, 'fits')).toMatchObject({ state: 'done', done: 454, skipped: { listed } });
  expect([transactions, await childrenOf('/fits')]).toEqual([2, ['locked']]);
  expect((await client.exists('/fits/locked/parts')).value).toMatchObject({ pzxid, numChildren: 225 });
});

test.each([false, true])(
  'members delete emptied containers during the job (child in use: %s)',
  async (isUsed) => {
    const root = `/containers-${isUsed}`;
    await plant(client, table(`${root}/t`, 0));
    await plant(client, { [`${root}/t/parts`]: '' });
    const parts = Array.from({ length: 150 }, (_, at) => `${root}/t/parts/p${at}`);
    await Promise.all(parts.map((path) => client.create(path, null, openAcl, 'container')));
    await plant(client, Object.fromEntries(parts.map((path) => [`${path}/columns`, 'c'])));
    const before = Object.keys(await contentsOf(client, root)).sort();
    const planned = await plan(await cleanupOf(root));
    beforeTransaction(3, async () => {
      await until(
        'a container is gone',
        async () => (await childrenOf(`${root}/t/parts`)).length < 150 || undefined,
      );
      if (isUsed) await client.setData(`${root}/t/state`, null, -1);
    });
    expect(await run(planned, root.slice(1))).toMatchObject({
      state: 'done',
      skipped: { children: Number(isUsed) },
    });
    expect(Object.keys(await contentsOf(client, root)).sort()).toEqual(isUsed ? before : [root]);
  },
);

test('a container that vanishes just before its children are restored comes back too', async () => {
  await plant(client, table('/vanish/t', 0));
  await plant(client, { '/vanish/t/parts': '' });
  const parts = Array.from({ length: 150 }, (_, at) => `/vanish/t/parts/p${at}`);
  await plant(
    client,
    Object.fromEntries(
      parts.flatMap((path) => [
        [path, ''],
        [`${path}/columns`, 'c'],
      ]),
    ),
  );
  const before = Object.keys(await contentsOf(client, '/vanish')).sort();
  const planned = await plan(await cleanupOf('/vanish'));
  let transactions = 0;
  let vanished = 0;
  proxy.before = async ({ isTransaction, bytes }) => {
    if (!isTransaction || bytes < 1_000) return;
    if ((transactions += 1) === 1) await client.setData('/vanish/t/state', null, -1);
    if (transactions !== 2) return;
    // The members do the same with emptied containers, at a time of their choice.
    for (const path of parts)
      await client.delete(path, -1).then(
        () => (vanished += 1),
        () => {},
      );
  };
  expect(await run(planned, 'vanish')).toMatchObject({ state: 'done', skipped: { children: 1 } });
  expect(vanished).toBeGreaterThan(0);
  expect(Object.keys(await contentsOf(client, '/vanish')).sort()).toEqual(before);
});

test('stopping the job restores the child in progress', async () => {
  await plant(client, table('/stop/t', 150));
  const before = await contentsOf(client, '/stop');
  const planned = await plan(await cleanupOf('/stop'));
  beforeTransaction(3, () => callRoute(job.DELETE, 'DELETE', 'c', { params: { id: planned.id } }));
  const ended = await run(planned, 'stop');
  expect(ended).toMatchObject({ state: 'cancelled', done: 0, skipped: { listed: [{ why: 'stopped' }] } });
  expect(await contentsOf(client, '/stop')).toEqual(before);
  expect(journaledDeletes(ended)).toEqual([]);
});

test('nothing is restored into a child that another client has replaced', async () => {
  await plant(client, table('/replaced/t', 150));
  const planned = await plan(await cleanupOf('/replaced'));
  beforeTransaction(3, async () => {
    const paths = Object.keys(await contentsOf(client, '/replaced/t'))
      .sort()
      .reverse();
    await client.multi(paths.map((path) => ({ op: 'delete', path, version: -1 })));
    await plant(client, { '/replaced/t': 'new' });
  });
  const listed = [{ why: 'recreated', restored: 0 }];
  expect(await run(planned, 'replaced')).toMatchObject({ state: 'done', skipped: { listed } });
  expect(await childrenOf('/replaced/t')).toEqual([]);
});

test('znodes that cannot be restored are deleted last, or their child is skipped if there are too many', async () => {
  await plant(client, { ...table('/sealed/few', 150), ...table('/sealed/many', 150) });
  await client.setACL('/sealed/few/parts/p7', without(permissions.CREATE), -1);
  await client.setACL('/sealed/many/parts', without(permissions.CREATE), -1);
  const before = await contentsOf(client, '/sealed/many');
  const listed = [{ path: '/sealed/many', why: 'notRestorable', restored: 0 }];
  expect(await run(await plan(await cleanupOf('/sealed')), 'sealed')).toMatchObject({
    state: 'done',
    skipped: { listed },
  });
  expect(await childrenOf('/sealed')).toEqual(['many']);
  expect(await contentsOf(client, '/sealed/many')).toEqual(before);
});

test.each([2, 150])(
  'a delete that an ACL denies fails the job, and leaves a child of %i parts untouched',
  async (parts) => {
    const root = `/denied${parts}`;
    await plant(client, { ...table(`${root}/t`, parts), [`${root}/other`]: '' });
    await client.setACL(`${root}/t/parts/p1`, without(permissions.DELETE), -1);
    const before = await contentsOf(client, `${root}/t`);
    expect(await run(await plan(await cleanupOf(root)), root.slice(1))).toMatchObject({
      state: 'failed',
      done: 1,
      faults: [{ path: `${root}/t/parts/p1/columns`, code: 'NOAUTH' }],
      skipped: { listed: [{ why: 'failed', restored: 0 }] },
    });
    expect(await contentsOf(client, `${root}/t`)).toEqual(before);
  },
);

test('znodes that a new ACL keeps from being restored are reported as failures', async () => {
  await plant(client, table('/barred/t', 150));
  const planned = await plan(await cleanupOf('/barred'));
  beforeTransaction(5, () => client.setACL('/barred/t/parts', without(permissions.CREATE), -1));
  const ended = await run(planned, 'barred');
  expect(ended).toMatchObject({ state: 'failed', skipped: { listed: [{ why: 'acl' }] } });
  expect(new Set(ended.faults.map(({ code }) => code))).toEqual(new Set(['NOT_RESTORED']));
  await client.setACL('/barred/t/parts', openAcl, -1);
  expect((await run(await plan({ kind: 'restore', job: ended.id }))).done).toBe(ended.faultCount);
  expect(Object.keys(await contentsOf(client, '/barred/t'))).toHaveLength(planned.items);
});

test(
  'transactions shrink if the members have a lower jute.maxbuffer than the console assumes',
  extended,
  async () => {
    await plant(client, table('/unaware/t', 700));
    const ended = await run(await plan(await cleanupOf('/unaware'), 'unaware'), 'unaware');
    expect([ended.state, await childrenOf('/unaware')]).toEqual(['done', []]);
  },
);

test('the size of a transaction includes the chroot', async () => {
  const root = `/${'long'.repeat(20)}/old`;
  await plant(client, table(`${root}/t`, 30));
  const planned = await plan(await cleanupOf('/old'), 'chroot');
  let largest = 0;
  proxy.before = async ({ bytes }) => void (largest = Math.max(largest, bytes));
  expect([(await run(planned, 'old')).state, await childrenOf(root)]).toEqual(['done', []]);
  expect(largest).toBeLessThanOrEqual(smallLimit.juteMaxBuffer);
});
