import type { ZnodeImage } from '@/lib/data/history/changes';
import type { DataTree } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';

/** Returns a copy of the znode's current state, or null if it does not exist. */
export function imageAt(tree: DataTree, path: string): ZnodeImage | null {
  const slot = tree.nodes.find(path);
  return slot === noSlot ? null : imageOf(tree, slot);
}

export function imageOf(tree: DataTree, slot: number): ZnodeImage {
  const { nodes } = tree;
  const data = nodes.data(slot);
  const numChildren = nodes.get(slot, column.numChildren);
  return {
    data: data && Buffer.from(data),
    acl: tree.acl(slot),
    stat: {
      czxid: nodes.getLong(slot, column.czxid),
      mzxid: nodes.getLong(slot, column.mzxid),
      ctime: nodes.getLong(slot, column.ctime),
      mtime: nodes.getLong(slot, column.mtime),
      version: nodes.get(slot, column.version),
      cversion: (nodes.get(slot, column.cversion) * 2 - numChildren) | 0,
      aversion: nodes.get(slot, column.aversion),
      ephemeralOwner: nodes.getLong(slot, column.ephemeralOwner),
      dataLength: data?.length ?? 0,
      numChildren,
      pzxid: nodes.getLong(slot, column.pzxid),
    },
  };
}
