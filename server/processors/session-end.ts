import type { DataTree } from '@/server/tree/data-tree';
import { highHalf, lowHalf } from '@/lib/base/ints';
import { column } from '@/server/tree/node-store';
import type { Txn } from '@/server/tree/txn';
import type { ChangeRecord } from './change-records';
import type { OutstandingChanges } from './outstanding-changes';

/** Records the deletion of the ephemerals that the session has after all outstanding writes. Returns their paths. */
export function removeEphemerals(
  tree: DataTree,
  changes: OutstandingChanges,
  txn: Txn,
  use: number,
): string[] {
  const { clientId: sessionId } = txn;
  const high = highHalf(sessionId);
  const low = lowHalf(sessionId);
  if (tree.kindOf(high, low) !== 'session') return [];
  const removed: string[] = [];
  const parents = new Set<ChangeRecord>();
  for (const path of [...tree.ephemerals(sessionId), ...changes.ephemeralsAdded(sessionId)]) {
    const node = changes.find(path, use);
    // Outstanding writes may have deleted the znode and recreated it for another session. It must then survive.
    if (node?.stat[column.ephemeralOwner] !== high || node.stat[column.ephemeralOwner + 1] !== low) continue;
    removed.push(path);
    const parent = changes.findParent(path, path.lastIndexOf('/'), use);
    if (parent === null) continue;
    changes.remove(node);
    parent.numChildren -= 1;
    parents.add(parent);
  }
  // A checksum covers the parent's whole value, so it is computed only once.
  for (const parent of parents) {
    parent.stat[column.pzxid] = txn.zxidHigh;
    parent.stat[column.pzxid + 1] = txn.zxidLow;
    changes.count(parent, txn, 'parentCrc');
  }
  return removed;
}

/** Leaves room for the rest of the transaction within 1 MiB, the jute.maxbuffer that Apache's members accept. */
const pathBytesMax = 960 << 10;

/**
 * Returns the ephemerals to list in a closeSession transaction. Every member also deletes the session's unlisted ones.
 * The list is needed for replay on a fuzzy snapshot that already lacks them, because each parent must still be updated.
 * So if not all fit, one path per parent comes first. Apache's leader lists them all, and loses its followers as a
 * result (ZOOKEEPER-4306).
 */
export function listedPaths(all: readonly string[]): readonly string[] {
  if (fitting(all).length === all.length) return all;
  const byParent = new Map<string, string>();
  for (const path of all) byParent.set(path.slice(0, path.lastIndexOf('/')), path);
  return fitting([...new Set([...byParent.values(), ...fitting(all)])]);
}

/** Returns the longest prefix that fits into one transaction. */
function fitting(paths: readonly string[]): readonly string[] {
  let left = pathBytesMax;
  const end = paths.findIndex((path) => (left -= 4 + Buffer.byteLength(path)) < 0);
  return end < 0 ? paths : paths.slice(0, end);
}
