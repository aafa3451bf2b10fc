import { expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as item from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import type { JobItemResponse, JobItemRow } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

// The details of a job's items: the values that it sets, their order and the clusters involved.
const scene = serviceScene('job-items', (port) => [cluster('c', [port]), cluster('other', [port])]);

const make = (path: string, value = 'x') =>
  scene.client.create(path, Buffer.from(value), openAcl, 'persistent');

async function pageOf(
  id: string,
  query: Readonly<Record<string, string | number>>,
): Promise<{ items: JobItemRow[]; more: boolean }> {
  const reply = await callRoute(items.GET, 'GET', 'c', { params: { id }, query });
  expect(reply.status).toBe(200);
  return reply.body;
}
async function detail(id: string, seq: number): Promise<JobItemResponse> {
  const reply = await callRoute(item.GET, 'GET', 'c', { params: { id, seq: String(seq) } });
  expect(reply.status).toBe(200);
  return reply.body;
}
const textOf = (image: JobItemResponse['before']) =>
  image === null ? null : Buffer.from(image.data ?? '', 'base64').toString();

test('all items can be paged through to the end, children before their parents', async () => {
  await make('/paged');
  for (const name of ['a', 'b', 'b/c', 'd']) await make(`/paged/${name}`);
  const { id } = await plan({ kind: 'deleteTree', paths: ['/paged'] });
  const found: string[] = [];
  for (let after: number | undefined; ;) {
    const page = await pageOf(id, { limit: 2, ...(after === undefined ? {} : { after }) });
    found.push(...page.items.map(({ path }) => path));
    after = page.items.at(-1)?.seq;
    if (!page.more) break;
  }
  expect(found).toHaveLength(5);
  expect(found.indexOf('/paged/b/c')).toBeLessThan(found.indexOf('/paged/b'));
  expect(found.at(-1)).toBe('/paged');
  expect(await pageOf(id, { op: 'create' })).toEqual({ items: [], more: false });
});

test('an import item shows the old and new value and ACL, before and after the run', async () => {
  await make('/set', 'old');
  const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }];
  const lines = [
    { format: 'zoodeck', version: 1, cluster: 'c', root: '/set', at: '2026-01-01T00:00:00Z' },
    { path: '', data: Buffer.from('new').toString('base64'), acl },
    { path: '/made', data: null, acl: aclView(openAcl) },
    { end: true, nodes: 2, unreadable: 0 },
  ];
  const file = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join('')).toString('base64');
  const view = await plan({ kind: 'import', path: '/set', file, overwrite: true, prune: false });
  expect(view.ops).toEqual({ create: 1, set: 1, acl: 1, delete: 0 });
  const [set] = (await pageOf(view.id, { op: 'set' })).items;
  const [changed] = (await pageOf(view.id, { op: 'acl' })).items;
  const look = async () => {
    const value = await detail(view.id, set!.seq);
    const rights = await detail(view.id, changed!.seq);
    return [textOf(value.before), textOf(value.after), rights.before?.acl?.length, rights.after?.acl];
  };
  expect(await look()).toEqual(['old', 'new', 1, acl]);
  expect(await run(view)).toMatchObject({ state: 'done', done: 3 });
  expect(await look()).toEqual(['old', 'new', 1, acl]);
});

test('an item reports CHANGED if another client changed its znode after planning', async () => {
  await make('/raced');
  const view = await plan({ kind: 'deleteTree', paths: ['/raced'] });
  await scene.client.setData('/raced', Buffer.from('theirs'), 0);
  const [only] = (await pageOf(view.id, {})).items;
  const reported = await detail(view.id, only!.seq);
  expect(reported).toMatchObject({ fault: { code: 'CHANGED' }, after: null });
  expect(textOf(reported.before)).toBe('theirs');
});

test('a copy records its source and destination in the plan and in the history', async () => {
  await make('/from');
  const copy = { from: { cluster: 'other', path: '/from' }, to: '/goal', into: false };
  const from = { cluster: 'other', paths: ['/from'] };
  const view = await plan({ kind: 'copyTree', from, to: '/goal' });
  expect(view).toMatchObject({ cluster: 'c', copy, expected: null });
  await run(view);
  const { body } = await callRoute(changes.GET, 'GET', 'c', { query: {} });
  expect(body.changes[0]).toMatchObject({ kind: 'copyTree', path: '/goal', copy });
});

test('a deletion keeps a znode whose children cannot be listed, and its ancestors', async () => {
  for (const path of ['/held', '/held/a', '/held/a/shut', '/held/a/shut/x', '/held/b']) await make(path);
  await scene.client.setACL(
    '/held/a/shut',
    [{ perms: permissions.DELETE, scheme: 'world', id: 'anyone' }],
    0,
  );
  const view = await plan({ kind: 'deleteTree', paths: ['/held'] });
  expect(view).toMatchObject({ items: 1, ops: { delete: 1 } });
  expect((await pageOf(view.id, {})).items.map(({ path }) => path)).toEqual(['/held/b']);
  expect(new Map(view.left.map(({ path, why }) => [path, why]))).toEqual(
    new Map([
      ['/held/a/shut', 'unreadable'],
      ['/held/a', 'aboveStaying'],
      ['/held', 'aboveStaying'],
    ]),
  );
  expect(await run(view, 'held')).toMatchObject({ state: 'done', done: 1 });
});
