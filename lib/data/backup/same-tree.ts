import type { TreeSource } from '@/lib/data/subtree/source';
import { pathError } from '@/lib/protocol/path';
import { anchorsAt, fingerprintOf, readAnchors, type Anchor } from './anchors';
import type { BackupHead } from './format';
import type { FirstZnode } from './read';

/** `new`: no znode was found that is older than the backup. `unknown`: there are some, but the backup has no anchors. */
export type TreeRelation = 'same' | 'other' | 'new' | 'unknown';

/**
 * Finds out whether a backup came from this tree. Its first znode, or one of its anchors, proves that by still existing.
 * Otherwise, a znode that is older than the backup and should have been among them proves the opposite.
 */
export async function relationOf(
  { root, at, anchors }: BackupHead,
  first: FirstZnode | null,
  tree: TreeSource,
): Promise<TreeRelation> {
  const [saved] = first === null || pathError(first.path) !== null ? [] : await anchorsAt(tree, [first.path]);
  if (saved !== undefined && saved.ctime === first!.ctime) return 'same';
  const tops = await readAnchors(tree, pathError(root) === null ? root : '/');
  if (tops.some((top) => anchors?.includes(fingerprintOf(top)))) return 'same';
  const isOlder = ({ ctime }: Anchor): boolean => ctime < Date.parse(at);
  if (saved !== undefined && isOlder(saved)) return 'other';
  if (!tops.some(isOlder)) return 'new';
  return anchors === undefined ? 'unknown' : 'other';
}
