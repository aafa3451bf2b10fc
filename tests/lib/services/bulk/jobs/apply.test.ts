import { expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import type { AppliedItem } from '@/lib/services/bulk/jobs/items/apply';
import { checkChunk, sendChunk, type ChunkContext } from '@/lib/services/bulk/jobs/running/apply-chunk';
import { ItemSender } from '@/lib/services/bulk/jobs/running/item-sender';
import type { JobItem } from '@/lib/services/bulk/jobs/items/item';
import { StateReader } from '@/lib/services/bulk/jobs/running/state-reader';
import { findCluster } from '@/lib/services/core/clusters/find';
import { cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('apply', (port) => [cluster('c', [port])]);

const only = (perms: number) => [{ perms, scheme: 'world', id: 'anyone' }];
const deletion = (path: string, seq: number): JobItem => ({
  seq,
  cluster: 'c',
  op: 'delete',
  path,
  args: { version: 0, czxid: '0x0' },
});

test.each([true, false])(
  'a rejected delete does not stop the other deletes (history keeps values: %s)',
  async (keepsImages) => {
    const { client } = scene;
    const root = keepsImages ? '/kept' : '/not-kept';
    await client.create(root, null, openAcl, 'persistent');
    // The console cannot read this znode but may delete it.
    await client.create(`${root}/hidden`, null, only(permissions.WRITE), 'persistent');
    await client.create(`${root}/locked`, null, only(permissions.READ | permissions.CREATE), 'persistent');
    await client.create(`${root}/locked/child`, null, openAcl, 'persistent');
    const { czxid } = (await client.exists(`${root}/locked/child`)).value!;
    const items = [
      { ...deletion(`${root}/locked/child`, 0), args: { version: 0, czxid: `0x${czxid.toString(16)}` } },
      deletion(`${root}/hidden`, 1),
    ];
    const applied: AppliedItem[] = [];
    const context: ChunkContext = {
      begin: () => undefined,
      settle: async (results) => void applied.push(...results),
      keepsImages,
      wasUnreadable: (path) => path === `${root}/hidden`,
      reader: new StateReader(findCluster('c')),
      sender: new ItemSender(findCluster('c')),
    };
    await sendChunk(client, await checkChunk(client, items, context), context);
    const byPath = new Map(applied.map(({ item, how, fault }) => [item.path, [how, fault?.code]]));
    expect(byPath.get(`${root}/locked/child`)).toEqual(['not', 'NOAUTH']);
    expect(byPath.get(`${root}/hidden`)).toEqual(['sent', undefined]);
    expect((await client.getChildren(root)).value.children).toEqual(['locked']);
  },
);
