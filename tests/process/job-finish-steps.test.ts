import { expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as commands from '@/app/api/clusters/[cluster]/jobs/[id]/commands/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { JobRequest } from '@/lib/api/jobs';
import type { ChangeRow } from '@/lib/api/changes';
import { fastestPace } from '@/lib/data/subtree/pace-control';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { formatZxid } from '@/lib/protocol/zxid';
import { faultsMax } from '@/lib/services/bulk/jobs/running/job-run';
import { digestId } from '@/lib/services/core/acls/digest';
import { findCluster } from '@/lib/services/core/clusters/find';
import { deleteNode } from '@/lib/services/tree/edit/delete-node';
import { callRoute } from '../support/console-host';
import { holdTransaction } from '../support/held-work';
import { plan, run } from '../support/import-jobs';
import { itemPath, makeQueue, nextNumber, worldAcl } from '../support/queue-trees';
import { completed } from '../support/restore-methods';
import { superuserScene } from '../support/superuser-scene';

/** The steps after a job's creates: how they are shown, resumed and undone. */
const scene = superuserScene('finish-steps');
const { READ, CREATE, DELETE, ADMIN } = permissions;
const aclAt = async (path: string) => (await scene.client.getACL(path)).value.acl;
const copying = (from: string, to: string) =>
  ({
    kind: 'copyTree',
    from: { cluster: 'root', paths: [from] as string[] },
    to,
    into: false,
    includeAcls: true,
  }) as const;
const rowsOf = async (query: Record<string, string>, cluster = 'c'): Promise<ChangeRow[]> =>
  (await callRoute(changes.GET, 'GET', cluster, { query })).body.changes;

test('the steps are items of the plan and of the history, and undo sees no conflict in them', async () => {
  await makeQueue(scene.client, '/shown', 5, 1);
  await scene.client.setACL('/shown', worldAcl(READ | DELETE), -1);
  const planned = await plan(copying('/shown', '/shown-2'));
  const params = { id: planned.id };
  expect(planned.temporaryAcls).toEqual({ listed: ['/shown-2'], opensToAnyone: false });
  expect(planned.sample.map(({ op }) => op)).toEqual(['create', 'create', 'counter', 'finalAcl']);
  const filtered = await callRoute(items.GET, 'GET', 'c', { params, query: { op: 'counter' } });
  expect(filtered.body.items).toMatchObject([{ path: '/shown-2' }]);
  expect((await callRoute(commands.GET, 'GET', 'c', { params })).body.omittedSteps).toEqual([
    'counter',
    'finalAcl',
  ]);
  expect(await run(planned)).toMatchObject({ state: 'done', done: 4 });
  expect(await rowsOf({ job: planned.id })).toMatchObject([
    { kind: 'counter', path: '/shown-2', outcome: 'done' },
    { kind: 'create' },
    { kind: 'create' },
  ]);
  const undone = await completed({ kind: 'restore', job: planned.id }, 'c');
  expect([undone.left, (await scene.client.exists('/shown-2')).value]).toEqual([[], null]);
  await completed({ kind: 'restore', job: undone.id }, 'c');
  expect([await aclAt('/shown-2'), await nextNumber(scene.client, '/shown-2')]).toEqual([
    worldAcl(READ | DELETE),
    5,
  ]);
});

test.each([
  ['c', { scheme: 'ip', id: '127.0.0.1' }],
  ['app', { scheme: 'digest', id: digestId('app', 'secret') }],
])(
  'a stopped job of %s leaves the parent open only to the console, and finishes when resumed',
  async (cluster, own) => {
    const from = `/stop-${cluster}`;
    const to = `/stopped-${cluster}`;
    await makeQueue(scene.client, from, 1_500, 1);
    await scene.client.setACL(from, worldAcl(READ), -1);
    const planned = await plan(copying(from, to), cluster);
    const params = { id: planned.id };
    const [stopped] = await Promise.all([
      run(planned),
      holdTransaction(cluster, 0, () => Promise.resolve()).then((release) =>
        callRoute(job.DELETE, 'DELETE', cluster, { params }).finally(release),
      ),
    ]);
    expect(stopped).toMatchObject({ state: 'cancelled', resumable: true });
    expect(await aclAt(to)).toEqual([...worldAcl(READ), { ...own, perms: CREATE | DELETE | ADMIN }]);
    expect(await run(planned)).toMatchObject({ state: 'done', faults: [] });
    expect([await aclAt(to), await nextNumber(scene.client, to)]).toEqual([worldAcl(READ), 1_500]);
  },
);

test.each(['multi', 'setACL'] as const)(
  'a lost reply to %s is not a conflict, although the ACL hides the znodes',
  async (op) => {
    const from = `/lose-${op}`;
    const to = `/lost-${op}`;
    const hidden = [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }];
    await makeQueue(scene.client, from, 4, 1);
    for (const path of [from, itemPath(from, 3)]) await scene.client.setACL(path, hidden, -1);
    const planned = await plan(copying(from, to), 'lossy');
    scene.proxy.cutAtReplyTo(ops[op].code);
    const connections = scene.proxy.accepted();
    expect(await run(planned)).toMatchObject({ state: 'done', faults: [] });
    expect(scene.proxy.accepted()).toBeGreaterThan(connections);
    expect([await aclAt(to), await nextNumber(scene.client, to)]).toEqual([hidden, 4]);
  },
);

