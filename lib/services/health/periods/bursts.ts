import { byUrgency } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';

/** A burst is the problems of one kind that began within the same `spanMs`. It must not displace all other history. Pure. */
export const burst = { spanMs: 5 * minuteMs, listedMax: 10 };

/** Keeps the worst problems of each burst. The last of them counts the rest in `more`. Returns them newest first. */
export function withBurstsCut<Item extends { readonly problem: Problem; readonly began: number }>(
  items: readonly Item[],
): (Item & { readonly more?: number })[] {
  const bursts = Map.groupBy(
    items,
    ({ problem, began }) => `${problem.kind} ${Math.floor(began / burst.spanMs)}`,
  );
  const newestFirst = (left: Item, right: Item): number => right.began - left.began;
  const kept = [...bursts.values()].flatMap((all) => {
    const more = all.length - burst.listedMax;
    // The few phases of one member's failure are no burst, and each has its own sentence.
    const hasSubjects = all.some(({ problem }) => problem.target !== undefined);
    if (more <= 0 || !hasSubjects) return all;
    const worst = all.sort((left, right) => byUrgency(left.problem, right.problem)).slice(0, burst.listedMax);
    return worst.sort(newestFirst).with(-1, { ...worst.at(-1)!, more });
  });
  return kept.sort(newestFirst);
}
