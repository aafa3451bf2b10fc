import { beforeEach, expect, test } from 'vitest';
import * as one from '@/app/api/clusters/[cluster]/sizes/[id]/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import * as usage from '@/app/api/clusters/[cluster]/usage/route';
import type { SizesView } from '@/lib/api/sizes';
import type { UsageView } from '@/lib/api/usage';
import { dayMs } from '@/lib/base/duration';
import { openAcl } from '@/lib/protocol/data';
import { measurements } from '@/lib/services/bulk/usage/measurements';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { treeTools } from '@/lib/services/entry/assistants/tree-tools';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { installTestClock } from '../../../../support/test-clock.ts';
import { until } from '../../../../support/wait';

let clock: ReturnType<typeof installTestClock>;
beforeEach(() => {
  clock = installTestClock();
});
const scene = serviceScenePerTest(
  'usage',
  (port) => [cluster('c', [port]), cluster('inner', [port], { chroot: '/app' })],
  loginWith([
    { name: 'all', who: ['user:boss'], can: ['read'] },
    { name: 'part', who: ['user:ann'], on: { paths: ['/app/queue/**'] }, can: ['read'] },
  ]),
);
const create = (path: string, bytes = 0) =>
  scene.client.create(path, Buffer.alloc(bytes), openAcl, 'persistent');

beforeEach(async () => {
  for (const path of ['/app', '/app/queue', '/app/queue/a', '/hidden']) await create(path, 10);
  await create('/hidden/large', 5_000);
});

async function measure(user: string, body: BodyOf<typeof sizes.POST>, id = 'c'): Promise<SizesView> {
  const headers = asUser(user);
  const params = { id: (await callRoute(sizes.POST, 'POST', id, { body, headers })).body.id };
  return until('the measurement ends', async () => {
    const view: SizesView = (await callRoute(one.GET, 'GET', id, { params, headers })).body;
    return view.state === 'running' ? undefined : view;
  });
}

async function read(user: string, path: string, id = 'c'): Promise<UsageView> {
  return (await callRoute(usage.GET, 'GET', id, { query: { path, idleDays: 1 }, headers: asUser(user) }))
    .body;
}

/** Measures the tree, adds two znodes more than a day later, and measures again. Returns the time of the first summary. */
async function measureGrowth(): Promise<number> {
  await measure('boss', { path: '/' });
  for (const { id } of measurements.retained()) measurements.drop(id);
  const first = (await read('boss', '/')).result!.at;
  await clock.advance(1.5 * dayMs);
  await create('/app/queue/b', 7);
  await create('/hidden/more', 100);
  await measure('boss', { path: '/' });
  return first;
}

test('a measurement that exceeds its limit stops, and is then offered without a limit', async () => {
  expect(await read('boss', '/')).toMatchObject({ result: null, run: null, cost: { limit: 20_000 } });
  expect(await measure('boss', { path: '/', limit: 2 })).toMatchObject({ state: 'stopped' });
  expect(await read('boss', '/')).toMatchObject({ result: null, cost: { source: 'members', limit: null } });
});

test('one measurement covers every subtree, and its summary remains after it is dropped', async () => {
  await measure('boss', { path: '/' });
  const app = { total: { znodes: 3, bytes: 30 }, children: [{ name: 'queue', znodes: 2 }], rest: null };
  const lists = { values: { items: [{ bytes: 10 }, { bytes: 10 }, { bytes: 10 }] }, idle: [] };
  const growthSince = { day: null, week: null };
  expect((await read('boss', '/app')).result).toMatchObject({
    ...app,
    ...lists,
    growthSince,
    isDetailed: true,
  });
  for (const { id } of measurements.retained()) measurements.drop(id);
  expect((await read('boss', '/app')).result).toMatchObject({ ...app, isStored: true, isDetailed: false });
  expect((await read('boss', '/', 'inner')).result).toBeNull();
});

test('growth is measured against the earlier summary, and old subtrees are listed', async () => {
  const first = await measureGrowth();
  const { total, children, growthSince, idle } = (await read('boss', '/')).result!;
  expect(growthSince).toEqual({ day: first, week: null });
  expect(total.growth).toEqual({ day: { znodes: 2, bytes: 107, ephemerals: 0 }, week: null });
  expect(children.find(({ name }) => name === 'app')?.growth.day).toMatchObject({ znodes: 1, bytes: 7 });
  // Only the console's clock has advanced, so every znode looks old.
  expect(idle).toMatchObject([{ path: '/' }]);
});

test('a user with partial access gets only the figures and the growth of that part', async () => {
  await measureGrowth();
  expect(await read('ann', '/')).toMatchObject({ result: null, cost: { znodes: null } });
  expect(await read('ann', '/hidden')).toMatchObject({ error: { code: 'FORBIDDEN' } });
  await measure('ann', { path: '/' });
  const view = await read('ann', '/');
  expect(view.result).toMatchObject({
    total: { znodes: 3, bytes: 27, growth: { day: null } },
    children: [{ name: 'app', znodes: 3, growth: { day: null } }],
    idle: [{ path: '/app/queue' }],
  });
  expect(JSON.stringify(view)).not.toContain('hidden');
  expect((await read('ann', '/app')).result?.children).toMatchObject([{ growth: { day: { bytes: 7 } } }]);
  expect((await read('boss', '/')).result?.total.bytes).toBeGreaterThan(5_000);
});

test('the MCP tree tool returns the same usage data', async () => {
  const input = treeTools['tree']!.input.parse({ cluster: 'inner', usage: true });
  const call = { url: '', signal: new AbortController().signal };
  const { data } = await asActor(backgroundActor, () => treeTools['tree']!.run(input, call));
  expect(data).toMatchObject({ isComplete: true, childrenWithMostZnodes: [{ name: 'queue', znodes: 2 }] });
});
