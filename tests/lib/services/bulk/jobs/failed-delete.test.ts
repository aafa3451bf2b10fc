import { expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { stageSize } from '@/lib/services/bulk/jobs/items/item';
import { reportOf } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { findCluster } from '@/lib/services/core/clusters/find';
import { cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('failed-delete', (port) => [cluster('c', [port])]);

test('a failed delete blocks the deletes of its ancestors, but not other changes of them', async () => {
  const { client } = scene;
  await plant(client, { '/a/b/c': '' });
  const planned = await plan({ kind: 'deleteTree', paths: ['/a/b'] });
  // Undo plans and plan files can have any operation after a delete.
  const later = { cluster: 'c', path: '/a' };
  const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ' as const] }];
  jobs().store.items.add(planned.id, [
    { ...later, seq: 4 * stageSize, op: 'set', args: { version: 0 }, data: Buffer.from('new') },
    { ...later, seq: 4 * stageSize + 1, op: 'acl', args: { version: 0, acl } },
  ]);
  await client.create('/a/b/c/lock', null, openAcl, 'ephemeral');
  await run(planned, 'b');
  expect(
    [...(await reportOf(findCluster('c'), planned.id))].map(({ op, state, code }) => [op, code ?? state]),
  ).toEqual([
    ['delete', 'NOTEMPTY'],
    ['delete', 'DEPENDS'],
    ['set', 'done'],
    ['acl', 'done'],
  ]);
  expect((await client.getData('/a')).value.data?.toString()).toBe('new');
});
