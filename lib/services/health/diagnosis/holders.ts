import { parentPath } from '@/lib/protocol/path';

/** Who has most of what grew, and where most of it is. Pure. */

export interface Share<Of> {
  readonly of: Of;
  readonly count: number;
}

/** Below this share nobody is named. */
const mostShare = 0.5;

/** The one that has at least half of all. */
export function mainHolder(counts: ReadonlyMap<string, number>): Share<string> | null {
  let total = 0;
  let top: Share<string> | null = null;
  for (const [of, count] of counts) {
    total += count;
    if (count > (top?.count ?? 0)) top = { of, count };
  }
  return top !== null && top.count >= total * mostShare ? top : null;
}

/** The lowest znode below which at least half of the weight is; null where that is the root. `weights` has the znodes. */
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
    // Of two with as much, the lower one says more.
    const isLower = found === null || of.startsWith(`${found.of}/`);
    if (isLower) found = { of, count };
  }
  return found;
}
