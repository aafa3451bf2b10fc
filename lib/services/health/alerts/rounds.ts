import { createHash } from 'node:crypto';
import { isOutageKind, problemKinds, subjectOf, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, Unchecked } from '@/lib/api/problems';
import { groupBy } from '@/lib/base/group-by';
import type { LocalizedText } from '@/lib/base/localized-text';
import { uncheckedMs } from '@/lib/base/unchecked';

/**
 * The alert state of one receiver. Each problem is sent once when it fires, once more if it becomes critical, and once
 * when it is resolved. A check that could not run is sent again when it fails. The outages of a cluster form one
 * incident, and every other alert is an incident by itself. Only a reading resolves an alert. Without one, it stays
 * open as unchecked, and ends after a day with that reason. Pure.
 */

/** The `cluster` of the console's own problems. */
export const noCluster = '';

export type Condition = Pick<Problem, 'tone' | 'member' | 'check' | 'target' | 'since' | 'unchecked'> & {
  readonly cluster: string;
  readonly kind: string;
  readonly text: string;
  /** What people get in place of `text` and `member`. */
  readonly shortText?: string | undefined;
  readonly shortName?: string | undefined;
  /** The page with the evidence. */
  readonly link?: string;
  /** What a watch's message is about, for webhooks. */
  readonly differences?: object;
  /** A check that found no failure, but could not read everything. */
  readonly cannotRun?: boolean | undefined;
  /** The znodes or subtrees that must be read to resolve it. They are stored, but never sent. */
  readonly from?: readonly string[] | undefined;
  /** A less severe finding behind an unchecked one. It can still open the alert. */
  readonly checked?: Condition | undefined;
};

/** How long a problem lasted. It does not include the wait before its alert is resolved. */
export interface Lifetime {
  /** Null if the console has restarted, and the problem's `since` is not its start. */
  readonly from: number | null;
  readonly to: number;
  /** The console did not observe the end, which was at `to` or earlier. */
  readonly isEndUnknown: boolean;
}

export interface Notice {
  readonly status: 'firing' | 'resolved';
  readonly condition: Condition;
  /** The id of its incident. */
  readonly incident: string;
  /** What it means for the incident. */
  readonly event: 'opened' | 'changed' | 'escalated' | 'ended';
  /** Set if the alert ends because it could not be checked for a day. */
  readonly expired?: Unchecked | undefined;
  /** Set if it is resolved. */
  readonly lifetime?: Lifetime | undefined;
  /** For people: the time of all alerts of the incident that ends. */
  readonly incidentLifetime?: Lifetime;
  /** The notices that this message to people stands for. */
  readonly covers?: readonly Notice[];
  readonly headline?: Sent['headline'];
}

/**
 * Why a condition is not reported: it `ended`, an `outage` has replaced or hides it, its cluster was `removed`, or the
 * console has `noEvidence` either way, for that reason.
 */
export type Absence = 'ended' | 'outage' | 'removed' | { readonly noEvidence: LocalizedText };

/** What the receiver knows of an alert. */
interface Sent {
  /** The highest severity that it accepted. */
  readonly tone: Condition['tone'];
  readonly incident: string;
  /** It knows of no current failure of this check or these znodes, so the next one is sent. */
  readonly cannotRun?: boolean | undefined;
  /** The last message to people about the incident, which its end repeats. */
  readonly headline?: string | undefined;
}

/** Earlier releases stored no `sent`. */
export type SentAlert = Condition & { readonly sent?: Sent | undefined };

interface AlertState {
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
}

type DueAlert = AlertState & { readonly due: Condition };

/** A problem that ends within this time sends no alert. */
const firesAfterMs = 30_000;
/** A problem is resolved after it has been absent for this time. */
const endsAfterMs = 60_000;

export const keyOf = (
  condition: Pick<Condition, 'cluster' | 'kind' | 'member' | 'check' | 'target'>,
): string => JSON.stringify([condition.cluster, condition.kind, subjectOf(condition)]);

const groupOf = (condition: Condition): string =>
  isOutageKind(condition.kind) ? JSON.stringify([condition.cluster]) : keyOf(condition);

/** It is not random, so that a retry has the same id, and the recipients of an e-mail share a message. */
const incidentId = (name: string, at: number): string =>
  createHash('sha256').update(`${name} ${at}`).digest('hex').slice(0, 16);

const isCritical = (one: Pick<Condition, 'tone'> | null): boolean => one?.tone === 'danger';

