import { afterEach, beforeEach, expect, test } from 'vitest';
import * as loadRoute from '@/app/api/clusters/[cluster]/load/route';
import type { WriteLoad } from '@/lib/api/load';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { noteOwnSession } from '@/lib/services/core/databases/own-sessions';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { freePort } from '../../../../support/ports';
import { imageWith, writeHistory, type Reported } from '../../../../support/recorded-history';

const start = Math.floor((Date.now() - hourMs) / minuteMs) * minuteMs;
let host: ServicesHost;

beforeEach(async () => {
  const port = await freePort();
  const access = loginWith([
    { name: 'all', who: ['user:sam'], can: ['all'] },
    { name: 'queue', who: ['user:ann'], on: { paths: ['/queue/**'] }, can: ['read'] },
  ]);
  // Stored rows belong to an address. Nothing listens there.
  host = startServices([cluster('main', [port], { chroot: '/app' })], undefined, access);
  noteOwnSession('main', 9n);
  // The writer thins a batch of this size at once.
  const changes = Array.from({ length: 60 }, (_, second): Reported[] => [
    ...Array<Reported>(79).fill({ kind: 'set', path: '/app/offset', atMs: start + second * 1_000 }),
    { kind: 'create', path: `/app/queue/n-${second}`, atMs: start + second * 1_000 + 2 },
    { kind: 'create', path: `/outside/n-${second}`, atMs: start + second * 1_000 + 3 },
    { kind: 'create', path: `/app/own/n-${second}`, atMs: start + second * 1_000 + 4, session: 9n },
  ]).flat();
  const after = imageWith('x');
  writeHistory(
    'main',
    start - minuteMs,
    changes.map((change, index) => ({ ...change, after, zxid: BigInt(index + 2) })),
  );
});
afterEach(() => host.stop());

const query = { from: start + 20_000, to: start + 30_000 };
const writesFor = async (user: string): Promise<WriteLoad> =>
  (await callRoute(loadRoute.GET, 'GET', 'main', { query, headers: asUser(user) })).body.writes;

test('thinned writes are counted for their whole minute, within the chroot and without the console', async () => {
  expect(await writesFor('sam')).toMatchObject({
    period: { from: start, to: start + minuteMs },
    top: [
      { path: '/offset', isChildren: false, perSecond: 79, share: 79 / 80 },
      { path: '/queue', isChildren: true, perSecond: 1 },
    ],
    isPartial: false,
  });
});

test('hidden znodes change neither the shares nor the period', async () => {
  expect(await writesFor('ann')).toMatchObject({
    period: query,
    top: [{ path: '/queue', perSecond: 1, share: 1 }],
    others: { perSecond: 0 },
  });
});
