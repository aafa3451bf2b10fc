import { expect, test } from 'vitest';
import * as quota from '@/app/api/clusters/[cluster]/quota/route';
import type { JobView } from '@/lib/api/jobs';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

// How the undo plan of a job reports later changes by other clients, on an in-process Zoodeck server.
const scene = serviceScene('restore-forecast', (port) => [cluster('c', [port])]);

const make = (path: string, data: string | null = 'x', acl: readonly Acl[] = openAcl) =>
  scene.client.create(path, data === null ? null : Buffer.from(data), acl, 'persistent');
const back = (done: JobView) => plan({ kind: 'restore', job: done.id });
const left = (view: JobView) => view.left.map(({ path, why }) => `${path} ${why}`);
const only = (perms: number): Acl[] => [{ perms, scheme: 'world', id: 'anyone' }];

async function deleted(root: string, children: readonly string[]): Promise<JobView> {
  await make(root);
  for (const child of children) await make(`${root}/${child}`);
  const planned = await plan({ kind: 'deleteTree', paths: [root] });
  return run(planned, root.split('/').at(-1));
}

test('skips recreated znodes that differ, and counts identical ones as unchanged', async () => {
  const done = await deleted('/again', ['other', 'same', 'free']);
  await make('/again');
  await make('/again/other', 'y');
  await make('/again/same');
  const planned = await back(done);
  expect(left(planned)).toEqual(['/again/other exists']);
  expect(planned).toMatchObject({ items: 1, unchanged: 2, ops: { create: 1 } });
  expect(await run(planned)).toMatchObject({ state: 'done', done: 1, faultCount: 0 });
});

test('creates a missing parent, and skips a subtree whose parent is ephemeral', async () => {
  await make('/above');
  const gone = await deleted('/above/t', ['a', 'b']);
  await scene.client.delete('/above', -1);
  expect(await back(gone)).toMatchObject({ newParents: ['/above'], ops: { create: 4 }, left: [] });
  await scene.client.create('/above', null, openAcl, 'ephemeral');
  expect(left(await back(gone))).toHaveLength(3);
});

async function copied(name: string): Promise<JobView> {
  await make(`/${name}`);
  for (const child of ['a', 'b', 'c']) await make(`/${name}/${child}`);
  const from = { cluster: 'c', paths: [`/${name}`] };
  return run(await plan({ kind: 'copyTree', from, to: `/${name}-copy` }));
}

test('skips znodes that changed since the job, and parents of remaining znodes', async () => {
  const done = await copied('held');
  await scene.client.setData('/held-copy/a', Buffer.from('theirs'), -1);
  await make('/held-copy/b/theirs');
  await scene.client.delete('/held-copy/c', -1);
  await make('/held-copy/c');
  const planned = await back(done);
  expect(left(planned).sort()).toEqual([
    '/held-copy hasChildren',
    '/held-copy/a changed',
    '/held-copy/b hasChildren',
    '/held-copy/c changed',
  ]);
  expect(planned).toMatchObject({ items: 0, refusedCount: 0 });
});

test('predicts operations that ACLs will deny, and skips values that changed or are gone', async () => {
  const { ALL, DELETE, WRITE, CREATE } = permissions;
  const done = await copied('kept');
  await scene.client.setACL('/kept-copy', only(ALL & ~DELETE), -1);
  const planned = await back(done);
  expect(planned).toMatchObject({
    items: 3,
    left: [{ path: '/kept-copy', why: 'changed' }],
    refusedCount: 3,
  });
  expect([...planned.refused].sort()).toEqual(['/kept-copy/a', '/kept-copy/b', '/kept-copy/c']);

  const gone = await deleted('/lost', ['a']);
  await make('/lost', 'x', only(ALL & ~CREATE));
  expect(await back(gone)).toMatchObject({ left: [{ path: '/lost', why: 'exists' }], refused: ['/lost/a'] });

  await make('/value', 'old');
  const file = Buffer.from('/=value=new').toString('base64');
  const imported = await run(await plan({ kind: 'import', path: '/', file, overwrite: true, prune: false }));
  await scene.client.setACL('/value', only(ALL & ~WRITE), -1);
  expect(await back(imported)).toMatchObject({ ops: { set: 1 }, refused: ['/value'] });
  await scene.client.setACL('/value', openAcl, -1);
  await scene.client.setData('/value', Buffer.from('theirs'), -1);
  expect(left(await back(imported))).toEqual(['/value changed']);
  await scene.client.setData('/value', Buffer.from('old'), -1);
  expect(await back(imported)).toMatchObject({ items: 0, unchanged: 1, left: [] });
  await scene.client.delete('/value', -1);
  expect(left(await back(imported))).toEqual(['/value gone']);
});

test('reports that an undo exceeds a hard quota that was set later', async () => {
  await make('/limited');
  const done = await deleted('/limited/t', ['a', 'b']);
  const limits = { count: 3, bytes: null, countHard: 3, bytesHard: null };
  const body = { path: '/limited', limits, version: null };
  expect((await callRoute(quota.PUT, 'PUT', 'c', { body })).status).toBe(200);
  expect(await back(done)).toMatchObject({
    items: 3,
    quotas: [{ path: '/limited', what: 'count', used: 1, added: 3, limit: 3, enforced: 'unknown' }],
  });
});