function dueOf(before: Condition | null, condition: Condition, mayFire: boolean): Condition | null {
  if (before?.tone === condition.tone) return condition;
  return mayFire && !isCritical(before) ? condition : before;
}

const sentOf = ({ tone, cannotRun }: Condition, incident: string, headline?: string): Sent => ({
  tone,
  incident,
  ...(headline !== undefined && { headline }),
  ...(cannotRun && { cannotRun }),
});

const isUnsent = (due: Condition, sent: Sent | null): boolean =>
  sent === null || (isCritical(due) && !isCritical(sent)) || (sent.cannotRun === true && !due.cannotRun);

/** These take turns in one outage, and the first needs some time to be confirmed. So the wait counts from its start. */
export const totalOutages: readonly string[] = ['writesStalled', 'noLeader', 'noneAnswers'];

/** An alert can stay unchecked for a day, and must not swallow a problem of other znodes in that time. */
function hidesNewProblem(
  { unchecked, condition: { from: known } }: AlertState,
  { from }: Condition,
): boolean {
  return unchecked !== null && known !== undefined && from?.every((path) => known.includes(path)) !== true;
}

const startOf = ({ kind, since }: Condition): number | null =>
  problemKinds[kind as ProblemKind]?.since === 'baseline' ? null : since;

/** Returns the state after a round that reported the condition. */
function observed(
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
  const state = { ...times, condition, sent, isResolved: false, unchecked: null };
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

const hasExpired = (unchecked: Unchecked | null | undefined, now: number): boolean =>
  now - (unchecked?.since ?? now) >= uncheckedMs;

/** Returns the state after a round that reported the condition as unchecked. It neither opens nor escalates an alert. */
function observedUnchecked(
  one: AlertState | undefined,
  condition: Condition,
  now: number,
): AlertState | null {
  if (one === undefined || one.due === null) return null;
  // Alertmanager takes the severity from the last reading.
  const last = { ...condition, tone: one.condition.tone, checked: undefined };
  const unchecked = condition.unchecked ?? null;
  return { ...one, condition: last, lastAt: now, wasSeen: false, isResolved: false, unchecked };
}

/** Returns the state after a round that did not report the condition, or null if nothing remains of it. */
function missed(one: AlertState, absence: Absence, now: number): AlertState | null {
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
    return { ...one, condition, isResolved: one.isResolved || !isRecent, unchecked: null };
  }
  if (one.isResolved) return one;
  const unchecked = { since: one.unchecked?.since ?? now, why: absence.noEvidence };
  return { ...one, lastAt: now, wasSeen: false, isResolved: hasExpired(unchecked, now), unchecked };
}

/** Whether a sent alert has changed in a way that must survive a restart. */
function needsStoring(before: AlertState | undefined, after: AlertState): boolean {
  if (after.sent !== (before?.sent ?? null)) return true;
  if (before === undefined || after.sent === null) return false;
  return (
    before.unchecked?.since !== after.unchecked?.since ||
    before.condition.from?.join('\n') !== after.condition.from?.join('\n')
  );
}

const uncheckedNotAfter = (unchecked: Unchecked | null, now: number): Unchecked | null =>
  unchecked && { ...unchecked, since: Math.min(unchecked.since, now) };

