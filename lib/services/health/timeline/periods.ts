import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';

/** Derives the start and end of each problem from successive diagnoses. Pure. */

export interface Period {
  /** The problem with its worst values. */
  readonly problem: Problem;
  readonly began: number;
  /** When it was last found. */
  readonly seen: number;
  /** When it was last found, set once a diagnosis no longer finds it. Null while it lasts. */
  readonly ended: number | null;
}

/** A problem that comes back within this time continues its period. */
export const periodGapMaxMs = 60_000;
/** A `since` older than this is the time of a baseline, not the start of the problem. */
const comparedMs = 900_000;

const keyOf = (problem: Problem): string => JSON.stringify([problem.kind, subjectOf(problem)]);

function worse(kept: Problem, found: Problem): Problem {
  return found.value > kept.value || (found.tone === 'danger' && kept.tone === 'warn') ? found : kept;
}

/** Returns the periods to track after a diagnosis: ongoing ones, and those that ended recently and may continue. */
export function trackPeriods(tracked: readonly Period[], found: readonly Problem[], now: number): Period[] {
  const mayContinue = ({ seen }: Period) => now - seen <= periodGapMaxMs;
  const known = new Map(tracked.filter(mayContinue).map((period) => [keyOf(period.problem), period]));
  const ongoing = found.map((problem): Period => {
    const before = known.get(keyOf(problem));
    if (before !== undefined)
      return { ...before, problem: worse(before.problem, problem), seen: now, ended: null };
    const began = now - problem.since > comparedMs ? now : Math.min(now, problem.since);
    return { problem, began, seen: now, ended: null };
  });
  const continued = new Set(found.map((problem) => known.get(keyOf(problem))));
  const absent = tracked.filter(
    (period) => !continued.has(period) && (period.ended === null || mayContinue(period)),
  );
  return [...ongoing, ...absent.map((period) => ({ ...period, ended: period.seen }))];
}
