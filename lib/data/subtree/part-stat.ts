import type { Stat } from '@/lib/protocol/data';

/** Returns the Stat for a user who sees only some children of a znode, as if the others had never existed. */
export function partStat(stat: Stat, children: number): Stat {
  return { ...stat, numChildren: children, cversion: 0, pzxid: stat.czxid };
}
