import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { pathError } from '@/lib/protocol/path';
import type { BackupHead } from './format';
import type { FirstZnode } from './read';

/** `unknown`: the znodes that could tell are missing or were created later, as in a new ensemble. */
export type TreeRelation = 'same' | 'other' | 'unknown';

/**
 * Finds out whether a backup came from this tree, by its first znode and its anchors. One that still exists proves it. A
 * znode that was at such a path when the backup was made, and is another one, proves the opposite.
 */
export async function relationOf(
  { at, anchors = [] }: BackupHead,
  first: FirstZnode | null,
  tree: TreeSource,
): Promise<TreeRelation> {
  const saved = [...(first === null ? [] : [first]), ...anchors].filter(
    ({ path }) => pathError(path) === null,
  );
  const stats = await readZnodeStats(
    tree,
    saved.map(({ path }) => path),
  );
  const times = stats.flatMap((stat, index) =>
    stat === null || stat === 'hidden' ? [] : [{ now: Number(stat.ctime), was: saved[index]!.ctime }],
  );
  if (times.some(({ now, was }) => now === was)) return 'same';
  return times.some(({ now }) => now < Date.parse(at)) ? 'other' : 'unknown';
}
