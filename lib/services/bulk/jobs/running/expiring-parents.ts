import { parentPath } from '@/lib/protocol/path';
import type { JobItem } from '../items/item';

/**
 * Moves the end of a chunk, so that a new container or TTL znode is in one transaction with its first child. Members may
 * delete it while it has none, and a job can be stopped between two chunks. `chunk` is the beginning of `next`. Pure.
 */
export function withFirstChildren(chunk: readonly JobItem[], next: readonly JobItem[]): readonly JobItem[] {
  const needsNext = (at: number): boolean => {
    const { op, path, args } = next[at]!;
    const following = next[at + 1];
    if (op !== 'create' || args.kind === undefined) return false;
    return following === undefined || (following.op === 'create' && parentPath(following.path) === path);
  };
  let end = chunk.length;
  while (end > 0 && needsNext(end - 1)) end -= 1;
  if (end > 0) return next.slice(0, end);
  for (end = chunk.length; end < next.length && needsNext(end - 1); end += 1);
  return next.slice(0, end);
}
