import { expect, test } from 'vitest';
import * as changeRoute from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

/** Znodes that the console may read but not administer. Members return `alice:x` instead of the real digest. */
const scene = serviceScene('hidden-digests', (port) => [cluster('c', [port])]);

const alices: readonly Acl[] = [
  { perms: 31, scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' },
  { perms: permissions.READ, scheme: 'world', id: 'anyone' },
];
const make = (path: string, acl = openAcl) => scene.client.create(path, Buffer.from('x'), acl, 'persistent');
const there = async (path: string) => (await scene.client.exists(path)).value !== null;

test('copies and moves skip znodes with hidden digests and their subtrees, and give the reason', async () => {
  for (const path of ['/from', '/from/a', '/from/b']) await make(path);
  await make('/from/hers', [...alices, { perms: permissions.CREATE, scheme: 'world', id: 'anyone' }]);
  await make('/from/hers/below');
  const from = { cluster: 'c', paths: ['/from'] };
  const left = [
    { path: '/from/hers', why: 'aclHidden' },
    { path: '/from/hers/below', why: 'noParent' },
  ];
  const copy = await plan({ kind: 'copyTree', from, to: '/copy' });
  expect(copy).toMatchObject({ items: 3, left });
  expect(await run(copy)).toMatchObject({ state: 'done' });
  const move = await plan({ kind: 'moveTree', from, to: '/moved' });
  expect(move.left).toEqual(expect.arrayContaining(left));
  await run(move, 'from');
  expect(await Promise.all(['/moved/a', '/from/a', '/from/hers', '/from/hers/below'].map(there))).toEqual([
    true,
    false,
    true,
    true,
  ]);
});

test('undoing a deletion skips znodes with hidden digests, in bulk and individually', async () => {
  for (const path of ['/old', '/old/a']) await make(path);
  await make('/old/hers', alices);
  const deletion = await run(await plan({ kind: 'deleteTree', paths: ['/old'] }), 'old');
  expect(deletion.state).toBe('done');
  const restore = await plan({ kind: 'restore', job: deletion.id });
  expect(restore).toMatchObject({ items: 2, left: [{ path: '/old/hers', why: 'aclHidden' }] });
  await run(restore);
  const listed = await callRoute(changes.GET, 'GET', 'c', { query: { path: '/old/hers' } });
  const { id } = listed.body.changes[0]!;
  const params = { id: String(id) };
  expect((await callRoute(changeRoute.GET, 'GET', 'c', { params })).body.undo.block).toBe('aclHidden');
  expect((await callRoute(undo.POST, 'POST', 'c', { params })).body.error).toMatchObject({
    code: 'CANNOT_UNDO',
    message: expect.stringContaining('members hid the digests of its ACL'),
  });
  expect(await there('/old/hers')).toBe(false);
});

test('rejects creating a znode whose ACL has a hidden digest', async () => {
  const acl = [{ scheme: 'digest', id: 'alice:x', permissions: ['READ'] }] as const;
  const body = { path: '/form', data: null, acl, mode: 'persistent' } as const;
  expect((await callRoute(node.POST, 'POST', 'c', { body })).body.error).toMatchObject({
    code: 'INVALID_ACL',
    message: expect.stringContaining('/form has alice:x'),
  });
  expect(await there('/form')).toBe(false);
});
