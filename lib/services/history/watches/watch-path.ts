import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { watchLimits } from '@/lib/api/watch-modes';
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
