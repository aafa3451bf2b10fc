import { parentPath } from '@/lib/protocol/path';

/** Removes duplicates, and paths that are below another one. */
export function topmost(paths: readonly string[]): string[] {
  const all = new Set(paths);
  return [...all].filter((path) => {
    for (let at = path; at !== '/';) {
      at = parentPath(at);
      if (all.has(at)) return false;
    }
    return true;
  });
}

/** Returns the nearest common ancestor of the roots. For a single root, that is the root itself. */
export function commonAncestorOf(roots: readonly string[]): string {
  const [first = '/', ...rest] = roots;
  const parts = first.split('/');
  let length = parts.length;
  for (const other of rest) {
    const against = other.split('/');
    let same = 0;
    while (same < length && same < against.length && parts[same] === against[same]) same += 1;
    length = same;
  }
  return parts.slice(0, length).join('/') || '/';
}

/** Whether the path is one of the roots, or is below one. */
export function isWithinAny(path: string, roots: ReadonlySet<string>): boolean {
  if (roots.size === 0) return false;
  for (let at = path; at !== '/'; at = parentPath(at)) if (roots.has(at)) return true;
  return roots.has('/');
}
