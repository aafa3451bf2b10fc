import { parentPath, pathDepth } from '@/lib/protocol/path';

/** Chooses a cover: one recursive watch that replaces many single ones. */

/** A cover replaces at least this share of the watches, so that a few covers are enough for any number. */
const leastShare = 1 / 8;

/** Returns the deepest znode whose subtree has enough of these paths. A deeper one causes fewer unwanted events. */
export function coverOf(paths: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const path of paths)
    for (let at = path; ; at = parentPath(at)) {
      counts.set(at, (counts.get(at) ?? 0) + 1);
      if (at === '/') break;
    }
  const least = Math.max(2, paths.length * leastShare);
  let best = '/';
  let depth = 0;
  for (const [path, count] of counts) {
    const parts = pathDepth(path);
    if (count < least || parts < depth || (parts === depth && count <= counts.get(best)!)) continue;
    best = path;
    depth = parts;
  }
  return best;
}
