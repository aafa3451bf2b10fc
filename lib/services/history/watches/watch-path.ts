import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { isLiteralStar, widestIgnored } from '@/lib/api/ignored-paths';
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

/** The page rejects what looks like a pattern but is a name, such as `*.lock`. Scripts have always been able to send that. */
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
  const stars = new Set(paths.filter((path) => isLiteralStar(watched, path)));
  return [...stars, ...widestIgnored(paths.filter((path) => !stars.has(path)))].sort();
}
