import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';

/** From when to when each problem held, told from what is wrong at each look. Pure. */

export interface Period {
  /** With its worst figures. */
  readonly problem: Problem;
  readonly began: number;
  /** When it was last found. */
  readonly seen: number;
  /** When it was last found, once a look did not find it; null while it lasts. */
  readonly ended: number | null;
}

/** A problem that comes back within this time is the same one, which goes on. */
export const awayMaxMs = 60_000;
/** Further back than the readings reach, `since` is the time that a figure is compared with. */
const comparedMs = 900_000;

const keyOf = (problem: Problem): string => JSON.stringify([problem.kind, subjectOf(problem)]);

function worse(kept: Problem, found: Problem): Problem {
  return found.value > kept.value || (found.tone === 'danger' && kept.tone === 'warn') ? found : kept;
}

/** What is followed after a look at `now`: what lasts, and what ended so lately that it may go on. */
export function followPeriods(followed: readonly Period[], found: readonly Problem[], now: number): Period[] {
  const mayGoOn = ({ seen }: Period) => now - seen <= awayMaxMs;
  const known = new Map(followed.filter(mayGoOn).map((period) => [keyOf(period.problem), period]));
  const held = found.map((problem): Period => {
    const before = known.get(keyOf(problem));
    if (before !== undefined)
      return { ...before, problem: worse(before.problem, problem), seen: now, ended: null };
    const began = now - problem.since > comparedMs ? now : Math.min(now, problem.since);
    return { problem, began, seen: now, ended: null };
  });
  const goesOn = new Set(found.map((problem) => known.get(keyOf(problem))));
  const away = followed.filter((period) => !goesOn.has(period) && (period.ended === null || mayGoOn(period)));
  return [...held, ...away.map((period) => ({ ...period, ended: period.seen }))];
}
