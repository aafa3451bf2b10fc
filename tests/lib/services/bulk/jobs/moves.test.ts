import { afterEach, beforeEach, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { findCluster } from '@/lib/services/core/clusters/find';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { journal } from '@/lib/services/core/journal/journal';
import { undoChange } from '@/lib/services/history/changes/undo';
import { plant } from '../../../../support/plant';
import { secretAcl } from './model/other-client';
import { ownAcl, World } from './model/world';

// Single scenes of a move and its undo. no-loss.test.ts combines them at random.
let world: World;
// With this limit, a move of 40 znodes needs several transactions.
beforeEach(async () => void (world = await World.start({ console: { juteMaxBuffer: 4_000 } })));
afterEach(() => world.stop());

const many = (root: string) =>
  Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`${root}/n${at}`, `value ${at}`]));
const planMove = (from: string | string[], to: string, at = 'main') =>
  world.plan(
    { kind: 'moveTree', from: { cluster: 'main', paths: [from].flat() }, to, into: Array.isArray(from) },
    at,
  );
const left = (view: JobView): string[] => view.left.map(({ path, why }) => `${path} ${why}`).sort();
const valuesBelow = (root: string, { tree } = world.main) => {
  world.catchUp();
  return Object.fromEntries(tree.below(root).map((path) => [path, tree.znodes.get(path)!.value]));
};
const ownDeletes = (): number =>
  world.changes.filter(({ by, op }) => by === 'console' && op === 'delete').length;

test('a small move is one transaction, and so is its undo', async () => {
  await plant(world.main.client, { '/old': 'root', '/old/a': 'a' });
  const moved = await world.run(await planMove('/old', '/new'));
  const undone = await world.run(await world.planUndo(moved));
  expect([moved, undone]).toMatchObject(Array(2).fill({ state: 'done', done: 4, move: { isAtomic: true } }));
  expect(new Set(world.changes.filter(({ by }) => by === 'console').map(({ zxid }) => zxid)).size).toBe(2);
  expect(valuesBelow('/old')).toEqual({ '/old': 'root', '/old/a': 'a' });
});

test('the moved znodes stay if the application has written a default to the old path', async () => {
  await plant(world.main.client, { '/old': 'real', '/old/a': 'a' });
  const moved = await world.run(await planMove('/old', '/new'));
  await plant(world.main.client, { '/old': 'default' });
  const undo = await world.planUndo(moved);
  expect(undo.items).toBe(0);
  expect(left(undo)).toEqual([
    '/new oldPathTaken',
    '/new/a oldPathTaken',
    '/old exists',
    '/old/a staysAtNewPath',
  ]);
});

test('an undo deletes nothing if the old path is taken after its plan', async () => {
  await plant(world.main.client, many('/old'));
  const undo = await world.planUndo(await world.run(await planMove('/old', '/new', 'far')));
  await plant(world.main.client, { '/old': 'default' });
  expect(await world.run(undo)).toMatchObject({ state: 'failed', done: 0 });
  expect(valuesBelow('/old')).toEqual({ '/old': 'default' });
  expect(valuesBelow('/new', world.far)).toMatchObject(many('/new'));
});

test('an undo moves later changes back too, lists them, and does not revive a deleted znode', async () => {
  const { client } = world.main;
  await plant(client, { '/old/changed': '1', '/old/taken': '2' });
  const moved = await world.run(await planMove('/old', '/new'));
  await client.setData('/new/changed', Buffer.from('later'), -1);
  await client.delete('/new/taken', -1);
  await plant(client, { '/new/added': '3' });
  const undo = await world.planUndo(moved);
  expect(left(undo)).toEqual([
    '/old/added changedAfterMove',
    '/old/changed changedAfterMove',
    '/old/taken notAtNewPath',
  ]);
  await world.run(undo);
  expect(valuesBelow('/old')).toEqual({ '/old': null, '/old/added': '3', '/old/changed': 'later' });
  expect(valuesBelow('/new')).toEqual({});
});

test('a source stays if its copy changes between the check and the delete', async () => {
  await plant(world.main.client, many('/old'));
  const plan = await planMove('/old', '/new');
  world.onWrite = async () => {
    if (!world.main.tree.znodes.has('/new/n9') || world.main.tree.below('/new').length < 41) return;
    world.onWrite = null;
    await world.main.client.setData('/new/n7', Buffer.from('overwritten'), -1);
  };
  const ended = await world.run(plan);
  expect(ended).toMatchObject({ state: 'failed', isPartial: true, done: 80, total: 82 });
  expect(ended.faults).toMatchObject([{ path: '/old/n7', code: 'NO_COPY' }, { path: '/old' }]);
  expect(valuesBelow('/old')).toEqual({ '/old': null, '/old/n7': 'value 7' });
});

