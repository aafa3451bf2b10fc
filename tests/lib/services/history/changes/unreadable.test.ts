import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ApiCaller } from './model/asker';
import { World } from './model/world';

/** The history is recorded with watches, and the console cannot read some znodes. */

const world = new World({ chroot: '', watched: [], hasGaps: false, historyBytes: 1e9, aheadMs: 0 });
const closed = [{ scheme: 'ip', id: '192.0.2.1', perms: permissions.ALL }];

beforeAll(() => world.start());
afterAll(() => world.stop());

test('marks results as uncertain where unreadable znodes were created or deleted', async () => {
  const client = await world.connect();
  for (const path of ['/keys', '/later', '/calm']) await client.create(path, null, openAcl, 'persistent');
  await client.create('/keys/old', null, closed, 'persistent');
  await world.startRecorder();
  await world.pass(5_000);
  const then = world.nowMs;
  await world.pass(5_000);
  await client.delete('/keys/old', -1);
  await client.create('/later/new', null, closed, 'persistent');
  await world.pass(5_000);

  const ask = new ApiCaller(world.cluster.id);
  const reasons = ['unreadable'];
  expect((await ask.node('/keys/old', then)).body.error).toMatchObject({
    code: 'MOMENT_UNKNOWN',
    details: { certainty: { level: 'unknown', reasons } },
  });
  for (const path of ['/keys', '/later'])
    expect((await ask.children(path, then)).body.certainty).toEqual({ level: 'approximate', reasons });
  expect((await ask.compare('/keys', then, undefined))!.view.left.certainty!.reasons).toEqual(reasons);
  const plan = await ask.run({ kind: 'undoChanges', path: '/keys', from: then });
  expect(plan!.certainty!.reasons).toEqual(reasons);
  expect((await ask.node('/calm', then)).body.certainty!.level).toBe('exact');
});
