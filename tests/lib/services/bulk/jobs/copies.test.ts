import { afterEach, beforeEach, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { limitsPath } from '@/lib/protocol/quota';
import { Random } from '../../../../sim/random';
import { plant } from '../../../../support/plant';
import { OtherClient, secretAcl } from './model/other-client';
import { ownAcl, World } from './model/world';

// Single scenes of a copy whose source is in use. no-loss.test.ts combines them at random.
let world: World;
beforeEach(async () => void (world = await World.start()));
afterEach(() => world.stop());

const many = (root: string, value: string) =>
  Object.fromEntries(Array.from({ length: 150 }, (_, at) => [`${root}/n${at}`, value]));
const planCopy = (to = '/new', parentAcl = false) =>
  world.plan({ kind: 'copyTree', from: { cluster: 'main', paths: ['/old'] }, to, parentAcl });
const valuesBelow = (root: string) => {
  world.catchUp();
  const { tree } = world.main;
  return Object.fromEntries(tree.below(root).map((path) => [path, tree.znodes.get(path)!.value]));
};

test('a copy takes the present values, goes on without deleted sources, and counts both', async () => {
  const { client } = world.main;
  await plant(client, { ...many('/old', 'before'), '/old/queue/item-0000000007': '', '/old/again': '1' });
  const plan = await planCopy();
  for (const path of ['/old', ...Object.keys(many('/old', ''))])
    await client.setData(path, Buffer.from('now'), -1);
  for (const path of ['/old/queue/item-0000000007', '/old/queue', '/old/again'])
    await client.delete(path, -1);
  await plant(client, { '/old/again': '2' });
  const done = await world.run(plan);
  expect(plan.ops.counter).toBe(1);
  expect(done).toMatchObject({
    state: 'done',
    isPartial: false,

    faultCount: 0,
    liveSources: { changed: 152, gone: 2 },
  });
  expect(valuesBelow('/new')).toEqual({ '/new': 'now', '/new/again': '2', ...many('/new', 'now') });
  expect(await world.run(await world.planUndo(done))).toMatchObject({ state: 'done', isPartial: false });
  expect(valuesBelow('/new')).toEqual({});
});

test('a source with another ACL is not copied, however it got it', async () => {
  const { client } = world.main;
  await plant(client, { '/old/set': '', '/old/replaced': '', '/old/same': '' });
  await client.create('/safe', null, ownAcl(), 'persistent');
  const plan = await planCopy('/safe/new', true);
  await client.setACL('/old/set', secretAcl, -1);
  await client.setACL('/old/same', openAcl, -1);
  await client.delete('/old/replaced', -1);
  await client.create('/old/replaced', Buffer.from('secret'), secretAcl, 'persistent');
  const { faults } = await world.run(plan);
  expect(faults.map(({ path, code }) => `${path} ${code}`).sort()).toEqual([
    '/safe/new/replaced SOURCE',
    '/safe/new/set SOURCE',
  ]);
  expect(Object.keys(valuesBelow('/safe/new'))).toEqual(['/safe/new', '/safe/new/same']);
});

test('a copy fails if its root is gone', async () => {
  await plant(world.main.client, { '/old': '' });
  const plan = await planCopy();
  await world.main.client.delete('/old', -1);
  expect(await world.run(plan)).toMatchObject({ state: 'failed', faults: [{ code: 'SOURCE' }] });
});

test('a copy that gave up is resumed, with the znodes that failed', async () => {
  const { client } = world.main;
  await plant(client, { ...many('/old/a', 'a'), ...many('/old/b', 'b'), '/to': '' });
  await new OtherClient(world, new Random(1)).setQuota(world.main, '/to', 20);
  const failed = await world.run(await planCopy('/to/new'));
  expect(failed).toMatchObject({ state: 'failed', resumable: true, isPartial: true });
  await client.setData(limitsPath('/to'), Buffer.from('count=-1,bytes=-1'), -1);
  const done = await world.run(failed);
  expect(done).toMatchObject({ state: 'done', done: 303, faultCount: 0, resumable: false });
  expect(valuesBelow('/to/new')).toMatchObject({ ...many('/to/new/a', 'a'), ...many('/to/new/b', 'b') });
  await world.run(await world.planUndo(done));
  expect(valuesBelow('/to/new')).toEqual({});
});
