import { hiddenDigest } from '@/lib/protocol/acl';
import { topmost } from '@/lib/data/subtree/roots';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { BackupError } from './error';

/** Counts znodes whose ACL has digests that members hide from these credentials. They cannot be restored exactly. */
export interface MaskedCount {
  masked: number;
}

/**
 * Yields the znodes to back up, without the members' system znodes. Throws at the end if a root does not exist, because
 * an empty backup would look like a good one.
 */
export async function* walkForBackup(
  tree: TreeSource,
  paths: readonly string[],
  counts: MaskedCount,
): AsyncGenerator<readonly WalkedZnode[]> {
  const roots = topmost(paths);
  const missing = new Set(roots);
  for await (const nodes of tree.walk(roots, { acl: true, data: true, kinds: true, withoutSystem: true })) {
    if (missing.size > 0) for (const { path } of nodes) missing.delete(path);
    for (const { acl } of nodes) if (acl !== null && hiddenDigest(acl) !== null) counts.masked += 1;
    yield nodes;
  }
  const [first] = missing;
  if (first !== undefined) throw new BackupError(`there is no znode ${first}`);
}
