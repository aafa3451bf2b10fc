import type { UnreadReason } from '@/lib/api/applications/unread-reasons';
import { isWithin } from '@/lib/protocol/path';

/** The znodes that a reading left out. A lens must not take them for missing, nor for healthy. */

/** The znode's value, Stat or list of children was not read. */
export class Unread {
  constructor(
    readonly path: string,
    readonly reason: UnreadReason,
  ) {}
}

export class UnreadError extends Error {
  override readonly name = 'UnreadError';

  constructor(readonly unread: Unread) {
    super(`${unread.path} was not read (${unread.reason}).`);
  }
}

/** Returns `otherwise` if `read` needs a znode that was left out. The reader has recorded that znode. */
export async function ifRead<T, U = T>(read: () => Promise<T>, otherwise: U): Promise<T | U> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof UnreadError) return otherwise;
    throw error;
  }
}

/** The subtrees that a statement derives from, or a test for their znodes. */
export type Sources = readonly string[] | ((path: string) => boolean);

/** Returns a test for the unread paths that affect a statement. An unread list also affects the znodes below it. */
export function affects(sources: Sources | undefined): (path: string) => boolean {
  if (sources === undefined) return () => true;
  if (typeof sources === 'function') return sources;
  return (path) => sources.some((top) => isWithin(path, top) || isWithin(top, path));
}