test('a job that gives up still sets the final ACLs', async () => {
  // It gives up at the end of a chunk. A copy would go on without its deleted sources.
  const length = faultsMax + fastestPace.transactionSize;
  await makeQueue(scene.client, '/failing', length, length);
  await scene.client.setACL('/failing', worldAcl(READ), -1);
  const planned = await plan({ ...copying('/failing', '/failed'), kind: 'moveTree' });
  await scene.client.multi(
    Array.from({ length }, (_, at) => ({ op: 'delete', path: itemPath('/failing', at), version: -1 })),
  );
  const ended = await run(planned, 'failing');
  expect([ended.state, ended.done + ended.faultCount < ended.items]).toEqual(['failed', true]);
  expect(await aclAt('/failed')).toEqual(worldAcl(READ));
});

async function deleted(path: string): Promise<{ id: string }> {
  const czxid = formatZxid((await scene.client.exists(path)).value!.czxid);
  await deleteNode(findCluster('c'), { path, version: 0, czxid });
  return { id: String((await rowsOf({ path }))[0]!.id) };
}

test('the undo of one deletion advances its own counter, and that of a recreated parent', async () => {
  await makeQueue(scene.client, '/single', 8, 1);
  const child = await deleted(itemPath('/single', 7));
  const parent = await deleted('/single');
  const { undo: offer } = (await callRoute(change.GET, 'GET', 'c', { params: parent })).body;
  expect(offer).toMatchObject({
    counters: [{ path: '/single', next: 8 }],
    loses: ['czxid', 'versions', 'kind'],
  });
  await callRoute(undo.POST, 'POST', 'c', { params: parent });
  expect(await nextNumber(scene.client, '/single')).toBe(8);
  await scene.client.delete(itemPath('/single', 8), -1);
  await scene.client.delete('/single', -1);
  await scene.client.create('/single', null, openAcl, 'persistent');
  expect(await callRoute(undo.POST, 'POST', 'c', { params: child })).toMatchObject({ status: 200 });
  expect(await nextNumber(scene.client, '/single')).toBe(8);
});

test('the undo of one deletion needs a plan if a recreated parent is far behind', async () => {
  const far = itemPath('/behind', 5_000_000);
  const { client } = scene;
  for (const path of ['/behind', far]) await client.create(path, null, openAcl, 'persistent');
  const params = await deleted(far);
  await client.delete('/behind', -1);
  await client.create('/behind', null, openAcl, 'persistent');
  expect((await callRoute(change.GET, 'GET', 'c', { params })).body.undo.needsPlan).toBe(true);
  const { error } = (await callRoute(undo.POST, 'POST', 'c', { params })).body;
  expect(await plan(error!.details!.plan as JobRequest)).toMatchObject({
    counterGaps: [{ path: '/behind', why: 'limit' }],
  });
});
