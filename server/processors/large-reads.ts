import { getInt } from '@/lib/base/ints';
import { ops } from '@/lib/protocol/ops';
import type { DataTree } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';
import { hugeAboveBytes } from '@/server/tree/value-store';

const smallChildrenMax = 1_000;
/** The request header, and the length of the path. */
const pathOffset = 12;

/** Whether a frame is a read that may take long to answer. A malformed frame is not. */
export function isLargeRead({ nodes }: DataTree, bytes: Buffer, start: number, end: number): boolean {
  if (end - start < pathOffset) return false;
  const type = getInt(bytes, start + 4);
  // Most trees have no such value, and the lookup costs nearly as much as the read itself.
  if (type === ops.getData.code && !nodes.hasHugeValues) return false;
  switch (type) {
    case ops.getData.code:
    case ops.getChildren.code:
    case ops.getChildren2.code: {
      const pathEnd = Math.min(start + pathOffset + getInt(bytes, start + 8), end);
      const slot = nodes.find(bytes.toString('utf8', start + pathOffset, pathEnd));
      if (slot === noSlot) return false;
      return type === ops.getData.code
        ? nodes.get(slot, column.dataLength) > hugeAboveBytes
        : nodes.get(slot, column.numChildren) > smallChildrenMax;
    }
    case ops.multiRead.code:
    case ops.setWatches.code:
    case ops.setWatches2.code:
    case ops.getEphemerals.code:
    case ops.getAllChildrenNumber.code:
      return true;
    default:
      return false;
  }
}
