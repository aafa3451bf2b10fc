import { beforeEach, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as exportOne from '@/app/api/clusters/[cluster]/exports/[id]/route';
import * as exported from '@/app/api/clusters/[cluster]/export/route';
import * as exports from '@/app/api/clusters/[cluster]/exports/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as missingParents from '@/app/api/clusters/[cluster]/missing-parents/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as quota from '@/app/api/clusters/[cluster]/quota/route';
import * as searchOne from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import * as sizeOne from '@/app/api/clusters/[cluster]/sizes/[id]/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import { journal } from '@/lib/services/core/journal/journal';
import {
  callRoute,
  cluster,
  type CallOptions,
  type BodyOf,
  type Handler,
  type QueryOf,
  type RunRoute,
} from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/**
 * A user with a role for /app/orders must learn nothing about the rest of the tree, which has markers in names, values
 * and ACLs.
 */

const roles = [
  { name: 'orders', who: ['user:ann'], on: { paths: ['/app/orders/**'] }, can: ['edit'] },
  { name: 'one', who: ['user:one'], on: { paths: ['/app'] }, can: ['edit'] },
  { name: 'configs', who: ['user:star'], on: { paths: ['/app/*/config'] }, can: ['read'] },
  { name: 'tidy', who: ['user:tidy'], on: { paths: ['/app/orders/**'] }, can: ['delete'] },
  { name: 'all', who: ['user:boss'], can: ['all'] },
];
const scene = serviceScenePerTest('partly', (port) => [cluster('c', [port])], loginWith(roles));
const world = [
  { scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
] as const;
const secretAcl = [...world, { scheme: 'digest', id: 'xmark:hash', permissions: ['READ'] }] as const;

beforeEach(async () => {
  for (const [path, value, acl] of [
    ['/app', 'xmark way', secretAcl],
    ['/app/orders', 'ours', world],
    ['/app/orders/config', 'a=1', world],
    ['/app/orders/items', '', world],
    ['/app/orders-xmark', 'xmark', secretAcl],
    ['/app/xmark', 'xmark', secretAcl],
    ['/app/xmark/config', 'xmark', secretAcl],
    ['/xmark', 'xmark', secretAcl],
  ] as const) {
    const body = { path, data: Buffer.from(value).toString('base64'), mode: 'persistent', acl } as const;
    expect(await ask('boss', node.POST, 'POST', { body })).toMatchObject({ status: 200 });
  }
});

const ask = <Route extends Handler>(
  user: string,
  handler: Route,
  method: string,
  options: CallOptions<Route> = {},
) => callRoute(handler, method, 'c', { ...options, headers: asUser(user) });
const get = <Route extends Handler>(user: string, handler: Route, query: QueryOf<Route>) =>
  ask(user, handler, 'GET', { query });
const list = async (user: string, path: string) => (await get(user, children.GET, { path })).body;

async function run<Start extends RunRoute, Read extends RunRoute>(
  user: string,
  start: Start,
  one: Read,
  body: BodyOf<Start>,
) {
  const params: CallOptions['params'] = { id: (await ask(user, start, 'POST', { body })).body.id };
  return until('it ends', async () => {
    const { body: view } = await ask(user, one, 'GET', { params });
    return view.state === 'running' ? undefined : view;
  });
}

async function file(user: string, query: string): Promise<string> {
  const request = new Request(`http://127.0.0.1:3000/api?${query}`, {
    headers: { host: '127.0.0.1:3000', ...asUser(user) },
  });
  const response = await exported.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
  return response.text();
}

test('ancestors show only their names, and siblings are hidden', async () => {
  expect(await list('ann', '/')).toMatchObject({ isWay: true, stat: null, total: 1, names: ['app'] });
  expect(await list('ann', '/app')).toMatchObject({ isWay: true, stat: null, total: 1, names: ['orders'] });
  expect(await list('ann', '/app/orders')).toMatchObject({
    isWay: false,
    total: 2,
    stat: { numChildren: 2 },
  });
  expect((await get('ann', node.GET, { path: '/app' })).body).toEqual({ path: '/app', isWay: true });
  expect((await get('ann', children.GET, { path: '/app', filter: 'mark' })).body).toMatchObject({
    total: 1,
    matching: 0,
    names: [],
  });
  const rows = await ask('ann', stats.POST, 'POST', {
    body: { path: '/app', names: ['orders', 'xmark', 'no'] },
  });
  expect(rows.body.children).toMatchObject([
    { name: 'orders', stat: { numChildren: 2 } },
    { name: 'xmark', stat: null, fault: { code: 'NO_NODE' } },
    { name: 'no', stat: null, fault: { code: 'NO_NODE' } },
  ]);
});

test('the response is the same whether or not a hidden znode exists', async () => {
  const both = async <Route extends Handler>(
    handler: Route,
    how: (path: string) => CallOptions<Route>,
    method = 'GET',
  ) => {
    const [there, absent] = await Promise.all(
      ['/app/xmark', '/app/absnt'].map((path) => ask('ann', handler, method, how(path))),
    );
    expect(there!.status).toBe(403);
    expect(JSON.stringify(there).replaceAll('xmark', 'absnt')).toBe(JSON.stringify(absent));
  };
  for (const handler of [node.GET, children.GET, createModes.GET, missingParents.GET])
    await both(handler, (path) => ({ query: { path } }));
  await both(stats.POST, (path) => ({ body: { path, names: ['x'] } }), 'POST');
  await both(data.PUT, (path) => ({ body: { path, data: null, version: 0 } }), 'PUT');
  await both(searches.POST, (path) => ({ body: { path, text: 'x', places: ['name' as const] } }), 'POST');
  await both(sizes.POST, (path) => ({ body: { path } }), 'POST');
  await both(exports.POST, (path) => ({ body: { paths: [path] } }), 'POST');
});

test('searches, sizes and exports from the root cover only the user’s subtree', async () => {
  const found = await run('ann', searches.POST, searchOne.GET, {
    path: '/',
    text: 'o',
    places: ['path', 'value'],
  });
  expect(found).toMatchObject({ state: 'done', read: 3, unreadable: 0 });
  const sized = await run('ann', sizes.POST, sizeOne.GET, { path: '/' });
  expect(sized).toMatchObject({ state: 'done', expected: null, total: { znodes: 3, bytes: 7 } });
  const everything = await run('boss', sizes.POST, sizeOne.GET, { path: '/' });
  expect(everything.total.znodes).toBeGreaterThan(8);
  const text = await file('ann', 'path=/&format=jsonl');
  const lines = text.trim().split('\n').slice(1, -1);
  expect(lines.map((line) => JSON.parse(line).path).sort()).toEqual(['', '/config', '/items']);
  expect(text).toContain('"root":"/app/orders"');
  expect(JSON.stringify([found, sized, text])).not.toContain('xmark');
});

test('a user cannot read another user’s search or export by its ID', async () => {
  const body = { path: '/app/orders', text: 'o', places: ['name'] } as const;
  const { id } = (await ask('boss', searches.POST, 'POST', { body })).body;
  expect((await ask('ann', searchOne.GET, 'GET', { params: { id } })).status).toBe(404);
  expect((await ask('boss', searchOne.GET, 'GET', { params: { id } })).status).toBe(200);
  const announced = (await ask('boss', exports.POST, 'POST', { body: { paths: ['/'] } })).body;
  expect((await ask('ann', exportOne.GET, 'GET', { params: { id: announced.id } })).status).toBe(404);
  expect(await file('ann', `id=${announced.id}`)).toContain('UNKNOWN_JOB');
});

test('a role for one znode hides the counts and versions of its children', async () => {
  const seen = { numChildren: 0, cversion: 0 };
  const { body } = await get('one', node.GET, { path: '/app' });
  expect(body.stat).toMatchObject({ ...seen, pzxid: body.stat!.czxid });
  expect(await list('one', '/app')).toMatchObject({ isWay: false, total: 0, names: [], stat: seen });
  const rows = await ask('one', stats.POST, 'POST', { body: { path: '/', names: ['app', 'xmark'] } });
  expect(rows.body.children).toMatchObject([{ stat: seen }, { stat: null }]);
  const written = await ask('one', data.PUT, 'PUT', { body: { path: '/app', data: null, version: 0 } });
  expect(written.body.stat).toMatchObject({ version: 1, ...seen });
  const late = await ask('one', data.PUT, 'PUT', { body: { path: '/app', data: null, version: 0 } });
  expect(late.body.error).toMatchObject({ code: 'VERSION_CONFLICT', details: { stat: seen } });
  expect(await run('one', sizes.POST, sizeOne.GET, { path: '/' })).toMatchObject({ total: { znodes: 1 } });
});

test('a wildcard reveals the names that it matches, but nothing else about those znodes', async () => {
  expect(await list('star', '/app')).toMatchObject({
    isWay: true,
    stat: null,
    names: ['orders', 'orders-xmark', 'xmark'],
  });
  expect(await list('star', '/app/orders')).toMatchObject({ isWay: true, names: ['config'] });
  const found = await run('star', searches.POST, searchOne.GET, { path: '/', text: '/', places: ['path'] });
  expect(found.results.map(({ path }: { path: string }) => path).sort()).toEqual([
    '/app/orders/config',
    '/app/xmark/config',
  ]);
});

test('a create is checked against its final path, including a sequential suffix', async () => {
  const create = async (path: string, more: object = {}) => {
    const body = { path, data: null, mode: 'persistent', acl: null, ...more } as const;
    return (await ask('ann', node.POST, 'POST', { body })).status;
  };
  expect(await create('/app/orders', { mode: 'persistentSequential' })).toBe(403);
  expect(await create('/app/orders/', { mode: 'persistentSequential' })).toBe(200);
  expect(await create('/app/orders/../xmark/y')).toBe(400);
  expect(await create('/app/orders/a/b', { parents: true })).toBe(200);
  expect((await scene.client.getChildren('/app')).value.children.sort()).toEqual([
    'orders',
    'orders-xmark',
    'xmark',
  ]);
});

test('the history shows only the user’s entries, also for jobs that include hidden paths', async () => {
  const now = Date.now();
  const entry = {
    cluster: 'c',
    at: now,
    actor: { address: null, name: 'boss', reason: null },
    before: null,
    after: null,
    outcome: 'done',
    message: 'There is no node /xmark.',
    items: 1,
    isJobHead: true,
  } as const;
  const copy = (from: string, to: string) => ({ from: { cluster: 'c', path: from }, to, into: false });
  const [, , , , , item] = journal().addAll([
    { ...entry, path: '/app', kind: 'deleteTree', job: '1' },
    { ...entry, path: '/app/orders/x', kind: 'deleteTree', job: '2', message: null },
    { ...entry, path: '/xmark', kind: 'copyTree', job: '3', copy: copy('/xmark', '/app/orders/in') },
    {
      ...entry,
      path: '/app/orders/out',
      kind: 'moveTree',
      job: '4',
      copy: copy('/app/orders/out', '/xmark'),
    },
    { ...entry, path: 'srst 127.0.0.1:1', kind: 'command', job: null },
    { ...entry, path: '/app/orders/in', kind: 'create', job: '3', items: null, isJobHead: false },
  ]);
  const read = async (user: string, query: QueryOf<typeof changes.GET> = {}) =>
    (await get(user, changes.GET, { limit: 200, ...query })).body;
  const lines = async (query?: Record<string, string>) =>
    (await read('ann', query)).changes.map(
      ({ kind, path }: { kind: string; path: string }) => `${kind} ${path}`,
    );
  expect((await lines()).slice(0, 3)).toEqual([
    'moveTree /app/orders/out',
    'copyTree /app/orders/in',
    'deleteTree /app/orders/x',
  ]);
  expect(await lines({ job: '3' })).toEqual(['create /app/orders/in']);
  expect(await lines({ job: '1' })).toEqual([]);
  expect(await lines({ path: '/xmark' })).toEqual([]);
  expect(JSON.stringify([await read('ann'), await read('ann', { job: '3' })])).not.toContain('xmark');
  const all = await read('boss');
  expect((await read('ann')).kept).toBe(null);
  expect(all.kept!.entries).toBeGreaterThan(8);
  const pages: number[] = [];
  for (let before: number | undefined; ;) {
    const page = await read('ann', { limit: 2, ...(before !== undefined && { before }) });
    pages.push(...page.changes.map(({ id }: { id: number }) => id));
    if (!page.more) break;
    before = page.changes.at(-1)!.id;
  }
  expect(pages).toEqual((await read('ann')).changes.map(({ id }: { id: number }) => id));
  const hidden = all.changes.find(({ path }: { path: string }) => path === '/app/xmark');
  const [theirs, absent] = [hidden!.id, 999_999].map((id) =>
    ask('ann', change.GET, 'GET', { params: { id: String(id) } }),
  );
  expect(JSON.stringify(await theirs).replaceAll(String(hidden!.id), '999999')).toBe(
    JSON.stringify(await absent),
  );
  expect((await ask('ann', undo.POST, 'POST', { params: { id: String(hidden!.id) } })).status).toBe(404);
  expect((await ask('ann', change.GET, 'GET', { params: { id: String(item) } })).body.change.message).toBe(
    null,
  );
});

test('an undo requires permission for the operation that it performs', async () => {
  const create = { path: '/app/orders/new', data: null, mode: 'persistent', acl: null } as const;
  await ask('ann', node.POST, 'POST', { body: create });
  const newest = async () => (await get('ann', changes.GET, { path: '/app/orders/new' })).body.changes[0]!;
  const { id } = await newest();
  const params = { id: String(id) };
  const { body } = await ask('ann', change.GET, 'GET', { params });
  expect(body.undo).toMatchObject({ does: 'delete', block: 'notGranted' });
  expect((await ask('ann', undo.POST, 'POST', { params })).body.error!.code).toBe('CANNOT_UNDO');
  await ask('boss', acl.PUT, 'PUT', {
    body: { path: '/app/orders/new', acl: world.slice(0, 1), aversion: 0 },
  });
  expect((await ask('ann', undo.POST, 'POST', { params: { id: String((await newest()).id) } })).status).toBe(
    409,
  );
  const ofAcl = { id: String((await newest()).id) };
  expect((await ask('boss', undo.POST, 'POST', { params: ofAcl })).status).toBe(200);
});

test('the delete permission allows deleting subtrees within its paths', async () => {
  const plan = async (path: string) =>
    (await ask('tidy', jobs.POST, 'POST', { body: { kind: 'deleteTree', paths: [path] } })).status;
  expect([await plan('/app/orders/items'), await plan('/app')]).toEqual([200, 403]);
  expect(
    (await ask('ann', jobs.POST, 'POST', { body: { kind: 'deleteTree', paths: ['/app/orders'] } })).status,
  ).toBe(403);
});

test('a user can set quotas inside their subtree, but not on its root', async () => {
  const limits = { count: 10, bytes: null, countHard: null, bytesHard: null };
  const put = async (path: string) =>
    (await ask('ann', quota.PUT, 'PUT', { body: { path, limits, version: null } })).status;
  expect(await put('/app/orders')).toBe(403);
  expect(await put('/app/orders/items')).toBe(200);
  expect((await get('ann', quota.GET, { path: '/app/orders/items' })).body.limits).toEqual(limits);
  expect((await get('ann', quota.GET, { path: '/app' })).status).toBe(403);
});

test('the overview hides the members’ zxids, which would reveal when others write', async () => {
  const members = async (user: string) => (await ask(user, overview.GET, 'GET')).body.members;
  await until('the member is probed', async () => (await members('boss'))[0]?.lastSeen.zxid ?? undefined);
  expect(await members('ann')).toMatchObject([{ zxid: null, lastSeen: { role: 'standalone', zxid: null } }]);
});
