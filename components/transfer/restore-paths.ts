import { pathError } from '@/lib/protocol/path';

/** Users name a subtree of a backup by its original path. The API names it relative to the backup's root. */

const isBelow = (path: string, above: string): boolean =>
  path !== above && path.startsWith(above === '/' ? '/' : `${above}/`);

/** Null if the path is not valid, or is outside the backup. */
export function subtreeInBackup(root: string, path: string): string | null {
  if (pathError(path) !== null) return null;
  if (path === root) return '/';
  if (!isBelow(path, root)) return null;
  return root === '/' ? path : path.slice(root.length);
}

/**
 * A target below the subtree gets a copy of the whole subtree, and so of itself. People who type that usually want only that part.
 * Returns where the copy of the target would be, or null if the target is elsewhere.
 */
export function nestedCopy(subtree: string, target: string): string | null {
  const below = subtreeInBackup(subtree, target);
  return below === null || below === '/' ? null : `${target}${below}`;
}