test.each(['main', 'far'])(
  'a copy in %s gets the counter that its source has when it is made',
  async (at) => {
    const { client } = world.main;
    await plant(client, { '/queue': null });
    const plan = await planMove('/queue', '/moved', at);
    for (let count = 0; count < 3; count += 1)
      await client.delete(
        (await client.create('/queue/item-', null, openAcl, 'persistentSequential')).value.path,
        -1,
      );
    expect(await world.run(plan)).toMatchObject({ state: 'done', done: 3, items: 3, ops: { counter: 1 } });
    const target = (at === 'main' ? world.main : world.far).client;
    const { value } = await target.create('/moved/item-', null, openAcl, 'persistentSequential');
    expect(value.path).toBe('/moved/item-0000000003');
  },
);

test('a move and its undo do not run at the same time', async () => {
  await plant(world.main.client, many('/old'));
  const plan = await planMove('/old', '/new', 'far');
  world.onWrite = async () => void (ownDeletes() === 0 && (await world.call('DELETE', plan)));
  const stopped = await world.run(plan);
  const undo = await world.planUndo(stopped);
  const refusals: string[] = [];
  world.onWrite = async () => {
    world.onWrite = null;
    refusals.push((await world.call('POST', undo, {})).body.error!.message);
    refusals.push(await world.planUndo(plan).then(String, String));
  };
  expect(await world.run(stopped)).toMatchObject({ state: 'done' });
  expect(refusals).toEqual([
    expect.stringContaining('Another job is moving'),
    expect.stringContaining('still running'),
  ]);
});

test('the creation of a moved znode cannot be undone alone', async () => {
  await plant(world.main.client, { '/old': 'real' });
  const moved = await world.run(await planMove('/old', '/new'));
  const { id } = journal().findItem(moved.id, { cluster: 'main', op: 'create', path: '/new' })!.row;
  await expect(undoChange(findCluster('main'), id)).rejects.toMatchObject({
    details: { block: 'partOfMove' },
  });
  expect(left(await world.plan({ kind: 'change', change: { op: 'undo', path: '/new', id } }))).toEqual([
    '/new partOfMove',
  ]);
});

/** Leaves what release 0.6.0 stored of a move. */
function forgetPairs(): void {
  journalDatabase().exec(`UPDATE jobs SET facts = json_remove(facts, '$.pairs', '$.omittedCount');
    UPDATE jobItems SET args = json_remove(args, '$.source.aversion', '$.source.counter');
    UPDATE changes SET pairs = NULL WHERE head = 1`);
}

test('a move that an earlier release stopped deletes no source without a copy', async () => {
  await plant(world.main.client, { ...many('/x/a'), '/y/b': 'b', '/to': null });
  const plan = await planMove(['/x/a', '/y/b'], '/to');
  world.onWrite = async () => void (await world.call('DELETE', plan));
  const stopped = await world.run(plan);
  world.onWrite = null;
  forgetPairs();
  await world.main.client.delete('/to/b', -1);
  expect((await world.run(stopped)).faults).toMatchObject([{ path: '/y/b', code: 'NO_COPY' }]);
  expect([valuesBelow('/x/a'), valuesBelow('/y/b')]).toEqual([{}, { '/y/b': 'b' }]);
});

test.each([
  ['with its job', ''],
  ['after its job was pruned', 'DELETE FROM jobs'],
  ['without its endpoints', 'DELETE FROM jobs; UPDATE changes SET copy = NULL'],
])('the undo of a move of an earlier release is the reverse move, %s', async (_, statement) => {
  await plant(world.main.client, { '/x/a/deep': 'a', '/y/b': 'b', '/to': null });
  const moved = await world.run(await planMove(['/x/a', '/y/b'], '/to'));
  forgetPairs();
  journalDatabase().exec(statement || 'SELECT 1');
  await plant(world.main.client, { '/y/b': 'default' });
  expect(await world.run(await world.planUndo(moved))).toMatchObject({
    state: 'done',
    isPartial: true,
    done: 4,
    total: 6,
  });
  expect([valuesBelow('/x/a'), valuesBelow('/to')]).toEqual([
    { '/x/a': null, '/x/a/deep': 'a' },
    { '/to': null, '/to/b': 'b' },
  ]);
});

test('the undo of an undo is a move too, also after its job was pruned', async () => {
  await plant(world.main.client, { '/old': 'real' });
  const undone = await world.run(await world.planUndo(await world.run(await planMove('/old', '/new'))));
  journalDatabase().exec('DELETE FROM jobs');
  await plant(world.main.client, { '/new': 'default' });
  expect(left(await world.planUndo(undone))).toEqual(['/new exists', '/old oldPathTaken']);
});

