import { beforeEach, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as previews from '@/app/api/clusters/[cluster]/changes/previews/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { allPermissions } from '@/lib/api/acl-rules';
import type { ChangePreview, ChangeRow } from '@/lib/api/changes';
import { openAcl, permissions } from '@/lib/protocol/data';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { imageWith, writeHistory, type Reported } from '../../../../support/recorded-history';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Previews, "undone" markers and exclusion filters in the list of changes. */

const access = rulesWith(
  [
    { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['read'] },
    { name: 'all', who: ['group:sre'], can: ['all'] },
  ],
  { masked: [{ paths: ['/orders/password'] }], approval: [{ paths: ['/guarded'] }] },
);
const scene = serviceScenePerTest('list-details', (port) => [cluster('main', [port])], access);
const sam = asUser('sam', 'sre');
const ann = asUser('ann');
const atMs = Date.now() - 60_000;
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const closedAcl = [{ perms: permissions.READ, scheme: 'digest', id: 'alice:hash' }];

const list = async (query: object, headers = sam): Promise<ChangeRow[]> =>
  (await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all', ...query }, headers })).body.changes;
const ask = (ids: string, headers = sam) =>
  callRoute(previews.GET, 'GET', 'main', { query: { ids }, headers });
const writeOwn = (text: string, version: number) =>
  callRoute(data.PUT, 'PUT', 'main', { body: { path: '/own', data: base64(text), version }, headers: sam });

async function previewOf(path: string, headers = sam): Promise<Omit<ChangePreview, 'id'> | undefined> {
  const [row] = await list({ path });
  const [found] = (await ask(String(row!.id), headers)).body.previews as ChangePreview[];
  if (found === undefined) return undefined;
  const { id, ...preview } = found;
  expect(id).toBe(row!.id);
  return preview;
}

async function runJob(body: BodyOf<typeof jobs.POST>, confirm?: string): Promise<void> {
  const params = { id: (await callRoute(jobs.POST, 'POST', 'main', { body, headers: sam })).body.id };
  const reaches = (state: string) =>
    until(state, async () => {
      const { body: view } = await callRoute(job.GET, 'GET', 'main', { params, headers: sam });
      return view.state === state || undefined;
    });
  await reaches('planned');
  await callRoute(job.POST, 'POST', 'main', { params, body: { confirm }, headers: sam });
  await reaches('done');
}

beforeEach(async () => {
  for (const path of ['/orders', '/own']) await scene.client.create(path, null, openAcl, 'persistent');
  const set = (path: string, before: string, after: string, acl = openAcl): Reported => {
    return { kind: 'set', path, atMs, before: imageWith(before, {}, acl), after: imageWith(after, {}, acl) };
  };
  const one = imageWith('1');
  const two = imageWith('2', { version: 1, mzxid: 2n });
  writeHistory('main', atMs - 60_000, [
    { kind: 'create', path: '/orders/gone', atMs, session: 8n, after: one },
    { kind: 'set', path: '/orders/gone', atMs, before: one, after: two },
    { kind: 'delete', path: '/orders/gone', atMs, before: two },
    set('/orders/db', '{"pool":5}', '{"pool":20}'),
    set('/orders/password', 'old secret', 'new secret'),
    set('/orders/closed', 'old secret', 'new secret', closedAcl),
    set('/orders/large', 'small', 'x'.repeat(100_000)),
    set('/ordersx', 'a', 'b'),
    set('/guarded', 'a', 'b'),
    { kind: 'acl', path: '/acl', atMs, before: one, after: imageWith('1', {}, [...openAcl, ...closedAcl]) },
    { kind: 'set', path: '/orders/lost/old', atMs, before: undefined, after: two },
    {
      kind: 'set',
      path: '/orders/lost/large',
      atMs,
      before: undefined,
      after: imageWith('x'.repeat(100_000)),
    },
    { kind: 'set', path: '/orders/lost/both', atMs, before: undefined },
    { kind: 'delete', path: '/orders/lost/deleted', atMs, before: undefined },
    { kind: 'create', path: '/orders/leader', atMs, after: imageWith('me', { ephemeralOwner: 7n }) },
  ]);
});

test('a preview shows the changed field or ACL entry and omits large values', async () => {
  expect(await previewOf('/orders/db', ann)).toEqual({ field: 'pool', before: '5', after: '20' });
  expect(await previewOf('/acl')).toEqual({
    after: '--r-- digest:alice',
    acl: {
      changes: [{ scheme: 'digest', id: 'alice', lost: [], gained: ['READ'] }],
      more: 0,
      open: allPermissions,
    },
  });
  expect(await previewOf('/orders/large')).toEqual({ omitted: 'tooLarge' });
  await writeOwn('blue', 0);
  expect(await previewOf('/own')).toEqual({ before: 'null', after: 'blue' });
  await writeOwn('x'.repeat(100_000), 1);
  expect(await previewOf('/own')).toEqual({ omitted: 'tooLarge' });
});

test('a preview says which values the history lacks, and such a change cannot be undone', async () => {
  expect(await previewOf('/orders/lost/old')).toEqual({ unknown: 'old', after: '2' });
  expect(await previewOf('/orders/lost/large')).toEqual({ unknown: 'old', omitted: 'tooLarge' });
  expect(await previewOf('/orders/lost/both')).toEqual({ unknown: 'both' });
  expect(await previewOf('/orders/lost/deleted')).toEqual({ unknown: 'old' });
  for (const path of ['/orders/lost', '/orders/lost/both'])
    await scene.client.create(path, null, openAcl, 'persistent');
  for (const path of ['/orders/lost/both', '/orders/lost/deleted']) {
    const params = { id: String((await list({ path }))[0]!.id) };
    const { body } = await callRoute(change.GET, 'GET', 'main', { params, headers: sam });
    expect(body.undo.block, path).toBe('valueNotKept');
  }
});

test('a preview respects masks, ACLs and roles', async () => {
  for (const user of [sam, ann]) {
    expect(await previewOf('/orders/password', user)).toEqual({ omitted: 'masked' });
    expect(await previewOf('/orders/closed', user)).toEqual({ omitted: 'noAuth' });
  }
  expect(await previewOf('/ordersx', ann)).toBeUndefined();
  await writeOwn('blue', 0);
  expect(await previewOf('/own', ann)).toBeUndefined();
});

test('only the undo of a deletion counts the znodes that it restored', async () => {
  const undoLast = async (): Promise<ChangeRow> => {
    const [last] = await list({ by: 'console' });
    await runJob({ kind: 'restore', job: last!.job! });
    return (await list({ by: 'console' }))[0]!;
  };
  for (const path of ['/own/a', '/own/a/b', '/own/a/gone', '/own/a/c'])
    await scene.client.create(path, null, openAcl, 'persistent');
  await scene.client.delete('/own/a/gone', -1);
  await runJob({ kind: 'deleteTree', paths: ['/own/a'] }, 'a');
  expect(await undoLast()).toMatchObject({ kind: 'restore', undoneDeletion: { znodes: 3 } });
  await runJob({ kind: 'change', change: { op: 'set', path: '/own', data: base64('new'), version: 0 } });
  expect(await undoLast()).not.toHaveProperty('undoneDeletion');
});

test('a planned change of one znode shows its values like any other, unless they are masked', async () => {
  for (const path of ['/own/planned', '/orders/password']) {
    await scene.client.create(path, Buffer.from('old'), openAcl, 'persistent');
    await runJob({ kind: 'change', change: { op: 'set', path, data: base64('new'), version: 0 } });
  }
  const detailsOf = async (path: string, headers: typeof sam) => {
    const row = (await list({ by: 'console' })).find((one) => one.path === path)!;
    expect(row).toMatchObject({ kind: 'change', itemKind: 'set' });
    const params = { id: String(row.id) };
    const { body } = await callRoute(change.GET, 'GET', 'main', { params, headers });
    return { ...body, previews: (await ask(params.id, headers)).body.previews };
  };
  expect(await detailsOf('/own/planned', sam)).toMatchObject({
    before: { data: base64('old') },
    after: { data: base64('new') },
    previews: [{ before: 'old', after: 'new' }],
  });
  expect(await detailsOf('/own/planned', ann)).toMatchObject({
    error: { code: 'UNKNOWN_CHANGE' },
    previews: [],
  });
  expect(await detailsOf('/orders/password', ann)).toMatchObject({
    before: { data: null },
    after: { data: null },
    previews: [{ omitted: 'masked' }],
  });
});

test('limits the number of previews per request and skips unknown ids', async () => {
  expect((await ask('1,2')).body).toEqual({ previews: [] });
  const many = Array.from({ length: 31 }, (_, id) => id).join();
  for (const ids of [many, 'x', '9'.repeat(30)]) expect((await ask(ids)).status).toBe(400);
});

test('a list can hide subtrees and ephemerals, including those that the console created', async () => {
  await writeOwn('blue', 0);
  const body = { path: '/mine', data: null, mode: 'ephemeral', acl: null } as const;
  await callRoute(node.POST, 'POST', 'main', { body, headers: sam });
  const paths = async (query: object) => [...new Set((await list(query)).map(({ path }) => path))].sort();
  expect(await paths({ hide: '/orders\n/own\n/acl' })).toEqual(['/guarded', '/mine', '/ordersx']);
  const all = await paths({});
  const persistent = all.filter((path) => path !== '/mine' && path !== '/orders/leader');
  expect([await paths({ ephemerals: 0 }), all.length]).toEqual([persistent, persistent.length + 2]);
});

test('an undone change records who undid it', async () => {
  const body = { path: '/single', data: null, mode: 'persistent', acl: null } as const;
  await callRoute(node.POST, 'POST', 'main', { body, headers: sam });
  const params = { id: String((await list({ path: '/single' }))[0]!.id) };
  await callRoute(undo.POST, 'POST', 'main', { params, headers: sam });
  const [undoing, undone] = await list({ path: '/single' });
  expect(undone).toMatchObject({ undoneBy: undoing!.id, undone: { at: undoing!.at, name: 'sam' } });
});

test('a plan marks exactly the changes that it undid, and its own changes show the job kind', async () => {
  await runJob({ kind: 'undoChanges', path: '/orders/gone', session: '0x7' });
  const rows = (await list({ path: '/orders/gone' }, ann)).filter(({ items }) => items === null);
  expect(rows.map(({ kind, undone, jobKind }) => [kind, undone?.name, jobKind])).toEqual([
    ['create', undefined, 'undoChanges'],
    ['delete', 'sam', undefined],
    ['set', 'sam', undefined],
    ['create', undefined, undefined],
  ]);
  const params = { id: String(rows[1]!.id) };
  const { body } = await callRoute(change.GET, 'GET', 'main', { params, headers: sam });
  expect(body.undo.block).toBe('alreadyUndone');
});

test('the details of a change report in advance that its undo needs approval', async () => {
  const params = { id: String((await list({ path: '/guarded' }))[0]!.id) };
  expect((await callRoute(change.GET, 'GET', 'main', { params, headers: sam })).body.needsApproval).toBe(
    true,
  );
});
