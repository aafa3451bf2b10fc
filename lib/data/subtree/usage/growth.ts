import { dayMs, hourMs } from '@/lib/base/duration';
import { hasAllChildren, subtreeAt, type Size, type Subtree, type TreeUsage } from './subtree';

/** Growth is the difference from an earlier summary. */

export const summaryAgeMaxMs = 35 * dayMs;

/** The age that a summary should have to serve as the start of a span, and the ages that are accepted. */
const spans = {
  day: { ideal: dayMs, min: hourMs, max: 3 * dayMs },
  week: { ideal: 7 * dayMs, min: 3 * dayMs, max: summaryAgeMaxMs },
} as const;
export type GrowthSpan = keyof typeof spans;

/** Returns the summaries that can start a span which ends at `end`, the best first. */
export function baselines<One extends { readonly at: number }>(
  all: readonly One[],
  span: GrowthSpan,
  end: number,
): One[] {
  const { ideal, min, max } = spans[span];
  const distance = ({ at }: One): number => Math.abs(end - at - ideal);
  return all
    .filter(({ at }) => end - at >= min && end - at < max)
    .sort((left, right) => distance(left) - distance(right));
}

/** Returns the times of one path's summaries that are worth keeping: the newest, and the first of each period. */
export function keptTimes(times: readonly number[], now: number): Set<number> {
  const firsts = new Map<string, number>();
  for (const at of [...times].sort((left, right) => right - left)) {
    const age = now - at;
    const periodMs = age < 32 * hourMs ? 4 * hourMs : age < 10 * dayMs ? dayMs : 7 * dayMs;
    if (age < summaryAgeMaxMs) firsts.set(`${periodMs} ${Math.floor(at / periodMs)}`, at);
  }
  return new Set([Math.max(...times), ...firsts.values()]);
}

const nothing = { znodes: 0, bytes: 0, ephemerals: 0, unreadable: 0 };

/** Returns null if a changed ACL could explain the difference. */
function difference(now: Subtree, before: typeof nothing): Size | null {
  if (now.unreadable !== before.unreadable) return null;
  return {
    znodes: now.znodes - before.znodes,
    bytes: now.bytes - before.bytes,
    ephemerals: now.ephemerals - before.ephemerals,
  };
}

export interface Growth {
  total(now: Subtree): Size | null;
  /** Returns null if the summary omits the child, which does not mean that it is new. */
  child(now: Subtree): Size | null;
}

/** Returns null if the summary does not know the path. */
export function growthSince(summary: TreeUsage, path: string): Growth | null {
  const before = subtreeAt(summary, path);
  if (before === 'unknown') return null;
  if (before === 'absent')
    return { total: (now) => difference(now, nothing), child: (now) => difference(now, nothing) };
  const children = new Map(before.children.map((child) => [child.name, child]));
  const missing = hasAllChildren(before) ? nothing : null;
  return {
    total: (now) => difference(now, before),
    child(now) {
      const child = children.get(now.name) ?? missing;
      return child && difference(now, child);
    },
  };
}
