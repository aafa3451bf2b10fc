import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { isBelowWatch, widestIgnored } from '@/lib/api/ignored-paths';
import { watchLimits } from '@/lib/api/watch-modes';
import { isDescendant } from '@/lib/protocol/path';
import { requirePath } from '@/lib/services/core/clusters/views';

/** Limits the path's length. A member closes the connection on an oversized request, and all watches share one connection. */
export function requireWatchPath(path: string): void {
  if (path.length > watchLimits.pathLength)
    throw new ApiError(
      'BAD_REQUEST',
      `The path of a watch can have at most ${watchLimits.pathLength} characters; this one has ${path.length}.`,
    );
  requirePath(path);
}

/** The page warns of patterns that ignore nothing, such as `*.lock` and the whole watch. Scripts have always been able to send them. */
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
  return widestIgnored(paths.filter((path) => isBelowWatch(watched, path)));
}
