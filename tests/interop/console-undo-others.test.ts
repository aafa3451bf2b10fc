import { describe, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as item from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { digestId } from '@/lib/services/core/acls/digest';
import { callRoute, type BodyOf } from '../support/console-host';
import { memberKinds } from '../support/member';
import { recordedConsole, type RecordedConsole } from '../support/recorded-console';
import { until } from '../support/wait';

/** Tests undoing other clients' changes: a single change, and all changes of one session. */

const bytes = (text: string): Buffer => Buffer.from(text);
const base64 = (text: string): string => bytes(text).toString('base64');

const sessionOf = (client: ZooKeeperClient): string => formatSessionId(client.status.sessionId!);

/** Helpers for the actions that a user takes on a cluster's history. */
function undoing(kind: string, scene: RecordedConsole) {
  const newest = async (path: string): Promise<ChangeRow> => {
    await scene.untilCaughtUp();
    return (await callRoute(changes.GET, 'GET', kind, { query: { by: 'all', path, limit: 1 } })).body
      .changes[0]!;
  };
  const read = async (id: number) =>
    (await callRoute(change.GET, 'GET', kind, { params: { id: String(id) } })).body;
  const takeBack = (id: number) => callRoute(undo.POST, 'POST', kind, { params: { id: String(id) } });
  const ended = (id: string, wanted: string): Promise<JobView> =>
    until(`the job is ${wanted}`, async () => {
      const { body } = await callRoute(job.GET, 'GET', kind, { params: { id } });
      if (body.state === 'failed') throw new Error(JSON.stringify(body));
      return body.state === wanted ? body : undefined;
    });
  const plan = async (request: BodyOf<typeof jobs.POST>): Promise<JobView> => {
    await scene.untilCaughtUp();
    const { status, body } = await callRoute(jobs.POST, 'POST', kind, { body: request });
    expect(status, JSON.stringify(body)).toBe(200);
    return ended(body.id, 'planned');
  };
  const run = async ({ id, path }: JobView): Promise<JobView> => {
    const confirm = path.slice(path.lastIndexOf('/') + 1) || '/';
    await callRoute(job.POST, 'POST', kind, { params: { id }, body: { confirm } });
    return ended(id, 'done');
  };
  return { newest, read, takeBack, plan, run };
}

describe.each(memberKinds)('undo on %s', (kind) => {
  const scene = recordedConsole(kind);
  const { newest, read, takeBack, plan, run } = undoing(kind, scene);
  const valueAt = async (path: string): Promise<string | undefined> =>
    (await scene.client.getData(path)).value.data?.toString();

  test('restores a deleted znode with its value, and reports a missing parent', async () => {
    const { client } = scene;
    for (const path of ['/one', '/one/db']) await client.create(path, bytes('secret'), openAcl, 'persistent');
    await client.delete('/one/db', -1);
    const child = await newest('/one/db');
    await client.delete('/one', -1);
    const parent = await newest('/one');
    expect(await read(child.id)).toMatchObject({
      before: { data: base64('secret') },
      after: null,
      undo: { does: 'create', block: 'noParent' },
    });
    expect((await takeBack(parent.id)).status).toBe(200);
    expect(await takeBack(child.id)).toMatchObject({ status: 200, body: { change: { undoes: child.id } } });
    expect(await valueAt('/one/db')).toBe('secret');
    expect((await read(child.id)).undo.block).toBe('alreadyUndone');
  });

  test('undoes a session’s changes except where others wrote later, and can redo them', async () => {
    const { client } = scene;
    const deploy = scene.ensemble.client();
    const make = (who: ZooKeeperClient, path: string, text: string) =>
      who.create(path, bytes(text), openAcl, 'persistent');
    for (const path of ['/cfg', '/cfg/old', '/cfg/old/a', '/cfg/old/a/b', '/cfg/set', '/cfg/both'])
      await make(client, path, 'first');
    for (const path of ['/cfg/old/a/b', '/cfg/old/a', '/cfg/old']) await deploy.delete(path, -1);
    for (const text of ['x', 'y']) await deploy.setData('/cfg/set', bytes(text), -1);
    await deploy.setData('/cfg/both', bytes('deploy'), -1);
    await make(deploy, '/cfg/new', 'deploy');
    await make(deploy, '/cfg/new/child', 'deploy');
    await deploy.create('/cfg/mine', null, openAcl, 'ephemeral');
    await client.setData('/cfg/both', bytes('later'), -1);

    const planned = await plan({ kind: 'undoChanges', path: '/cfg', session: sessionOf(deploy) });
    expect(planned).toMatchObject({ ops: { create: 3, set: 1, acl: 0, delete: 2 }, leftCount: 2 });
    expect(planned.left).toEqual(
      expect.arrayContaining([
        { path: '/cfg/both', why: 'changed' },
        { path: '/cfg/mine', why: 'ephemeral' },
      ]),
    );
    const done = await run(planned);
    expect([await valueAt('/cfg/old/a/b'), await valueAt('/cfg/set'), await valueAt('/cfg/both')]).toEqual([
      'first',
      'first',
      'later',
    ]);
    expect((await client.exists('/cfg/new')).value).toBeNull();
    const again = await run(await plan({ kind: 'restore', job: done.id }));
    expect(again.done).toBe(6);
    expect(await valueAt('/cfg/set')).toBe('y');
    expect((await client.exists('/cfg/old')).value).toBeNull();
    deploy.close();
  });

  test('the undo of a transaction does not delete the copies of a move', async () => {
    await scene.client.create('/before-move', bytes('real'), openAcl, 'persistent');
    const from = { cluster: kind, paths: ['/before-move'] };
    await run(await plan({ kind: 'moveTree', from, to: '/after-move' }));
    await scene.client.sync('/');
    const { czxid } = (await scene.client.exists('/after-move')).value!;
    await scene.client.create('/before-move', bytes('default'), openAcl, 'persistent');
    const planned = await plan({ kind: 'undoChanges', path: '/', zxid: `0x${czxid.toString(16)}` });
    expect(planned.items).toBe(0);
    expect(planned.left).toContainEqual({ path: '/after-move', why: 'partOfMove' });
  });

  test('restores a subtree to a point in time, regardless of which client changed it', async () => {
    const { client } = scene;
    await client.create('/then', bytes('0'), openAcl, 'persistent');
    await client.create('/then/a', bytes('0'), openAcl, 'persistent');
    const { mtime } = (await client.setData('/then', bytes('1'), -1)).value;
    const from = Number(mtime) + 1;
    await until('the moment is over', () => (Date.now() > from + 1 ? true : undefined), undefined, 1);
    await client.setData('/then', bytes('2'), -1);
    await client.delete('/then/a', -1);
    await callRoute(node.POST, 'POST', kind, {
      body: { path: '/then/a', data: base64('console'), mode: 'persistent', acl: null },
    });
    await client.create('/then/b', bytes('0'), openAcl, 'persistent');
    await run(await plan({ kind: 'undoChanges', path: '/then', from }));
    expect([await valueAt('/then'), await valueAt('/then/a')]).toEqual(['1', '0']);
    expect((await client.exists('/then/b')).value).toBeNull();
  });

  test('a value that its ACL hides is restored without being shown', async () => {
    const { client } = scene;
    const acl = [{ perms: 31, scheme: 'digest', id: digestId('ann', 'pw') }];
    await client.create('/closed', bytes('hidden value'), acl, 'persistent');
    // Deleting needs permission only on the parent.
    await client.delete('/closed', -1);
    const deleted = await newest('/closed');
    const { before } = await read(deleted.id);
    expect(before).toMatchObject({
      data: null,
      dataOmitted: 'noAuth',
      dataHash: null,
      acl: null,
      aclHash: null,
    });
    const at = await callRoute(node.GET, 'GET', kind, { query: { path: '/closed', at: deleted.at } });
    expect(at.body).toMatchObject({ data: null, dataOmitted: 'noAuth', acl: null });
    const planned = await plan({ kind: 'undoChanges', path: '/closed', zxid: deleted.zxid! });
    const one = await callRoute(item.GET, 'GET', kind, { params: { id: planned.id, seq: '0' } });
    expect(one.body.after).toMatchObject({ data: null, dataOmitted: 'noAuth' });
    await run(planned);
    const ann = scene.ensemble.client();
    ann.addAuthInfo('digest', bytes('ann:pw'));
    expect((await ann.getData('/closed')).value.data?.toString()).toBe('hidden value');
    ann.close();
    // The console's own history does not show the restored value either.
    const own = (await callRoute(changes.GET, 'GET', kind, { query: { path: '/closed' } })).body.changes[0];
    expect((await read(own!.id)).after).toMatchObject({ data: null, dataOmitted: 'noAuth' });
  });
});

/** A transaction of 10,000 parts, and a session that ended with 5,000 ephemerals. */
describe('large undo jobs', () => {
  const scene = recordedConsole('zoodeck', {}, undefined, 'large');
  const { newest, plan, run } = undoing('large', scene);

  test('restores all 10,000 znodes that one transaction deleted, but no ephemerals', async () => {
    const { client } = scene;
    await client.create('/large', null, openAcl, 'persistent');
    const paths = Array.from({ length: 10_000 }, (_, index) => `/large/${index}`);
    const data = bytes('value');
    await client.multi(paths.map((path) => ({ op: 'create' as const, path, data, acl: openAcl, flags: 0 })));
    await client.multi(paths.map((path) => ({ op: 'delete' as const, path, version: -1 })));
    const session = scene.ensemble.client();
    const ephemerals = Array.from({ length: 5_000 }, (_, index) => `/large/e${index}`);
    await session.multi(
      ephemerals.map((path) => ({ op: 'create' as const, path, data, acl: openAcl, flags: 1 })),
    );
    const from = (await newest('/large/0')).at;
    const owner = sessionOf(session);
    // On a member that lags, they would seem gone before they were created.
    await client.sync('/');
    session.close();
    await until('they are gone', async () =>
      (await client.exists('/large/e0')).value === null ? true : undefined,
    );
    const gone = await plan({ kind: 'undoChanges', path: '/large', session: owner, kinds: ['delete'] });
    expect(gone).toMatchObject({
      items: 0,
      leftCount: 5_000,
      left: { length: 100, 0: { why: 'ephemeral' } },
    });
    const planned = await plan({ kind: 'undoChanges', path: '/large', from });
    expect(planned).toMatchObject({ ops: { create: 10_000, set: 0, acl: 0, delete: 0 }, leftCount: 0 });
    expect((await run(planned)).done).toBe(10_000);
    expect((await client.exists('/large')).value).toMatchObject({ numChildren: 10_000 });
  });
});
