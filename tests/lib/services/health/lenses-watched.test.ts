import { expect, test } from 'vitest';
import type { LensesResponse, LensReport } from '@/lib/api/lenses';
import { minuteMs } from '@/lib/base/duration';
import { openAcl, permissions } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { cluster } from '../../../support/console-host';
import { held, merged, times } from '../../../support/lens-trees/generated/parts';
import { dubboPath } from '../../../support/lens-trees/generated/services';
import { asUser, loginWith } from '../../../support/people';
import { plant } from '../../../support/plant';
import { askRoute, routes } from '../../../support/routes';
import { serviceScenePerTest } from '../../../support/service-scene';
import { installTestClock } from '../../../support/test-clock.ts';
import { longTest } from '../../../support/wait';

// A registry that is too large to read in each round, on a real server.

const clock = installTestClock();
const access = loginWith([
  { name: 'all', who: ['user:operator'], can: ['all'] },
  { name: 'team', who: ['user:tom'], on: { paths: ['/dubbo/order.*/**'] }, can: ['read'] },
]);
const mainAt = (port: number) => cluster('main', [port], { sessionTimeoutMs: 40_000 });
const scene = serviceScenePerTest('watched', (_, proxy) => [mainAt(proxy)], access);
const lenses = () => clusterLenses(mainAt(scene.proxy.port));

const interfaces = ['order.Query', 'order.Refund', ...times(1_100).map((index) => `shop.Task${index}`)];
const providerOf = (name: string): string => dubboPath('provider', name, '10.0.0.1:20880', 'version=1');

async function ask<Reply>(id: string, user: string, query = ''): Promise<Reply> {
  const route = routes.find((one) => one.id === `GET clusters/[cluster]/${id}`)!;
  const answer = await askRoute(route, { headers: asUser(user), params: { cluster: 'main' }, query });
  expect(answer.status, answer.text).toBe(200);
  return JSON.parse(answer.text) as Reply;
}

const dubboFor = async (user: string) => (await ask<LensesResponse>('lenses', user)).lenses[0]!;
const problemsFor = async (user: string): Promise<string[]> =>
  (await dubboFor(user)).findings
    .filter(({ tone }) => tone !== 'note')
    .map(({ text }) => text.split('. ')[0]!);

async function start(): Promise<void> {
  const urls = interfaces.map((name) => ({
    [providerOf(name)]: held(null),
    [dubboPath('consumer', name, '10.0.0.2', 'version=1')]: held(null),
  }));
  await plant(scene.client, merged(urls));
  await lenses().ready(120_000);
}

/** A reply arrives after the events of all earlier changes. */
const settle = () => clusterSession(mainAt(scene.proxy.port)).use().exists('/');

async function reconnect(meanwhile: () => Promise<unknown>): Promise<void> {
  const session = clusterSession(mainAt(scene.proxy.port));
  scene.proxy.refuse(true);
  scene.proxy.cut();
  await expect.poll(() => session.view().state).not.toBe('connected');
  await meanwhile();
  scene.proxy.refuse(false);
  await expect.poll(() => session.view().state).toBe('connected');
  await settle();
}

test('a lost provider is found within 30 s, with few reads, and a team sees only its own', async () => {
  await start();
  const before = lenses().requests;
  await scene.client.delete(providerOf('order.Refund'), -1);
  await scene.client.delete(providerOf('shop.Task7'), -1);
  await settle();
  await clock.advance(30_000);
  expect(await problemsFor('operator')).toEqual([
    'order.Refund has no provider',
    'shop.Task7 has no provider',
  ]);
  expect(lenses().requests - before).toBeLessThan(30 * 100);
  expect(await problemsFor('tom')).toEqual(['order.Refund has no provider']);
  const report = await ask<LensReport>('lenses/report', 'tom', 'path=/dubbo');
  expect(report.facts.map(({ value }) => value)).toEqual(['≥ 2', '≥ 1', '≥ 1']);
  expect(JSON.stringify([report, await ask('known-names', 'tom')])).not.toContain('shop.');
});

test('a changed ACL, which no watch reports, is found by the reads in turn', async () => {
  await start();
  const providers = '/dubbo/order.Query/providers';
  await scene.client.setACL(providers, [{ ...openAcl[0]!, perms: permissions.ADMIN }], -1);
  const before = lenses().requests;
  for (let passed = 0; passed < 32; passed += 4) await clock.skip(4 * minuteMs);
  expect(await dubboFor('operator')).toMatchObject({ unread: [{ reason: 'acl', paths: [providers] }] });
  expect(await problemsFor('operator')).toEqual([]);
  expect(lenses().requests - before).toBeLessThan(32 * 60 * 100);
  await scene.client.setACL(providers, openAcl, -1);
  await clock.advance(20_000);
  expect(await dubboFor('operator')).toMatchObject({ unread: [] });
});

test('changes during a reconnect are found', async () => {
  await start();
  await reconnect(() => scene.client.delete(providerOf('order.Refund'), -1));
  await clock.advance(30_000);
  expect(await problemsFor('operator')).toEqual(['order.Refund has no provider']);
  expect((await dubboFor('operator')).hasFailed).toBe(false);
});

test(
  'a connection that keeps breaking causes few full readings, and no report looks current meanwhile',
  longTest,
  async () => {
    await start();
    const full = lenses().requests;
    const states: boolean[] = [];
    while (states.length < 8) {
      await reconnect(async () => expect((await dubboFor('operator')).hasFailed).toBe(true));
      await clock.skip(10_000);
      states.push((await dubboFor('operator')).hasFailed);
    }
    expect(states.slice(0, 4)).not.toContain(true);
    expect(states).toContain(true);
    expect(lenses().requests - full).toBeLessThan(6 * full);
    await clock.skip(5 * minuteMs);
    expect((await dubboFor('operator')).hasFailed).toBe(false);
  },
);

test('a busy folder of thousands of leaves is listed once, and named as not searched', longTest, async () => {
  await plant(scene.client, merged(times(3_000).map((index) => ({ [`/tasks/task${index}x`]: null }))));
  let lists = 0;
  scene.proxy.onFrame((frame) => {
    const isList = frame.length >= 8 && [8, 12].includes(frame.readInt32BE(4));
    if (isList && frame.toString().includes('/tasks')) lists += 1;
  });
  await start();
  const { scannedAt } = lenses().scanState;
  for (const index of times(10)) {
    await scene.client.delete(`/tasks/task${index}x`, -1);
    await clock.skip(2 * minuteMs);
  }
  expect(lenses().scanState.scannedAt).toBeGreaterThan(scannedAt!);
  expect(lists).toBe(1);
  const { unsearched } = await ask<LensesResponse>('lenses', 'operator');
  expect(unsearched).toEqual([{ reason: 'limit', count: 1, paths: ['/tasks'] }]);
});
