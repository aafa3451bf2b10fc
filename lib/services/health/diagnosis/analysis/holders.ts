import { isDescendant, parentPath } from '@/lib/protocol/path';

/** Finds the client or the subtree that accounts for most of a total. Pure. */

export interface Share<Of> {
  readonly of: Of;
  readonly count: number;
}

/** The minimum share that is reported. */
const mostShare = 0.5;

/** Returns the entry with at least half of the total, or null. */
export function mainHolder(counts: ReadonlyMap<string, number>): Share<string> | null {
  let total = 0;
  let top: Share<string> | null = null;
  for (const [of, count] of counts) {
    total += count;
    if (count > (top?.count ?? 0)) top = { of, count };
  }
  return top !== null && top.count >= total * mostShare ? top : null;
}

/** Returns the deepest subtree with at least half of the total weight, or null if that is the root. */
export function mainSubtree(weights: ReadonlyMap<string, number>): Share<string> | null {
  const sums = new Map<string, number>();
  let total = 0;
  for (const [path, weight] of weights) {
    total += weight;
    for (let at = path; at !== '/'; at = parentPath(at)) sums.set(at, (sums.get(at) ?? 0) + weight);
  }
  let found: Share<string> | null = null;
  for (const [of, count] of sums) {
    if (count < total * mostShare || total === 0) continue;
    // The deeper path is more specific.
    const isLower = found === null || isDescendant(of, found.of);
    if (isLower) found = { of, count };
  }
  return found;
}
