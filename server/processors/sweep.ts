import type { DataTree } from '@/server/tree/data-tree';
import { longNumber } from '@/lib/base/ints';
import { column, noSlot } from '@/server/tree/node-store';
import { ttlMsOf } from '@/lib/protocol/owners';

/**
 * Returns the znodes to delete (Apache's ContainerManager): containers that had children and are now empty, containers
 * that were never used within `maxNeverUsedMs` (0 keeps them), and childless TTL znodes whose data has not been set
 * within their TTL. It uses the wall clock, like mtime.
 */
export function sweepable(tree: DataTree, wallMs: number, maxNeverUsedMs: number): readonly string[] {
  const { nodes, containers, ttls } = tree;
  const found: string[] = [];
  const collect = (paths: Iterable<string>, isDue: (slot: number, unchangedMs: number) => boolean): void => {
    for (const path of paths) {
      const slot = nodes.find(path);
      if (slot === noSlot || nodes.get(slot, column.numChildren) > 0) continue;
      const mtimeMs = longNumber(nodes.get(slot, column.mtime), nodes.get(slot, column.mtime + 1));
      if (isDue(slot, wallMs - mtimeMs)) found.push(path);
    }
  };
  collect(containers, (slot, unchangedMs) => {
    if (nodes.get(slot, column.cversion) > 0) return true;
    return maxNeverUsedMs > 0 && unchangedMs > maxNeverUsedMs;
  });
  collect(ttls, (slot, unchangedMs) => {
    const owner = column.ephemeralOwner;
    const ttlMs = ttlMsOf(nodes.get(slot, owner), nodes.get(slot, owner + 1));
    return ttlMs > 0 && unchangedMs > ttlMs;
  });
  return found;
}
