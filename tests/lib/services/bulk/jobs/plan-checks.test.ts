import { afterEach, beforeEach, expect, test } from 'vitest';
import { undoCoverage } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { presets } from '@/lib/api/acl-rules';
import { openAcl, permissions } from '@/lib/protocol/data';
import { accounts } from '@/lib/services/core/access/accounts';
import { Random } from '../../../../sim/random';
import { exported } from '../../../../support/import-jobs';
import { plant } from '../../../../support/plant';
import { OtherClient } from './model/other-client';
import { ownAcl, World } from './model/world';

// The checks that every plan passes, whatever its kind.
let world: World;
beforeEach(async () => void (world = await World.start({ far: { 'jute.maxbuffer': '100000' } })));
afterEach(() => world.stop());

const { ALL, CREATE, DELETE, READ } = permissions;
const lost = (view: JobView): string[] => view.lost.map(({ path, why }) => `${path} ${why}`);
const znodeAt = (path: string) => (world.catchUp(), world.main.tree.znodes.get(path));
const copy = (from: string, to: string, at = 'main') =>
  world.plan({ kind: 'copyTree', from: { cluster: 'main', paths: [from] }, to }, at);

test('a restore and an undo that lock the console out need a confirmation', async () => {
  const { client } = world.main;
  await client.create('/app', null, [{ ...openAcl[0]!, perms: READ }], 'persistent');
  const file = (await exported('/app', 'backup', 'main')).toString('base64');
  await client.setACL('/app', ownAcl(ALL - READ), -1);
  const granted = await world.run(
    await world.plan({ kind: 'aclTree', paths: ['/app'], acl: aclView(ownAcl()) }),
  );
  expect(await world.planUndo(granted)).toMatchObject({ lockout: ['READ'], lost: [] });
  const restore = await world.plan({ kind: 'import', path: '/app', file, overwrite: true, prune: false });
  expect([restore.lockout, lost(restore)]).toEqual([['ADMIN'], ['/app lockout']]);
  expect((await world.call('POST', restore, {})).body.error!.code).toBe('LOCKOUT');
});

test.each(['before', 'after'])(
  'an undo restores the containers that members delete %s its plan',
  async (when) => {
    const { client } = world.main;
    await client.create('/outer', Buffer.from('outer'), openAcl, 'container');
    await client.create('/outer/queue', Buffer.from('queue'), ownAcl(), 'container');
    for (let count = 0; count < 3; count += 1)
      await client.create('/outer/queue/item-', null, openAcl, 'persistentSequential');
    await client.delete('/outer/queue/item-0000000000', -1);
    const deleted = await world.run(await world.plan({ kind: 'deleteChildren', path: '/outer/queue' }));
    if (when === 'before') await world.sweep();
    const undo = await world.planUndo(deleted);
    await world.sweep();
    expect(await world.run(undo)).toMatchObject({
      state: 'done',
      isPartial: false,
      newParents: ['/outer', '/outer/queue'],
    });
    expect([znodeAt('/outer'), znodeAt('/outer/queue')]).toMatchObject([
      { value: 'outer' },
      { value: 'queue', acl: ownAcl(), counter: 3 },
    ]);
  },
);

test('the undo of an undo keeps a container that the job created', async () => {
  const lines = [
    { format: 'zoodeck', version: 2, root: '/' },
    { path: '', data: null, acl: presets.open, container: true },
    { end: true, nodes: 1 },
  ];
  const file = Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n')).toString('base64');
  let job = await world.run(
    await world.plan({ kind: 'import', path: '/box', file, overwrite: false, prune: false }),
  );
  for (let count = 0; count < 2; count += 1) job = await world.run(await world.planUndo(job));
  expect([job.state, znodeAt('/box')?.isContainer]).toEqual(['done', true]);
});

test('a plan lists what ACLs and quotas keep an undo from doing', async () => {
  const { client } = world.main;
  await plant(client, { '/no-create/a/b': null, '/no-delete': null, '/full/a': null, '/full/b': null });
  await client.setACL('/no-create', ownAcl(ALL - CREATE), -1);
  await client.setACL('/no-delete', ownAcl(ALL - DELETE), -1);
  world.catchUp();
  await new OtherClient(world, new Random(1)).setQuota(world.main, '/full', -1);
  const deletion = (path: string) => world.plan({ kind: 'deleteTree', paths: [path] });
  expect(lost(await deletion('/no-create/a'))).toEqual([
    '/no-create/a createDenied',
    '/no-create/a/b createDenied',
  ]);
  expect(lost(await deletion('/no-create'))).toEqual([]);
  expect(lost(await copy('/full/a', '/no-delete/a'))).toEqual(['/no-delete/a deleteDenied']);
  expect(lost(await deletion('/full/a'))).toEqual(['/full quota']);
});

