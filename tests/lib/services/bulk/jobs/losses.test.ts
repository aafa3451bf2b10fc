import { expect, test } from 'vitest';
import { journalAclEntriesMax } from '@/lib/api/changes';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { exported, plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as changeRoute from '@/app/api/clusters/[cluster]/changes/[id]/route';

// A plan lists the znodes that undo cannot restore: those that the console may not read and those that the history does
// not store.
const scene = serviceScene('losses', (port) => [cluster('c', [port])]);

const hers = { scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' };
/** The console may read and change the ACL, but not read the value. */
const withoutRead: readonly Acl[] = [
  { perms: 31, ...hers },
  { perms: permissions.ADMIN, scheme: 'world', id: 'anyone' },
];
const masked: readonly Acl[] = [
  { perms: 31, ...hers },
  { perms: permissions.READ, scheme: 'world', id: 'anyone' },
];
const long: readonly Acl[] = [
  ...openAcl,
  ...Array.from({ length: journalAclEntriesMax }, (_, index) => ({
    perms: 1,
    scheme: 'ip',
    id: `10.0.0.${index}`,
  })),
];
const make = (path: string, acl: readonly Acl[] = openAcl, value = Buffer.from('x')) =>
  scene.client.create(path, value, acl, 'persistent');
const there = async (path: string) => (await scene.client.exists(path)).value !== null;

test('a deletion lists the znodes that cannot be restored, and undo restores the others', async () => {
  await make('/app');
  await make('/app/open');
  await make('/app/closed', withoutRead);
  await make('/app/masked', masked);
  await make('/app/long', long);
  const lost = [
    { path: '/app/closed', why: 'unreadable' },
    { path: '/app/long', why: 'aclTooLong' },
    { path: '/app/masked', why: 'aclHidden' },
  ];
  const byPath = (left: { path: string }, right: { path: string }) => (left.path < right.path ? -1 : 1);
  const planned = await plan({ kind: 'deleteTree', paths: ['/app'] });
  expect(planned).toMatchObject({ items: 5, lostCount: 3 });
  expect([...planned.lost].sort(byPath)).toEqual(lost);
  const deleted = await run(planned, 'app');
  expect(deleted).toMatchObject({ state: 'done', lostCount: 3 });
  const [row] = (await callRoute(changes.GET, 'GET', 'c', { query: { path: '/app/closed' } })).body.changes;
  const change = await callRoute(changeRoute.GET, 'GET', 'c', { params: { id: String(row!.id) } });
  expect(change.body.undo.block).toBe('valueNotKept');
  const restore = await plan({ kind: 'restore', job: deleted.id });
  expect(restore).toMatchObject({ items: 2, leftCount: 3, lostCount: 0 });
  await run(restore);
  expect(await Promise.all(['/app/open', '/app/closed'].map(there))).toEqual([true, false]);
});

test('undoing the creation of an unreadable znode lists that znode as lost', async () => {
  const change = { op: 'create' as const, path: '/made', data: null, acl: aclView(withoutRead) };
  const made = await run(await plan({ kind: 'change', change }));
  const restore = await plan({ kind: 'restore', job: made.id });
  expect(restore).toMatchObject({ items: 1, lost: [{ path: '/made', why: 'unreadable' }] });
});

test('a deletion stops at a znode whose ACL was changed after the plan was made', async () => {
  await make('/late');
  const planned = await plan({ kind: 'deleteTree', paths: ['/late'] });
  await scene.client.setACL('/late', withoutRead, -1);
  expect(await run(planned, 'late')).toMatchObject({ done: 0, faults: [{ path: '/late', code: 'CHANGED' }] });
});

test('znodes that are not deleted, and their ancestors, are not listed as lost', async () => {
  await make('/stay');
  await make('/stay/above', long);
  await make('/stay/above/closed');
  await make('/stay/above/closed/below');
  await scene.client.setACL('/stay/above/closed', withoutRead, -1);
  const view = await plan({ kind: 'deleteTree', paths: ['/stay'] });
  expect(view).toMatchObject({ items: 0, lostCount: 0, lost: [], leftCount: 3 });
});

test('a move skips znodes that the console may not read', async () => {
  await make('/move');
  await make('/move/closed', withoutRead);
  const from = { cluster: 'c', paths: ['/move'] };
  const view = await plan({ kind: 'moveTree', from, to: '/moved' });
  expect(view.left).toContainEqual({ path: '/move/closed', why: 'unreadable' });
  expect(view.ops.delete).toBe(0);
});

test('an import lists an ACL that it replaces irreversibly', async () => {
  await make('/in');
  await make('/in/a');
  const file = (await exported('/in', 'jsonl')).toString('base64');
  await scene.client.setACL('/in/a', long, -1);
  const view = await plan({ kind: 'import', path: '/in', file, overwrite: true, prune: false });
  expect(view).toMatchObject({ items: 1, lost: [{ path: '/in/a', why: 'aclTooLong' }] });
});
