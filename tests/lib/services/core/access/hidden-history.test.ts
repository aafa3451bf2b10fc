import { beforeEach, describe, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import type { ChangeRow } from '@/lib/api/changes';
import { openAcl } from '@/lib/protocol/data';
import { noteClients } from '@/lib/services/history/recorder/session-clients';
import { callRoute, cluster, type Handler, type QueryOf } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { imageWith, writeHistory } from '../../../../support/recorded-history';
import { serviceScenePerTest } from '../../../../support/service-scene';

/**
 * The recorder sees everything. Ann may do everything below /app/orders, and Bob may only read and edit there. To both
 * of them, the rest of the tree must appear to have no history.
 */

const hidden = 'quincunx';
const part = { clusters: ['main'], paths: ['/app/orders/**'] };
const access = rulesWith(
  [
    { name: 'orders', who: ['user:ann'], on: part, can: ['read', 'edit', 'delete', 'jobs', 'clients'] },
    { name: 'readers', who: ['user:bob'], on: part, can: ['read', 'edit'] },
    { name: 'operators', who: ['group:sre'], can: ['all'] },
  ],
  { masked: [{ paths: ['/app/orders/password'] }] },
);
const scene = serviceScenePerTest('hidden-history', (port) => [cluster('main', [port])], access);
const operator = asUser('op', 'sre');
const now = Date.now();
const times = { began: now - 100_000, then: now - 50_000, gone: now - 10_000 };

beforeEach(async () => {
  for (const path of ['/app', '/app/orders', `/app/${hidden}`])
    await scene.client.create(path, null, openAcl, 'persistent');
  const gone = { kind: 'delete', atMs: times.gone } as const;
  writeHistory('main', times.began, [
    { ...gone, path: `/app/${hidden}/pay`, before: imageWith(`${hidden}-value`) },
    { ...gone, path: `/app/${hidden}-old`, before: imageWith(`${hidden}-value`) },
    { ...gone, path: '/app/orders/cart', before: imageWith('books') },
    { ...gone, path: '/app/orders/password', before: imageWith('pa55word') },
  ]);
  noteClients('main', [{ session: '0x7', address: '192.0.2.9', user: 'deployer' }]);
});

const get = <Route extends Handler>(route: Route, who: Record<string, string>, query: QueryOf<Route>) =>
  callRoute(route, 'GET', 'main', { query: { ...query }, headers: who });
const list = async (who: Record<string, string>, query: object = {}): Promise<ChangeRow[]> =>
  (await get(changes.GET, who, { by: 'all', ...query })).body.changes;
const idsOf = async (path: string): Promise<string> => String((await list(operator, { path }))[0]!.id);

describe.each(['ann', 'bob'])('%s', (name) => {
  const who = asUser(name);

  test('sees only the changes in their own subtree', async () => {
    const rows = await list(who);
    expect(rows.map(({ path }) => path)).toEqual(['/app/orders/password', '/app/orders/cart']);
    expect(await list(who, { path: '/app', below: 1, kinds: 'delete' })).toHaveLength(2);
    expect(await list(who, { path: `/app/${hidden}`, below: 1 })).toEqual([]);
    // All these changes belong to one transaction.
    expect(await list(who, { zxid: '0x1' })).toHaveLength(2);
    expect(await list(operator)).toHaveLength(4);
  });

  test('gets 404 when reading or undoing a hidden change by its ID', async () => {
    const params = { id: await idsOf(`/app/${hidden}/pay`) };
    const read = await callRoute(change.GET, 'GET', 'main', { params, headers: who });
    const undone = await callRoute(undo.POST, 'POST', 'main', { params, headers: who });
    expect([read.status, undone.status]).toEqual([404, 404]);
    expect(JSON.stringify([read.body, undone.body])).not.toContain(hidden);
  });

  test('has the same visibility at a past point in time as in the present', async () => {
    const at = times.then;
    const then = await get(children.GET, who, { path: '/app', at });
    expect(then.body).toMatchObject({ names: ['orders'], total: 1, isWay: true, stat: null });
    expect((await get(children.GET, operator, { path: '/app', at })).body.names).toHaveLength(3);
    expect((await get(children.GET, who, { path: '/app/orders', at })).body.names).toEqual([
      'cart',
      'password',
    ]);
    for (const path of [`/app/${hidden}`, `/app/${hidden}-old`]) {
      const [past, present] = await Promise.all([
        get(node.GET, who, { path, at }),
        get(node.GET, who, { path }),
      ]);
      expect(past).toEqual(present);
      expect(past.status).toBe(403);
    }
    const rows = await callRoute(stats.POST, 'POST', 'main', {
      body: { path: '/app', names: [`${hidden}-old`, 'orders'], at },
      headers: who,
    });
    expect(rows.body.children).toMatchObject([
      { stat: null, fault: { code: 'NO_NODE' } },
      { stat: { numChildren: 2 }, fault: null },
    ]);
  });
});

test('only users with the clients permission see which session made a change', async () => {
  const [ann, bob] = await Promise.all(
    ['ann', 'bob'].map((name) => list(asUser(name), { path: '/app/orders/cart' })),
  );
  expect(ann).toMatchObject([{ session: '0x7', client: '192.0.2.9', recorded: { user: 'deployer' } }]);
  expect(bob).toMatchObject([{ session: null, client: null, recorded: { user: null } }]);
  expect(await list(asUser('bob'), { client: '192.0.2.9' })).toEqual([]);
  expect(await list(asUser('ann'), { client: '192.0.2.9' })).toHaveLength(2);
});

test('an undo plan requires permission for everything that it may change', async () => {
  const plan = async (name: string, request: { path: string; session: string }) =>
    (
      await callRoute(jobs.POST, 'POST', 'main', {
        body: { kind: 'undoChanges', ...request },
        headers: asUser(name),
      })
    ).status;
  expect(await plan('ann', { path: '/app', session: '0x7' })).toBe(403);
  expect(await plan('bob', { path: '/app/orders', session: '0x7' })).toBe(403);
  expect(await plan('ann', { path: '/app/orders', session: '0x7' })).toBe(200);
});

test('a masked value is not shown but can be restored by undo', async () => {
  const who = asUser('ann');
  const path = '/app/orders/password';
  const params = { id: await idsOf(path) };
  const read = await callRoute(change.GET, 'GET', 'main', { params, headers: who });
  const then = await get(node.GET, who, { path, at: times.then });
  expect(JSON.stringify([read.body, then.body])).not.toContain(Buffer.from('pa55word').toString('base64'));
  expect([read.body.before!.dataOmitted, then.body.dataOmitted]).toEqual(['masked', 'masked']);
  const undone = await callRoute(undo.POST, 'POST', 'main', { params, headers: who });
  expect([undone.status, undone.body.error]).toEqual([200, undefined]);
  expect((await scene.client.getData(path)).value.data?.toString()).toBe('pa55word');
});