test.each([
  ['an equal tree', { '/old/pool': '20', '/old/legacy': 'on' }],
  ['another tree', { '/old/pool': '20' }],
])('an undo stops if %s has the old path', async (_, other) => {
  await plant(world.main.client, { '/old/pool': '20', '/old/legacy': 'on' });
  const moved = await world.run(await planMove('/old', '/new'));
  await plant(world.main.client, other);
  const undo = await world.planUndo(moved);
  expect(undo.items).toBe(0);
  expect(left(undo)).toEqual(expect.arrayContaining(['/new oldPathTaken', '/old exists']));
});

/** Stops a job after this many of its transactions. */
async function runPartly(plan: JobView, writes: number): Promise<JobView> {
  world.onWrite = async () => void ((writes -= 1) === 0 && (await world.call('DELETE', plan)));
  const stopped = await world.run(plan);
  expect(stopped).toMatchObject({ state: 'cancelled', isPartial: true });
  return stopped;
}

test('a second undo continues in the znodes that a stopped one has restored', async () => {
  await plant(world.main.client, many('/old'));
  const moved = await world.run(await planMove('/old', '/new'));
  await runPartly(await world.planUndo(moved), 1);
  expect(await world.run(await world.planUndo(moved))).toMatchObject({ state: 'done', leftCount: 0 });
  expect([valuesBelow('/old'), valuesBelow('/new')]).toEqual([{ '/old': null, ...many('/old') }, {}]);
});

test('the undo of a stopped move does not take a new tree for its source', async () => {
  const { client, tree } = world.main;
  await plant(client, many('/old'));
  const stopped = await runPartly(await planMove('/old', '/new'), 1);
  for (const path of tree.below('/old').reverse()) await client.delete(path, -1);
  await plant(client, many('/old'));
  expect((await world.planUndo(stopped)).items).toBe(0);
});

test('an undo names the znodes that keep the ACL of the parent, or restores theirs with a warning', async () => {
  const { client } = world.main;
  await plant(client, { '/old/written': '1', '/old/restricted': '1' });
  await client.create('/safe', null, ownAcl(), 'persistent');
  const from = { cluster: 'main', paths: ['/old'] };
  const moved = await world.run(
    await world.plan({ kind: 'moveTree', from, to: '/safe/new', parentAcl: true }),
  );
  await client.setData('/safe/new/written', Buffer.from('2'), -1);
  await client.setACL('/safe/new/restricted', secretAcl, -1);
  const cautious = await world.plan({ kind: 'restore', job: moved.id, earlierAcls: false });
  expect(cautious.keptAcls!.listed.sort()).toEqual(['/old/restricted', '/old/written']);
  expect(cautious.access!.opened!.paths).toEqual(['/old']);
  expect(await world.planUndo(moved)).toMatchObject({
    keptAcls: { listed: ['/old/restricted'] },
    access: { opened: { paths: ['/old', '/old/written'] } },
  });
});

test('a move in several transactions warns of recent writes, but not of a tree that is only new', async () => {
  await plant(world.main.client, { ...many('/old'), '/small': '' });
  expect((await planMove('/old', '/new')).recentlyWritten).toBeUndefined();
  for (const path of ['/old/n3', '/small']) await world.main.client.setData(path, Buffer.from('x'), -1);
  expect((await planMove('/old', '/new')).recentlyWritten).toEqual({
    count: 1,
    minutes: 5,
    listed: ['/old/n3'],
  });
  expect((await planMove('/small', '/new')).recentlyWritten).toBeUndefined();
});

test('it also warns of a new queue, whose znodes are created and deleted but never set', async () => {
  await plant(world.main.client, many('/queue'));
  await world.main.client.delete('/queue/n3', -1);
  const { recentlyWritten, ops } = await planMove('/queue', '/new');
  expect(recentlyWritten?.count).toBe(ops.create);
});

test('a job that has made changes does not say that nothing was changed, nor does its refused resumption', async () => {
  await plant(world.main.client, many('/old'));
  const plan = await planMove('/old', '/new');
  world.onWrite = async () =>
    void journalDatabase().exec(
      `CREATE TRIGGER IF NOT EXISTS broken BEFORE INSERT ON changes BEGIN SELECT RAISE(ABORT, 'broken'); END`,
    );
  const interrupted = await world.run(plan);
  expect(interrupted).toMatchObject({ state: 'interrupted', isPartial: true });
  expect(interrupted.error!.message).toMatch(/^The job cannot continue, because the console cannot write/);
  expect((await world.call('POST', plan, {})).body.error!.details).toMatchObject({ hasChanges: true });
});
