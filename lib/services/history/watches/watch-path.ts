import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { watchLimits } from '@/lib/api/watch-modes';
import { isDescendant } from '@/lib/protocol/path';
import { requirePath } from '@/lib/services/core/clusters/views';

/** A member drops the connection for a request that is too large, and all users' watches share one. */
export function requireWatchPath(path: string): void {
  if (path.length > watchLimits.pathLength)
    throw new ApiError(
      'BAD_REQUEST',
      `The path of a watch can have at most ${watchLimits.pathLength} characters; this one has ${path.length}.`,
    );
  requirePath(path);
}

/** Returns the topmost of these subtrees, in order. */
export function ignoredBelow(watched: string, paths: readonly string[]): string[] {
  for (const path of paths) {
    requireWatchPath(path);
    if (!isDescendant(path, watched))
      throw new ApiError(
        'BAD_REQUEST',
        `A watch of ${shortened(watched, 300)} can ignore only paths below it, not ${shortened(path, 300)}.`,
        { path },
      );
  }
  return [...new Set(paths)].filter((path) => !paths.some((other) => isDescendant(path, other))).sort();
}
