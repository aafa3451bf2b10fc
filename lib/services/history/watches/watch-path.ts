import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import { ignoredPatternError, isBelowWatch, widestIgnored } from '@/lib/api/ignored-paths';
import { watchLimits, type WatchFilter } from '@/lib/api/watch-modes';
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

/** Validates the new ignored paths of a watch. A stored one may have a literal `*` inside a name, and stays valid. */
export function ignoredBelow(
  { path: watched, ignored: stored = [] }: WatchFilter,
  paths: readonly string[],
): string[] {
  for (const path of paths.filter((one) => !stored.includes(one))) {
    requireWatchPath(path);
    if (!isBelowWatch(watched, path))
      throw new ApiError(
        'BAD_REQUEST',
        `A watch of ${shortened(watched, 300)} can ignore only paths below it, not ${shortened(path, 300)}.`,
        { path },
      );
    const error = ignoredPatternError(watched, path);
    if (error !== null)
      throw new ApiError(
        'BAD_REQUEST',
        `The ignored path ${shortened(path, 300)} is not a valid pattern: ${shortened(error, 300)}.`,
        { path },
      );
  }
  return widestIgnored(paths);
}
