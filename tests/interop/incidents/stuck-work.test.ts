import { afterAll, beforeAll, expect, test } from 'vitest';
import * as lockList from '@/app/api/clusters/[cluster]/lock-list/route';
import * as lockRoute from '@/app/api/clusters/[cluster]/locks/route';
import type { LockListResponse, LocksResponse } from '@/lib/api/locks';
import type { Problem } from '@/lib/api/problems';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { nodeName } from '@/lib/protocol/path';
import { Lock, type Held, type LockNames } from '@/lib/recipes/lock';
import { connectTo } from '../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import { linesOf, type Line } from '../../support/first-lines';
import { installTestClock } from '../../support/test-clock.ts';
import { until } from '../../support/wait';

/**
 * All members work, but applications are stuck. The problems must say what they are waiting for, and which client must
 * act.
 */

let ensemble: MixedEnsemble;
let host: ServicesHost;
let clients: ZooKeeperClient[];
const clock = installTestClock();

beforeAll(async () => {
  ensemble = await MixedEnsemble.start({ kinds: ['apache', 'apache', 'apache'], isSteady: true });
  const ports = ensemble.members.map(({ port }) => port);
  host = startServices([cluster('shop', ports)]);
  clients = Array.from({ length: 6 }, (_, index) => connectTo(ports[index % 3]!));
});
afterAll(async () => {
  for (const client of clients ?? []) client.close();
  await host?.stop();
  await ensemble?.stop();
});

const lineOf = async (kind: Problem['kind']): Promise<Line | undefined> =>
  (await linesOf('shop')).find(({ problem }) => problem.kind === kind);

/** Advances the console's clock while waiting, so that a new condition seems to have lasted for minutes. */
const untilReported = (kind: Problem['kind'], words: RegExp): Promise<Line> =>
  until(
    `${kind} is reported`,
    async () => {
      await clock.advance(2_000);
      const line = await lineOf(kind);
      return line !== undefined && words.test(line.english) ? line : undefined;
    },
    90_000,
    100,
  );

const untilOver = (kind: Problem['kind']): Promise<true> =>
  until(`${kind} is over`, async () => ((await lineOf(kind)) === undefined ? true : undefined));

/** The first client acquires the lock, and all others wait in line. */
async function queueUp(path: string, names: LockNames): Promise<Held> {
  const acquire = (client: ZooKeeperClient, index: number) =>
    new Lock(client, path, { names }).acquire({ data: Buffer.from(`ledger-${index}`) });
  const held = await acquire(clients[0]!, 0);
  for (const [index, client] of clients.entries())
    if (index > 0) acquire(client, index).catch(() => undefined);
  await until(`all are queued at ${path}`, async () => {
    const { children } = (await clients[0]!.getChildren(path)).value;
    return children.length === clients.length ? true : undefined;
  });
  return held;
}

test('reports stuck and ownerless locks with their holders, but not an election', async () => {
  await linesOf('shop');
  await queueUp('/billing/leader', 'zoodeck');
  const held = await queueUp('/ledger/close-of-day', 'kazoo');
  const [client] = clients;
  // A persistent znode with kazoo's lock name, as a backup or a script would restore it.
  const left = '/stock/reorder/25f02f19a4e24c2e84218c532014ad12__lock__';
  await client!.create('/stock', null, openAcl, 'persistent');
  await client!.create('/stock/reorder', null, openAcl, 'persistent');
  const persists = (await client!.create(left, null, openAcl, 'persistentSequential')).value.path;
  new Lock(client!, '/stock/reorder', { names: 'kazoo' }).acquire().catch(() => undefined);

  const stuck = await untilReported('stuckLock', /^ledger-0 at .+ 5 clients/);
  expect(stuck.english).toMatch(
    /^ledger-0 at 127\.0\.0\.1 holds \/ledger\/close-of-day, and 5 clients are waiting for it\. Check what the holder is doing/,
  );
  expect(stuck.chinese).toContain('127.0.0.1 上的 ledger-0 持有锁 /ledger/close-of-day，5 个客户端在等待');
  expect(stuck.problem).toMatchObject({ tone: 'warn', origin: { place: { path: '/ledger/close-of-day' } } });

  // The Locks page marks the same lock, with the same start time.
  const { locks } = (await callRoute(lockList.GET, 'GET', 'shop')).body as LockListResponse;
  const marks = locks.flatMap(({ path, longWait }) => (longWait === null ? [] : [[path, longWait]]));
  expect(marks).toContainEqual(['/ledger/close-of-day', stuck.problem.since]);
  const query = { path: '/ledger/close-of-day' };
  const { queues } = (await callRoute(lockRoute.GET, 'GET', 'shop', { query })).body as LocksResponse;
  expect(queues).toMatchObject([{ longWait: stuck.problem.since }]);

  const blocked = await untilReported('ownerlessLock', /1 client is waiting/);
  const name = nodeName(persists);
  expect(blocked.english).toContain(
    `No client can acquire /stock/reorder: the persistent znode ${name} is first in line, and 1 client is waiting. No session owns this znode`,
  );
  expect(blocked.chinese).toContain(`所有客户端都拿不到锁 /stock/reorder：持久节点 ${name} 排在队首`);
  for (const { english } of await linesOf('shop')) expect(english).not.toContain('/billing');

  await client!.delete(persists, -1);
  await held.release();
  await untilOver('stuckLock');
  await untilOver('ownerlessLock');
});

test('reports a deadlock between two clients until one releases its lock', async () => {
  // Use new clients, because the others are still queued from the previous test.
  const [one, other] = ensemble.members.slice(0, 2).map(({ port }) => connectTo(port));
  clients.push(one!, other!);
  const left = new Lock(one!, '/accounts/a');
  const right = new Lock(other!, '/accounts/b');
  const taken = await left.acquire();
  await right.acquire();
  new Lock(one!, '/accounts/b').acquire().catch(() => undefined);
  new Lock(other!, '/accounts/a').acquire().catch(() => undefined);
  const deadlock = await untilReported('deadlock', /accounts/);
  expect(deadlock.english).toMatch(
    /^Deadlock: 2 clients \(.+, .+\) are waiting for each other at \/accounts\/., \/accounts\/.\. The deadlock will not resolve/,
  );
  expect(deadlock.chinese).toMatch(/^死锁：2 个客户端/);
  await taken.release();
  await untilOver('deadlock');
});

test('reports a growing queue that has no consumer, and its producer', async () => {
  const [worker, , producer] = clients;
  await worker!.create('/jobs', null, openAcl, 'persistent');
  await worker!.create('/jobs/render', null, openAcl, 'persistent');
  const add = () => producer!.create('/jobs/render/job-', Buffer.from('{}'), openAcl, 'persistentSequential');
  const first = (await add()).value.path;
  let isOver = false;
  const work = (async () => {
    while (!isOver) {
      await add();
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  })();
  const reported = await untilReported('stuckQueue', /writes there/);
  expect(reported.english).toMatch(
    /^No client is consuming \/jobs\/render: \d+ entries are waiting, and [\d,]+ more arrive each minute\. 127\.0\.0\.1:\d+ (probably )?writes there\./,
  );
  expect(reported.chinese).toContain('/jobs/render 没有客户端消费：');
  await worker!.delete(first, -1);
  await untilOver('stuckQueue');
  isOver = true;
  await work;
});
