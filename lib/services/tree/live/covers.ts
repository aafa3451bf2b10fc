import { parentPath } from '@/lib/protocol/path';

/** Which recursive watch can stand for many single ones. Pure. */

/** A cover takes the place of at least this share, so that a few are enough for any number. */
const leastShare = 1 / 8;

/** The deepest znode that is above enough of these paths, or one of them: the less else is below it, the less is told in vain. */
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
    const parts = path === '/' ? 0 : path.split('/').length - 1;
    if (count < least || parts < depth || (parts === depth && count <= counts.get(best)!)) continue;
    best = path;
    depth = parts;
  }
  return best;
}
