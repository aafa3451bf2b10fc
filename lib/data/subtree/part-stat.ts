import type { Stat } from '@/lib/protocol/data';

/** The Stat of a znode for somebody who sees only these of its children: as if there had never been others. */
export function partStat(stat: Stat, children: number): Stat {
  return { ...stat, numChildren: children, cversion: 0, pzxid: stat.czxid };
}
