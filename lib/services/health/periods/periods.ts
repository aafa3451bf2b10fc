import { problemKinds, subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { isInFuture } from '@/lib/base/clock-history';

/** Derives the start and end of each problem from successive diagnoses. Pure. */

export interface Period {
  /** The problem with its worst values. */
  readonly problem: Problem;
  readonly began: number;
  /** When it was last found. */
  readonly seen: number;
  /** When it was last found, set once a diagnosis no longer finds it. Null while it lasts. */
  readonly ended: number | null;
  /** It was ongoing when the console stopped observing, so it may have lasted beyond `ended`. */
  readonly isEndUnknown?: boolean;
}

/** A problem that comes back within this time continues its period. */
export const periodGapMaxMs = 60_000;
/** A problem that was ongoing when the console stopped continues its period, unless the console was away for longer. */
const downtimeMaxMs = 900_000;
/** The console needs up to this long after its start to find a problem again. */
const findAgainMs = 90_000;

/** The fields that identify a problem and its start. */
export type Onset = Pick<Problem, 'kind' | 'member' | 'check' | 'since' | 'origin'>;

const keyOf = (problem: Onset): string => JSON.stringify([problem.kind, subjectOf(problem)]);

/** `startedAt` is the start of the console. */
export function mayContinue({ began, seen }: Period, now: number, startedAt: number): boolean {
  if (isInFuture(began, now)) return false;
  const wasInterrupted = seen <= startedAt && startedAt - seen <= downtimeMaxMs;
  return now - seen <= periodGapMaxMs || (wasInterrupted && now - startedAt <= findAgainMs);
}

/** Returns the start of a problem's period, if the problem's own `since` only says when the console noticed it. */
export function sinceOf(problem: Onset, tracked: readonly Period[], now: number, startedAt: number): number {
  const { kind, since, origin } = problem;
  const meaning = problemKinds[kind].since;
  if (meaning !== 'reading' && Math.abs(since - startedAt) > findAgainMs) return since;
  const period = tracked.find(
    (one) => keyOf(one.problem) === keyOf(problem) && mayContinue(one, now, startedAt),
  );
  if (period === undefined || meaning === 'baseline') return since;
  // One problem represents all znodes of its kind, and the viewer may see a different one than the console.
  const isSame =
    origin?.place?.path === undefined || origin.place.path === period.problem.origin?.place?.path;
  const isEarlier = meaning === 'reading' || period.began < startedAt;
  return isSame && isEarlier ? Math.min(since, period.began) : since;
}

function worse(kept: Problem, found: Problem): Problem {
  return found.value > kept.value || (found.tone === 'danger' && kept.tone === 'warn') ? found : kept;
}

/** Returns the periods to track after a diagnosis: ongoing ones, and those that ended recently and may continue. */
export function trackPeriods(
  earlier: readonly Period[],
  found: readonly Problem[],
  now: number,
  startedAt = -Infinity,
): Period[] {
  // A period that was last seen while the clock was ahead must not end in the future.
  const tracked = earlier.map((one) =>
    isInFuture(one.seen, now) && one.began <= now ? { ...one, seen: now } : one,
  );
  const isRecent = (period: Period) => mayContinue(period, now, startedAt);
  const known = new Map(tracked.filter(isRecent).map((period) => [keyOf(period.problem), period]));
  const ongoing = found.map((problem): Period => {
    const before = known.get(keyOf(problem));
    if (before !== undefined)
      return { began: before.began, problem: worse(before.problem, problem), seen: now, ended: null };
    const began = problemKinds[problem.kind].since === 'baseline' ? now : Math.min(now, problem.since);
    return { problem, began, seen: now, ended: null };
  });
  const continued = new Set(found.map((problem) => known.get(keyOf(problem))));
  const absent = tracked.filter(
    (period) => !continued.has(period) && (period.ended === null || isRecent(period)),
  );
  const closed = absent.map((period) => ({
    ...period,
    ended: period.seen,
    ...(period.ended === null && period.seen < startedAt && { isEndUnknown: true }),
  }));
  return [...ongoing, ...closed];
}
