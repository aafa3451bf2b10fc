import { z } from 'zod';
import { absolutePath, isWithin, parentPath, pathSuffix } from '@/lib/protocol/path';

/** A move consists of pairs: each source has one copy, at the same place below another root. Pure. */

/** A move of up to this many znodes is one transaction, if their values fit. */
export const movedAtOnceMax = 500;

/** The key `cluster` lets a stored id follow its ensemble. */
const side = z.object({ cluster: z.string() });

export const storedPairs = z.object({
  from: side,
  to: side,
  roots: z.array(z.object({ from: z.string(), to: z.string() })),
  /** All creates and deletes fit in one transaction. */
  isAtomic: z.boolean().optional(),
});
export type Pairs = z.infer<typeof storedPairs>;
export type RootPair = Pairs['roots'][number];

export const reversed = ({ from, to, roots }: Pairs): Pairs => ({
  from: to,
  to: from,
  roots: roots.map((root) => ({ from: root.to, to: root.from })),
});

/** Returns a function that gives the path of a source's copy, or null for a path outside the roots. */
export function copyPaths(roots: readonly RootPair[]): (path: string) => string | null {
  const targets = new Map(roots.map(({ from, to }) => [from, to]));
  return (path) => {
    for (let at = path; at !== '/'; at = parentPath(at)) {
      const target = targets.get(at);
      if (target !== undefined) return absolutePath(target, pathSuffix(at, path));
    }
    return null;
  };
}

/** Whether one move deletes znodes that the other relies on as its copies. */
export function deletesCopiesOf(one: Pairs, other: Pairs): boolean {
  if (one.from.cluster !== other.to.cluster) return false;
  return one.roots.some(({ from }) => other.roots.some(({ to }) => isWithin(from, to) || isWithin(to, from)));
}
