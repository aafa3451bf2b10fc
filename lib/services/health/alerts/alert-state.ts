import { isOutageKind, problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Unchecked } from '@/lib/api/problems';
import { uncheckedMs } from '@/lib/services/health/lenses/unchecked-time';
import { downDegree, type Absence, type Condition, type Sent } from './notices';

/** The state of one alert at one receiver, and how a round changes it. Pure. */

export interface AlertState {
  readonly condition: Condition;
  readonly firstAt: number;
  readonly lastAt: number;
  /** The earliest start that a reading gave. The condition's `since` can move, or be the time of a baseline. */
  readonly began: number | null;
  /** Whether a reading showed the problem, or an outage in its place, at `lastAt`. */
  readonly wasSeen: boolean;
  /**
   * The last reading at the highest severity, once it has lasted long enough to fire. From then on it is sent, even if it
   * ends or becomes a warning before the receiver accepts it.
   */
  readonly due: Condition | null;
  readonly sent: Sent | null;
  readonly isResolved: boolean;
  /** Null if a reading shows the problem, or its end. */
  readonly unchecked: Unchecked | null;
  /** When the check began to fail. Short periods in which it cannot run do not interrupt a failure. */
  readonly failsSince: number | null;
  readonly cannotRunSince: number | null;
  /** Since when all readings have been graver than `due`, or all milder. Only for a condition with a `degree`. */
  readonly shift: { readonly sign: number; readonly since: number } | null;
}

/** A problem that ends within this time sends no alert. */
export const firesAfterMs = 30_000;
/** A problem is resolved after it has been absent for this time. */
export const endsAfterMs = 60_000;

export const isCritical = (one: Pick<Condition, 'tone'> | null): boolean => one?.tone === 'danger';

function dueOf(before: Condition | null, condition: Condition, mayFire: boolean): Condition | null {
  if (before?.tone === condition.tone) return condition;
  return mayFire && !isCritical(before) ? condition : before;
}

type Gravity = Pick<Condition, 'tone' | 'degree'>;

/** Positive if `one` is graver. Earlier releases stored no degree. */
export const compareGravity = (one: Gravity, other: Gravity): number =>
  Math.sign(
    Number(isCritical(one)) - Number(isCritical(other)) ||
      (one.degree ?? other.degree ?? 0) - (other.degree ?? one.degree ?? 0),
  );

export function sentOf(
  { tone, degree, cannotRun }: Condition,
  incident: string,
  before?: Sent | null,
  headline?: string,
): Sent {
  const wasCritical = degree !== undefined && (before?.wasCritical === true || isCritical(before ?? null));
  return {
    tone,
    incident,
    ...(degree !== undefined && { degree }),
    ...(wasCritical && { wasCritical }),
    ...(headline !== undefined && { headline }),
    ...(cannotRun && { cannotRun }),
  };
}

export function isUnsent(due: Condition, sent: Sent | null): boolean {
  if (sent === null || (sent.cannotRun === true && !due.cannotRun)) return true;
  return due.degree === undefined ? isCritical(due) && !isCritical(sent) : compareGravity(due, sent) !== 0;
}

/**
 * A subject with a standing finding is also deployed, so a graver reading must last as long as a new problem. A milder
 * one is reported too, or the subject's next outage would be silent.
 */
function shifted(
  { shift, sent, wasSeen }: AlertState,
  before: Condition,
  condition: Condition,
  now: number,
  isHeld: boolean,
): Pick<AlertState, 'due' | 'shift'> & Partial<Pick<AlertState, 'began'>> {
  const sign = compareGravity(condition, before);
  const isStillDown = before.degree === downDegree && condition.degree === downDegree;
  // An outage has not improved because fewer depend on it.
  if (sign === 0 || (sign < 0 && isStillDown))
    return { due: { ...condition, tone: before.tone }, shift: null };
  const since = shift?.sign === sign && wasSeen ? Math.min(shift.since, now) : now;
  const isDue =
    sign > 0 ? now - since >= firesAfterMs && !isHeld : now - since >= endsAfterMs && !isUnsent(before, sent);
  if (!isDue) return { due: before, shift: { sign, since } };
  // The end of an outage must not count the time of a finding before it.
  const isTurn = (before.degree === downDegree) !== (condition.degree === downDegree);
  return { due: condition, shift: null, ...(isTurn && { began: since }) };
}

/** These take turns in one outage, and the first needs some time to be confirmed. So the wait counts from its start. */
export const totalOutages: readonly string[] = ['writesStalled', 'noLeader', 'noneAnswers'];

/** An alert can stay unchecked for a day, and must not swallow a problem of other znodes in that time. */
function hidesNewProblem(
  { unchecked, condition: { from: known } }: AlertState,
  { from }: Condition,
): boolean {
  return unchecked !== null && known !== undefined && from?.every((path) => known.includes(path)) !== true;
}

export const startOf = ({ kind, since }: Condition): number | null =>
  problemKinds[kind as ProblemKind]?.since === 'baseline' ? null : since;