test('the largest value that a client can create is restored, and a larger one is listed', async () => {
  const { client } = world.main;
  const largest = 1_048_575 - 47 - '/a'.length;
  await client.create('/a', Buffer.alloc(largest, 'v'), openAcl, 'persistent');
  const deleted = await world.run(await world.plan({ kind: 'deleteTree', paths: ['/a'] }));
  expect(undoCoverage(deleted)).toBe('all');
  expect(await world.run(await world.planUndo(deleted))).toMatchObject({ state: 'done', done: 1 });
  await client.setData('/a', Buffer.alloc(largest + 1), -1);
  expect(lost(await world.plan({ kind: 'deleteTree', paths: ['/a'] }))).toEqual(['/a requestLimit']);
  const plan = await copy('/a', '/b');
  expect(plan.oversized).toEqual({
    count: 1,
    limit: 1_048_575,
    listed: [{ path: '/b', bytes: largest + 1 }],
  });
  expect((await world.run(plan)).faults).toMatchObject([{ path: '/b', code: 'TOO_LARGE' }]);
});

test("a value above the destination's unknown limit fails alone, with its size", async () => {
  await plant(world.main.client, { '/from': 'root', '/from/large': 'v'.repeat(300_000), '/from/small': 's' });
  const from = { cluster: 'main', paths: ['/from'] };
  const ended = await world.run(await world.plan({ kind: 'moveTree', from, to: '/to' }, 'far'));
  expect(ended).toMatchObject({ state: 'failed', isPartial: true, done: 2, total: 6, error: null });
  expect(ended.faults).toEqual([
    { path: '/to/large', code: 'TOO_LARGE', message: expect.stringMatching(/300000 bytes.*jute\.maxbuffer/) },
  ]);
  expect(world.main.tree.below('/from')).toHaveLength(3);
}, 60_000);

test("a copy does not continue in another client's znode", async () => {
  await plant(world.main.client, { '/from/a': 'a' });
  const plan = await copy('/from', '/to');
  await plant(world.main.client, { '/to': null });
  expect(await world.run(plan)).toMatchObject({
    state: 'failed',
    done: 0,
    faults: [{ code: 'NODEEXISTS' }, { code: 'DEPENDS' }],
  });
});

test('the children of a znode that an undo cannot restore are lost too', async () => {
  await plant(world.main.client, { '/a/b/c': null });
  await world.main.client.setData('/a/b', Buffer.alloc(1_048_540), -1);
  expect(lost(await world.plan({ kind: 'deleteTree', paths: ['/a'] }))).toEqual([
    '/a/b requestLimit',
    '/a/b/c belowLost',
  ]);
});

test('the undo of a copy keeps the znodes whose originals were deleted', async () => {
  const { client } = world.main;
  await plant(client, {
    '/from/edited': '1',
    '/from/gone': '2',
    '/from/default': '3',
    '/from/restored': '4',
  });
  const copied = await world.run(await copy('/from', '/to', 'far'));
  await client.setData('/from/edited', Buffer.from('new'), -1);
  for (const name of ['gone', 'default', 'restored']) await client.delete(`/from/${name}`, -1);
  await plant(client, { '/from/default': 'default', '/from/restored': '4' });
  const undone = await world.run(await world.planUndo(copied));
  expect(undone.left.map(({ why }) => why)).toEqual(['onlyCopy', 'onlyCopy', 'hasChildren']);
  expect(world.far.tree.below('/to')).toEqual(['/to', '/to/default', '/to/gone']);
});

test.each(['main', 'far'] as const)(
  'the undo of a copy to %s checks the originals again when it runs',
  async (to) => {
    const { client } = world.main;
    await plant(client, {
      '/from/kept': '1',
      '/from/gone': '2',
      '/from/default': '3',
      '/from/restored': '4',
    });
    const plan = await world.planUndo(await world.run(await copy('/from', '/to', to)));
    for (const name of ['gone', 'default', 'restored']) await client.delete(`/from/${name}`, -1);
    await plant(client, { '/from/default': 'default', '/from/restored': '4' });
    expect(await world.run(plan)).toMatchObject({ state: 'failed', isPartial: true, done: 2, total: 5 });
    expect(world[to].tree.below('/to')).toEqual(['/to', '/to/default', '/to/gone']);
  },
);

test('a move lists the quota that it leaves behind, and both clusters get its result in the audit log', async () => {
  await plant(world.main.client, { '/from/limited': null });
  world.catchUp();
  await new OtherClient(world, new Random(1)).setQuota(world.main, '/from/limited', 5);
  const plan = await world.plan(
    { kind: 'moveTree', from: { cluster: 'main', paths: ['/from'] }, to: '/to' },
    'far',
  );
  expect(plan.quotasLeft).toEqual(['/from/limited']);
  await world.run(plan);
  const lines = [...accounts().audit.between(0, 1e9, {})].filter(({ act }) => act === 'moveTree');
  expect(lines.map(({ cluster, result }) => `${cluster} ${result}`)).toEqual([
    'far started',
    'main started',
    'far done',
    'main done',
  ]);
});
