import { isOutageKind, problemKinds } from '@/lib/api/problem-kinds';
import { problemKey } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { isInFuture } from '@/lib/base/clock-history';
import { hasOwnSubject, isGraver, isSamePhase, isSameTopic, worse } from './phases';

/** Derives the start and end of each phase of a problem from successive diagnoses. Pure. */

export interface Period {
  /** The problem with the worst values of this phase. Its `since` is before `began` if another phase came first. */
  readonly problem: Problem;
  readonly began: number;
  /** When it was last found. */
  readonly seen: number;
  /** When it was last found, set once a diagnosis no longer finds it. Null while it lasts. */
  readonly ended: number | null;
  /** It was ongoing when the console stopped observing, so it may have lasted beyond `ended`. */
  readonly isEndUnknown?: boolean;
  /** Another phase that is still too brief for a period. Neither this nor the fields below are stored. */
  readonly next?: NextPhase;
  /** Set if a diagnosis may still correct `began` to an earlier time, which must be after this one. */
  readonly notBefore?: number;
  /** The start before that correction, under which the period was stored. */
  readonly formerBegan?: number;
}

interface NextPhase extends Pick<Period, 'problem' | 'began'> {
  readonly foundAt: number;
  /** The end of the period before it. */
  readonly previous: Pick<Period, 'seen' | 'ended' | 'isEndUnknown'>;
}

/** A problem that comes back within this time continues its period. */
export const periodGapMaxMs = 60_000;
/** A problem that was ongoing when the console stopped continues its period, unless the console was away for longer. */
const downtimeMaxMs = 900_000;
/** The console needs up to this long after its start to find a problem again. */
const findAgainMs = 90_000;

/** A briefer phase stays a part of the period before it, unless it is graver. */
const phaseMinMs = 30_000;

/** The fields that identify a problem and its start. */
export type Onset = Pick<Problem, 'kind' | 'member' | 'check' | 'target' | 'since' | 'origin' | 'isDown'>;

/** Each diagnosis looks up all its problems in the same list, which is never changed. */
const indexes = new WeakMap<readonly Period[], Map<string, Period[]>>();

/** Returns the newest period of a problem, if that may continue. */
function periodOf(
  problem: Onset,
  tracked: readonly Period[],
  now: number,
  startedAt: number,
): Period | undefined {
  const index = indexes.get(tracked) ?? Map.groupBy(tracked, (one) => problemKey(one.problem));
  indexes.set(tracked, index);
  return index.get(problemKey(problem))?.find((one) => mayContinue(one, now, startedAt));
}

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
  const isSubject = hasOwnSubject(problem);
  if (!isSubject && meaning !== 'reading' && Math.abs(since - startedAt) > findAgainMs) return since;
  const period = periodOf(problem, tracked, now, startedAt);
  if (period === undefined || meaning === 'baseline') return since;
  if (isSubject && period.problem.isDown !== problem.isDown) return period.next?.began ?? now;
  if (isSubject) return isCorrection(period, since) ? since : period.began;
  // One problem represents all znodes of its kind, and the viewer may see a different one than the console.
  const isSame =
    origin?.place?.path === undefined || origin.place.path === period.problem.origin?.place?.path;
  const began = Math.min(period.began, period.problem.since);
  const isEarlier = meaning === 'reading' || began < startedAt;
  return isSame && isEarlier ? Math.min(since, began) : since;
}

const isBaseline = ({ kind }: Problem): boolean => problemKinds[kind].since === 'baseline';

const isCorrection = ({ began, notBefore = Infinity }: Period, since: number): boolean =>
  since < began && since > notBefore;

/** Returns the start that the timeline has for a problem. Alerts go by its `since`, so that a brief return sends none. */
export function beganOf(
  problem: Problem,
  tracked: readonly Period[],
  now: number,
  startedAt: number,
): number {
  const period = periodOf(problem, tracked, now, startedAt);
  if (period === undefined || !isSamePhase(period.problem, problem)) return problem.since;
  if (isBaseline(problem)) return period.began;
  return isCorrection(period, problem.since) ? problem.since : Math.min(period.began, period.problem.since);
}

/** `last` is the problem's previous period, which ended too long ago to be tracked. */
function started(problem: Problem, now: number, last: Period | null, notBefore: number): Period[] {
  const began = isBaseline(problem) ? now : Math.min(now, problem.since);
  if (last === null || isInFuture(last.seen, now) || began > last.seen)
    return [{ problem, began, seen: now, ended: null, notBefore: Math.max(last?.seen ?? 0, notBefore) }];
  // Another problem had hidden it, so its `since` is in the time of that period.
  if (isSamePhase(last.problem, problem)) return continued(last, problem, now);
  return [{ problem, began: phaseStart(last, problem, now), seen: now, ended: null }];
}

