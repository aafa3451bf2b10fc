import type { BackupScope } from '@/lib/data/backup/scope';
import { absolutePath } from '@/lib/protocol/path';

/** Returns the subtrees to which a file limits a comparison, as paths of its source, or null if it covers the whole side. */
export function savedPathsOf(side: BackupScope): string[] | null {
  return side.covers('/') ? null : side.roots.map((path) => absolutePath(side.facts.root, path));
}
