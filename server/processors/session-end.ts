import type { DataTree } from '@/server/tree/data-tree';
import { joinHalves } from '@/lib/base/ints';
import { column } from '@/server/tree/node-store';
import type { ChangeRecord } from './change-records';
import type { OutstandingChanges } from './outstanding-changes';

/** Returns the session's ephemerals after all outstanding writes are applied. */
export function ephemeralsAhead(
  tree: DataTree,
  changes: OutstandingChanges,
  sessionId: bigint,
): ReadonlySet<string> {
  const paths = new Set(tree.ephemerals(sessionId));
  for (const record of changes.all()) {
    // Outstanding writes may have deleted the znode and recreated it for another session. It must then survive.
    if (record.exists && isOwnedBy(tree, record, sessionId)) paths.add(record.path);
    else paths.delete(record.path);
  }
  return paths;
}

function isOwnedBy(tree: DataTree, { stat }: ChangeRecord, sessionId: bigint): boolean {
  const high = stat[column.ephemeralOwner]!;
  const low = stat[column.ephemeralOwner + 1]!;
  return tree.kindOf(high, low) === 'session' && joinHalves(high, low) === sessionId;
}

/** Leaves room for the rest of the transaction within 1 MiB, the jute.maxbuffer that Apache's members accept. */
const pathBytesMax = 960 << 10;

/**
 * Returns the ephemerals to list in a closeSession transaction. Every member also deletes the session's unlisted ones.
 * The list is needed for replay on a fuzzy snapshot that already lacks them, because each parent must still be updated.
 * So if not all fit, one path per parent comes first. Apache's leader lists them all, and loses its followers as a
 * result (ZOOKEEPER-4306).
 */
export function listedPaths(paths: Iterable<string>): readonly string[] {
  const all = [...paths];
  if (fitting(all).length === all.length) return all;
  const byParent = new Map<string, string>();
  for (const path of all) byParent.set(path.slice(0, path.lastIndexOf('/')), path);
  return fitting([...new Set([...byParent.values(), ...all])]);
}

/** Returns the longest prefix that fits into one transaction. */
function fitting(paths: readonly string[]): readonly string[] {
  let left = pathBytesMax;
  const end = paths.findIndex((path) => (left -= 4 + Buffer.byteLength(path)) < 0);
  return end < 0 ? paths : paths.slice(0, end);
}
