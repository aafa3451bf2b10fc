import { defaultTarget } from '@/lib/api/import-target';
import { pathError, relativePathIfWithin } from '@/lib/protocol/path';

/** Users name a subtree of a backup by its original path. The API names it relative to the backup's root. */

/** Null if the path is not valid, or is outside the backup. */
export function subtreeInBackup(root: string, path: string): string | null {
  return pathError(path) === null ? relativePathIfWithin(root, path) : null;
}

/**
 * Restoring a subtree to a path inside itself nests a copy of that path, which users rarely intend. Returns the path of
 * the nested copy, or null if the target is outside the subtree.
 */
export function nestedCopy(subtree: string, target: string): string | null {
  const below = subtreeInBackup(subtree, target);
  return below === null || below === '/' ? null : `${target}${below}`;
}

/** Returns the paths of the request. `subtree` is sent only if the default would import something else, or elsewhere. */
export function requestPaths(
  root: string | null,
  subtree: string,
  path: string,
): { path: string; subtree?: string } {
  return subtree === '/' && defaultTarget(path, root) === path ? { path } : { path, subtree };
}