/** After the clock was set back, times in the future would keep an alert from firing or resolving. */
function notAfter(one: AlertState, now: number): AlertState {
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

/** Firing notices come first, so that the incident never seems to be over in between. */
function noticesOf(alerts: readonly DueAlert[]): Notice[] {
  const first = alerts[0]!;
  const known = alerts.flatMap(({ sent }) => sent ?? []);
  const incident = known[0]?.incident ?? incidentId(keyOf(first.condition), first.firstAt);
  const firing = alerts
    .filter(({ due, sent }) => isUnsent(due, sent))
    .sort((one, other) => Number(isCritical(other.due)) - Number(isCritical(one.due)))
    .map(({ due, sent }, index): Notice => {
      const escalates =
        isCritical(due) && (sent === null ? index === 0 && !known.some(isCritical) : !isCritical(sent));
      const event = index === 0 && known.length === 0 ? 'opened' : escalates ? 'escalated' : 'changed';
      return { status: 'firing', condition: due, incident, event };
    });
  const resolved = alerts
    .filter(({ isResolved }) => isResolved)
    .map(({ due, unchecked, began, lastAt, wasSeen }, index): Notice => {
      const event = index === alerts.length - 1 ? 'ended' : 'changed';
      return {
        status: 'resolved',
        condition: due,
        incident,
        event,
        lifetime: {
          from: began,
          to: unchecked ? unchecked.since + uncheckedMs : lastAt,
          isEndUnknown: !wasSeen,
        },
        ...(unchecked && { expired: unchecked }),
      };
    });
  return [...firing, ...resolved];
}

export class AlertRounds {
  private readonly known = new Map<string, AlertState>();
  private updatedAt: number;
  private hasUpdated = false;

  /** `stored` are the alerts that the receiver accepted before the console restarted. */
  constructor(stored: readonly SentAlert[], now: number) {
    this.updatedAt = now;
    for (const { sent: kept, unchecked = null, ...condition } of stored) {
      const sent = kept ?? sentOf(condition, incidentId(groupOf(condition), now));
      const due = { ...condition, tone: sent.tone, cannotRun: sent.cannotRun };
      this.known.set(keyOf(condition), {
        condition,
        firstAt: now,
        lastAt: now,
        began: startOf(condition),
        wasSeen: false,
        due,
        sent,
        isResolved: false,
        unchecked: uncheckedNotAfter(unchecked, now),
        failsSince: null,
        cannotRunSince: null,
      });
    }
  }

  /**
   * Updates the state from the current conditions. A condition that is held back becomes due when the hold ends. Returns
   * whether the sent alerts must be stored again.
   */
  update(
    conditions: readonly Condition[],
    now: number,
    isHeldBack: (condition: Condition) => boolean,
    absenceOf: (condition: Condition) => Absence = () => 'ended',
  ): boolean {
    let hasChanged = false;
    const change = (key: string, after: AlertState | null): void => {
      if (after === null) return void this.known.delete(key);
      hasChanged ||= needsStoring(this.known.get(key), after);
      this.known.set(key, after);
    };
    if (now < this.updatedAt) for (const [key, one] of this.known) change(key, notAfter(one, now));
    this.updatedAt = now;
    this.hasUpdated = true;
    const absent = new Map(this.known);
    for (const reported of conditions) {
      const key = keyOf(reported);
      const before = this.known.get(key);
      const isOver = hasExpired(reported.unchecked, now);
      const condition =
        isCritical(before?.due ?? null) && !isOver ? reported : (reported.checked ?? reported);
      if (isOver && condition === reported) continue;
      absent.delete(key);
      if (condition.unchecked === undefined)
        change(key, observed(before, condition, now, isHeldBack(condition)));
      else change(key, observedUnchecked(before, condition, now));
    }
    for (const [key, one] of absent) change(key, missed(one, absenceOf(one.condition), now));
    return hasChanged;
  }

  /** The notices of an incident must be sent in this order. */
  waiting(): Notice[] {
    const due = [...this.known.values()].filter((one): one is DueAlert => one.due !== null);
    return [...groupBy(due, ({ condition }) => groupOf(condition)).values()].flatMap(noticesOf);
  }

  markSent(notices: readonly Notice[]): void {
    for (const { status, condition, incident, headline } of notices.flatMap((one) => one.covers ?? one)) {
      const key = keyOf(condition);
      const one = this.known.get(key);
      if (one === undefined) continue;
      if (status === 'firing') this.known.set(key, { ...one, sent: sentOf(condition, incident, headline) });
      else if (one.isResolved) this.known.delete(key);
      // It came back while its resolution was being sent, so it starts over.
      else {
        const times = { firstAt: one.lastAt, began: startOf(one.condition) ?? one.lastAt };
        this.known.set(key, { ...one, ...times, due: null, sent: null, unchecked: null });
      }
    }
  }

  /** Returns the alerts that were sent and not yet reported as resolved, each with its last reading. */
  sentAlerts(): SentAlert[] {
    return [...this.known.values()].flatMap(({ condition, sent, unchecked }) =>
      sent ? { ...condition, sent, unchecked: unchecked ?? undefined } : [],
    );
  }

  /** Returns the open alerts that cannot be checked. Before the first round, that is all of them, for the reason `notYet`. */
  uncheckedAlerts(notYet: LocalizedText): Condition[] {
    const first = this.hasUpdated ? null : { since: this.updatedAt, why: notYet };
    return [...this.known.values()].flatMap(({ condition, isResolved, unchecked: own }) => {
      const unchecked = own ?? first;
      return unchecked === null || isResolved ? [] : { ...condition, unchecked };
    });
  }
}
