import { expect, test } from 'vitest';
import * as lockList from '@/app/api/clusters/[cluster]/lock-list/route';
import * as locks from '@/app/api/clusters/[cluster]/locks/route';
import * as session from '@/app/api/clusters/[cluster]/sessions/[id]/route';
import * as sessions from '@/app/api/clusters/[cluster]/sessions/route';
import * as watchers from '@/app/api/clusters/[cluster]/watchers/route';
import * as watches from '@/app/api/clusters/[cluster]/watches/route';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, type CallOptions, type Handler } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';

// Ann may see the clients of /orders. One client uses /orders and /payroll, and another uses only /payroll.
const scene = serviceScene(
  'seen-clients',
  (port) => [cluster('a', [port])],
  loginWith([
    { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['clients'] },
    { name: 'operators', who: ['user:olga'], can: ['all'] },
  ]),
);
const as = async <Route extends Handler>(
  who: string,
  handler: Route,
  method = 'GET',
  options: CallOptions<Route> = {},
) => (await callRoute(handler, method, 'a', { ...options, headers: asUser(who) })).body;

test('a user sees only the clients, ephemerals, watches and locks within their paths', async () => {
  const both = connectTo(scene.server.port);
  const other = connectTo(scene.server.port);
  try {
    for (const path of ['/orders', '/orders/lock', '/payroll', '/payroll/lock'])
      await scene.client.create(path, null, openAcl, 'persistent');
    const take = (client: typeof both, path: string) =>
      client.create(`${path}/lock-`, null, openAcl, 'ephemeralSequential');
    await take(both, '/orders/lock');
    await take(both, '/payroll/lock');
    await take(other, '/payroll/lock');
    await both.getData('/orders', true);
    await other.getData('/payroll', true);

    await as('olga', watches.POST, 'POST');
    const all = (await as('olga', sessions.POST, 'POST')).reading;
    expect(all!.total).toBeGreaterThan(2);
    const { reading } = await as('ann', sessions.GET);
    expect(reading!.sessions).toMatchObject([{ ephemerals: 1, watches: 1 }]);
    expect(reading!.total).toBe(1);

    const { id } = reading!.sessions[0]!;
    const found = await as('ann', session.GET, 'GET', { params: { id } });
    expect(found.ephemerals).toEqual({
      total: 1,
      isComplete: true,
      outside: 0,
      paths: ['/orders/lock/lock-0000000000'],
    });
    expect(found.watches!.paths).toEqual(['/orders']);
    const hidden = all!.sessions.find((one) => one.id !== id && one.ephemerals! > 0);
    expect(await as('ann', session.GET, 'GET', { params: { id: hidden!.id } })).toMatchObject({
      session: null,
      ephemerals: { total: 0 },
      watches: { total: 0 },
    });

    const watched = (await as('ann', watches.GET)).reading;
    expect(watched).toMatchObject({
      watches: 1,
      paths: 1,
      sessions: 1,
      byPath: [{ path: '/orders', watchers: 1 }],
    });
    expect(await as('ann', watchers.GET, 'GET', { query: { path: '/orders' } })).toMatchObject({ total: 1 });
    expect((await as('olga', lockList.GET)).total).toBe(2);
    expect(await as('ann', lockList.GET)).toMatchObject({ total: 1, locks: [{ path: '/orders/lock' }] });
    expect((await as('ann', locks.GET, 'GET', { query: { path: '/orders/lock' } })).queues).toHaveLength(1);
    for (const handler of [locks.GET, watchers.GET])
      expect((await as('ann', handler, 'GET', { query: { path: '/payroll/lock' } })).error!.code).toBe(
        'FORBIDDEN',
      );
  } finally {
    both.close();
    other.close();
  }
});
