import { parentPath } from '@/lib/protocol/path';

/** Several subtrees at once: which to look at, and what they have in common. */

export function isBelow(path: string, root: string): boolean {
  return root === '/' ? path !== '/' : path.startsWith(`${root}/`);
}

/** Roots without those that another one contains, and without doubles. */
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

/** The nearest znode above all roots; the root itself where there is one. */
export function nearest(roots: readonly string[]): string {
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
