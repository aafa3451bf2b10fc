import type { Member } from '@/lib/base/connection-string';
import type { TreeSource } from '@/lib/data/subtree/source';
import { pathError } from '@/lib/protocol/path';
import { addressFingerprintOf, anchorsAt, fingerprintOf, readAnchors, type Anchor } from './anchors';
import type { BackupHead } from './format';
import type { FirstZnode } from './read';

/**
 * - `sameData`: the tree has the backup's znodes, but at another address, as after a data folder was copied to staging.
 * - `new`: no znode was found that is older than the backup.
 * - `unknown`: there are some, but the backup has no anchors.
 */
export type TreeRelation = 'same' | 'sameData' | 'other' | 'new' | 'unknown';

/**
 * Finds out whether a backup came from this tree. Its first znode, or one of its anchors, proves that by still existing.
 * Otherwise, a znode that is older than the backup and should have been among them proves the opposite.
 */
export async function relationOf(
  { root, at, anchors, members }: BackupHead,
  first: FirstZnode | null,
  tree: TreeSource,
  addresses: readonly Member[],
): Promise<TreeRelation> {
  const same = addresses.some((one) => members?.includes(addressFingerprintOf(one))) ? 'same' : 'sameData';
  const [saved] = first === null || pathError(first.path) !== null ? [] : await anchorsAt(tree, [first.path]);
  if (saved !== undefined && saved.ctime === first!.ctime) return same;
  const tops = await readAnchors(tree, pathError(root) === null ? root : '/');
  if (tops.some((top) => anchors?.includes(fingerprintOf(top)))) return same;
  const isOlder = ({ ctime }: Anchor): boolean => ctime < Date.parse(at);
  if (saved !== undefined && isOlder(saved)) return 'other';
  if (!tops.some(isOlder)) return 'new';
  return anchors === undefined ? 'unknown' : 'other';
}