/** One silence of a member can be described in two ways in turn. The second description does not hold from its start. */
function endOfOtherOutage(problem: Problem, tracked: readonly Period[], now: number): number {
  if (!isOutageKind(problem.kind)) return 0;
  const isOther = ({ kind, member }: Problem): boolean =>
    member !== null && member === problem.member && kind !== problem.kind && isOutageKind(kind);
  const ends = tracked.filter((period) => isOther(period.problem)).map(({ seen }) => Math.min(seen, now));
  return Math.max(0, ...ends);
}

/** The `since` of a later phase is usually still that of the first. */
function phaseStart(before: Period, found: Problem, now: number): number {
  const isOwn =
    found.since > before.seen || (!isSameTopic(before.problem, found) && found.since > before.began);
  return Math.max(before.began + 1, isOwn ? Math.min(now, found.since) : now);
}

/** Returns the period after another reading of its phase. */
function withReading(period: Period, found: Problem): Period {
  const problem = worse(period.problem, found);
  if (isBaseline(found)) return { ...period, problem };
  if (!isCorrection(period, found.since))
    return { ...period, problem: { ...problem, since: period.problem.since } };
  const { since } = found;
  return { ...period, problem: { ...problem, since }, began: since, formerBegan: period.began };
}

function nextPhase(before: Period, found: Problem, now: number): NextPhase {
  const { next, ended, seen } = before;
  if (next !== undefined && ended === null && isSamePhase(next.problem, found))
    return { ...next, problem: worse(next.problem, found) };
  // One phase lasts until the next is found, unless the problem was absent or not observed in between.
  const isUnobserved = ended === null && now - seen > periodGapMaxMs;
  const end = ended === null && found.since <= seen && !isUnobserved ? now : seen;
  const isEndUnknown = isUnobserved || before.isEndUnknown === true;
  return {
    problem: found,
    began: phaseStart(before, found, now),
    foundAt: now,
    previous: { seen: end, ended: end, ...(isEndUnknown && { isEndUnknown }) },
  };
}

/** Returns the ongoing period, followed by `before` if a new phase has ended it. */
function continued(before: Period, found: Problem, now: number): Period[] {
  const { next: _next, isEndUnknown: _isEndUnknown, ...kept } = before;
  const ongoing = { ...kept, seen: now, ended: null };
  if (isSamePhase(before.problem, found)) return [withReading(ongoing, found)];
  const next = nextPhase(before, found, now);
  const isAfterPause = next.previous.ended !== next.foundAt;
  if (!isAfterPause && !isGraver(found, before.problem) && now - next.foundAt < phaseMinMs)
    return [{ ...ongoing, next }];
  return [
    { problem: next.problem, began: next.began, seen: now, ended: null },
    { ...kept, ...next.previous },
  ];
}

const startKeyOf = ({ problem, began }: Period): string => `${problemKey(problem)} ${began}`;

/** Returns the periods that must be stored at once, because they have another start or end. */
export function withNewBounds(before: readonly Period[], after: readonly Period[]): Period[] {
  const boundsOf = (period: Period): string => `${startKeyOf(period)} ${period.ended}`;
  const known = new Set(before.map(boundsOf));
  return after.filter((period) => !known.has(boundsOf(period)));
}

/** Returns the periods to track after a diagnosis: ongoing ones, and those that ended recently and may continue. */
export function trackPeriods(
  earlier: readonly Period[],
  found: readonly Problem[],
  now: number,
  startedAt = -Infinity,
  lastOf: (problem: Problem) => Period | null = () => null,
): Period[] {
  // A period that was last seen while the clock was ahead must not end in the future.
  const tracked = earlier.map((one) =>
    isInFuture(one.seen, now) && one.began <= now ? { ...one, seen: now } : one,
  );
  const isRecent = (period: Period) => mayContinue(period, now, startedAt);
  // The newest phase of a problem comes first.
  const known = new Map(
    tracked
      .filter(isRecent)
      .reverse()
      .map((period) => [problemKey(period.problem), period]),
  );
  const current = found.flatMap((problem) => {
    const before = known.get(problemKey(problem));
    if (before !== undefined) return continued(before, problem, now);
    const notBefore = endOfOtherOutage(problem, tracked, now);
    return started(
      { ...problem, since: Math.max(problem.since, notBefore) },
      now,
      lastOf(problem),
      notBefore,
    );
  });
  const followed = new Set(found.map((problem) => known.get(problemKey(problem))));
  const starts = new Set(current.map(startKeyOf));
  const isReopened = (period: Period): boolean => starts.has(startKeyOf(period));
  const absent = tracked.filter(
    (period) => !followed.has(period) && (period.ended === null || isRecent(period)) && !isReopened(period),
  );
  const closed = absent.map((period) => ({
    ...period,
    ended: period.seen,
    ...(period.ended === null && period.seen < startedAt && { isEndUnknown: true }),
  }));
  return [...current, ...closed];
}