/** Returns the state after a round that reported the condition. */
export function observed(
  one: AlertState | undefined,
  condition: Condition,
  now: number,
  isHeld: boolean,
): AlertState {
  const { firstAt = now, due: before = null } = one ?? {};
  const sent =
    one?.sent && !isHeld && hidesNewProblem(one, condition)
      ? { ...one.sent, cannotRun: true }
      : (one?.sent ?? null);
  const cannotRunSince = condition.cannotRun ? (one?.cannotRunSince ?? now) : null;
  const isFailureOver = cannotRunSince !== null && now - cannotRunSince >= endsAfterMs;
  const failsSince = isFailureOver ? null : (one?.failsSince ?? (condition.cannotRun ? null : now));
  // A brief problem that sent no alert is not the start of one that follows after a pause.
  const earlier = before === null && one?.wasSeen === false ? undefined : one?.began;
  const began = earlier === null ? null : Math.min(earlier ?? now, startOf(condition) ?? now);
  const times = { firstAt, lastAt: now, began, wasSeen: true, failsSince, cannotRunSince };
  const state = { ...times, condition, sent, isResolved: false, unchecked: null, shift: null };
  if (one !== undefined && before !== null && condition.degree !== undefined)
    return { ...state, ...shifted({ ...one, sent }, before, condition, now, isHeld) };
  if (before !== null && condition.cannotRun) {
    const due = { ...condition, tone: before.tone };
    if (before.cannotRun) return { ...state, due };
    // Nothing proves that the check passes, so the alert stays open. But its next failure is a new one.
    if (isFailureOver && sent !== null && !isUnsent(before, sent))
      return { ...state, due, sent: { ...sent, cannotRun: true } };
    return { ...state, due: before };
  }
  if (before?.cannotRun) {
    const isDue = now - failsSince! >= firesAfterMs || (isCritical(condition) && !isCritical(before));
    return { ...state, due: isDue && !isHeld ? condition : before };
  }
  const isOngoing =
    one !== undefined && now > firstAt && isCritical(condition) && totalOutages.includes(condition.kind);
  const from = isOngoing ? Math.min(firstAt, condition.since) : firstAt;
  const mayFire = (before !== null || now - from >= firesAfterMs) && !isHeld;
  return { ...state, due: dueOf(before, condition, mayFire) };
}

export const hasExpired = (unchecked: Unchecked | null | undefined, now: number): boolean =>
  now - (unchecked?.since ?? now) >= uncheckedMs;

/** Returns the state after a round that reported the condition as unchecked. It neither opens nor escalates an alert. */
export function observedUnchecked(
  one: AlertState | undefined,
  condition: Condition,
  now: number,
): AlertState | null {
  if (one === undefined || one.due === null) return null;
  // Alertmanager takes the severity from the last reading.
  const last = { ...condition, tone: one.condition.tone, degree: one.condition.degree, checked: undefined };
  const unchecked = condition.unchecked ?? null;
  return { ...one, condition: last, lastAt: now, wasSeen: false, isResolved: false, unchecked };
}

/** Returns the state after a round that did not report the condition, or null if nothing remains of it. */
export function missed(one: AlertState, absence: Absence, now: number): AlertState | null {
  const isRecent = now - one.lastAt < endsAfterMs;
  // Kinds that take turns must still fire.
  if (one.due === null)
    return isRecent && (absence === 'ended' || absence === 'outage')
      ? { ...one, wasSeen: absence === 'outage' }
      : null;
  if (absence === 'removed')
    return { ...one, lastAt: one.isResolved ? one.lastAt : now, isResolved: true, unchecked: null };
  if (absence === 'outage') {
    const wasSeen = isOutageKind(one.condition.kind);
    const unchecked = wasSeen ? null : one.unchecked;
    return { ...one, lastAt: now, wasSeen, isResolved: false, unchecked };
  }
  if (absence === 'ended') {
    // An unchecked condition also disappears after a day, which does not show that it is over.
    if (hasExpired(one.condition.unchecked, now)) return { ...one, isResolved: !isRecent };
    const condition = { ...one.condition, unchecked: undefined };
    return { ...one, condition, shift: null, isResolved: one.isResolved || !isRecent, unchecked: null };
  }
  if (one.isResolved) return one;
  const unchecked = { since: one.unchecked?.since ?? now, why: absence.noEvidence };
  return { ...one, lastAt: now, wasSeen: false, isResolved: hasExpired(unchecked, now), unchecked };
}

/** Whether a sent alert has changed in a way that must survive a restart. */
export function needsStoring(before: AlertState | undefined, after: AlertState): boolean {
  if (after.sent !== (before?.sent ?? null)) return true;
  if (before === undefined || after.sent === null) return false;
  return (
    before.unchecked?.since !== after.unchecked?.since ||
    before.condition.from?.join('\n') !== after.condition.from?.join('\n')
  );
}

export const uncheckedNotAfter = (unchecked: Unchecked | null, now: number): Unchecked | null =>
  unchecked && { ...unchecked, since: Math.min(unchecked.since, now) };

/** After the clock was set back, times in the future would keep an alert from firing or resolving. */
export function notAfter(one: AlertState, now: number): AlertState {
  const { firstAt, lastAt, failsSince, cannotRunSince } = one;
  return {
    ...one,
    firstAt: Math.min(firstAt, now),
    lastAt: Math.min(lastAt, now),
    began: one.began && Math.min(one.began, now),
    failsSince: failsSince && Math.min(failsSince, now),
    cannotRunSince: cannotRunSince && Math.min(cannotRunSince, now),
    unchecked: uncheckedNotAfter(one.unchecked, now),
  };
}
