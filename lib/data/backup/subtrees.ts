import { isIgnored } from '@/lib/api/ignored-paths';
import { topmost } from '@/lib/data/subtree/roots';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { BackupError } from './error';
import { hasHiddenDigest } from './format';
import type { SavedSubtrees } from './write';

/** Counts znodes whose ACL has digests that members hide from these credentials. They cannot be restored exactly. */
export interface MaskedCount {
  masked: number;
}

/**
 * Yields the znodes to back up, without the members' system znodes. The top of an excluded subtree is yielded as
 * unreadable. Throws at the end if a root does not exist, because an empty backup would look like a good one.
 */
export async function* walkForBackup(
  tree: TreeSource,
  { paths, exclude = [] }: Pick<SavedSubtrees, 'paths' | 'exclude'>,
  counts: MaskedCount,
): AsyncGenerator<readonly WalkedZnode[]> {
  const roots = topmost(paths);
  const missing = new Set(roots);
  const excluded: WalkedZnode[] = [];
  function skip(path: string): boolean {
    if (!isIgnored(exclude, path)) return false;
    excluded.push({
      path,
      place: { path, parent: null },
      stat: null,
      readable: false,
      acl: null,
      data: null,
    });
    return true;
  }
  const options = { acl: true, data: true, kinds: true, withoutSystem: true };
  for await (const nodes of tree.walk(roots, exclude.length === 0 ? options : { ...options, skip })) {
    if (missing.size > 0) for (const { path } of nodes) missing.delete(path);
    for (const node of nodes) if (hasHiddenDigest(node)) counts.masked += 1;
    yield nodes;
    if (excluded.length > 0) yield excluded.splice(0);
  }
  if (excluded.length > 0) yield excluded;
  const [first] = missing;
  if (first !== undefined) throw new BackupError(`there is no znode ${first}`);
}
