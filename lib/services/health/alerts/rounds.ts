import { createHash } from 'node:crypto';
import { isOutageKind } from '@/lib/api/problem-kinds';
import type { LocalizedText } from '@/lib/base/localized-text';
import { uncheckedMs } from '@/lib/services/health/lenses/unchecked-time';
import {
  compareGravity,
  hasExpired,
  isCritical,
  isUnsent,
  missed,
  needsStoring,
  notAfter,
  observed,
  observedUnchecked,
  sentOf,
  startOf,
  uncheckedNotAfter,
  type AlertState,
} from './alert-state';
import {
  downDegree,
  keyOf,
  type Absence,
  type Condition,
  type Notice,
  type Sent,
  type SentAlert,
} from './notices';
import { SharedAlerts } from './shared-alerts';

/**
 * The alert state of one receiver. Each problem is sent once when it fires, once more if it becomes critical, and once
 * when it is resolved. A check that could not run is sent again when it fails, and a problem with a `degree` whenever it
 * stays graver or milder. The outages of a cluster form one incident, and every other alert is an incident by itself.
 * Only a reading resolves an alert. Without one, it stays open as unchecked, and ends after a day with that reason. Pure.
 */

type DueAlert = AlertState & { readonly due: Condition };

const groupOf = (condition: Condition): string =>
  isOutageKind(condition.kind) ? JSON.stringify([condition.cluster]) : keyOf(condition);

/** It is not random, so that a retry has the same id, and the recipients of an e-mail share a message. */
const incidentId = (name: string, at: number): string =>
  createHash('sha256').update(`${name} ${at}`).digest('hex').slice(0, 16);

function easingOf(due: Condition, sent: Sent | null): Notice['eased'] {
  if (sent === null || due.degree === undefined || compareGravity(due, sent) >= 0) return undefined;
  return sent.degree === downDegree && due.degree < downDegree ? 'up' : 'milder';
}

/** Firing notices come first, so that the incident never seems to be over in between. */
function noticesOf(alerts: readonly DueAlert[]): Notice[] {
  const first = alerts[0]!;
  const known = alerts.flatMap(({ sent }) => sent ?? []);
  const incident = known[0]?.incident ?? incidentId(keyOf(first.condition), first.firstAt);
  const firing = alerts
    .filter(({ due, sent }) => isUnsent(due, sent))
    .sort((one, other) => Number(isCritical(other.due)) - Number(isCritical(one.due)))
    .map(({ due, sent, firstAt }, index): Notice => {
      const escalates =
        isCritical(due) && (sent === null ? index === 0 && !known.some(isCritical) : !isCritical(sent));
      const event = index === 0 && known.length === 0 ? 'opened' : escalates ? 'escalated' : 'changed';
      const eased = easingOf(due, sent);
      return { status: 'firing', condition: due, incident, event, firstAt, ...(eased && { eased }) };
    });
  const resolved = alerts
    .filter(({ isResolved }) => isResolved)
    .map(({ due, sent, unchecked, began, lastAt, wasSeen }, index): Notice => {
      const event = index === alerts.length - 1 ? 'ended' : 'changed';
      return {
        status: 'resolved',
        condition: sent?.wasCritical ? { ...due, tone: 'danger' } : due,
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
  private readonly shared: SharedAlerts;

  /** `stored` are the alerts that the receiver accepted before the console restarted. */
  constructor(stored: readonly SentAlert[], now: number) {
    this.updatedAt = now;
    this.shared = new SharedAlerts(stored.map((one) => [keyOf(one), one]));
    for (const { sent: kept, unchecked = null, ...condition } of stored) {
      const sent = kept ?? sentOf(condition, incidentId(groupOf(condition), now));
      const due = { ...condition, tone: sent.tone, degree: sent.degree, cannotRun: sent.cannotRun };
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
        shift: null,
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
      const { checked = reported } = reported;
      const due = before?.due ?? null;
      const isGraver = due !== null && (isCritical(due) || compareGravity(due, checked) > 0);
      const condition = isGraver && !isOver ? reported : checked;
      if (isOver && condition === reported) continue;
      absent.delete(key);
      this.shared.forget(key);
      if (condition.unchecked === undefined)
        change(key, observed(before, condition, now, isHeldBack(condition)));
      else change(key, observedUnchecked(before, condition, now));
    }
    for (const [key, one] of absent)
      if (!this.shared.has(key)) change(key, missed(one, absenceOf(one.condition), now));
    for (const [key, one] of absent) {
      if (!this.shared.has(key)) continue;
      const absence = absenceOf(one.condition);
      change(
        key,
        this.shared.follow(key, one, absence, this.known.values(), now) ?? missed(one, absence, now),
      );
    }
    return hasChanged;
  }

  /** Changes all texts of some known alerts. That sends nothing. */
  reword(isConcerned: (condition: Condition) => boolean, change: (text: string) => string): void {
    const reworded = (one: Condition): Condition => ({
      ...one,
      text: change(one.text),
      shortText: one.shortText && change(one.shortText),
    });
    for (const [key, one] of this.known) {
      const { condition, due, sent } = one;
      if (!isConcerned(condition)) continue;
      this.known.set(key, {
        ...one,
        condition: reworded(condition),
        due: due && reworded(due),
        sent: sent && { ...sent, headline: sent.headline && change(sent.headline) },
      });
    }
  }

  /** The notices of an incident must be sent in this order. */
  waiting(): Notice[] {
    const due = [...this.known.values()].filter((one): one is DueAlert => one.due !== null);
    return [...Map.groupBy(due, ({ condition }) => groupOf(condition)).values()].flatMap(noticesOf);
  }

  markSent(notices: readonly Notice[]): void {
    for (const { status, condition, incident, headline } of notices.flatMap((one) => one.covers ?? one)) {
      const key = keyOf(condition);
      const one = this.known.get(key);
      if (one === undefined) continue;
      if (status === 'firing')
        this.known.set(key, { ...one, sent: sentOf(condition, incident, one.sent, headline) });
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
      sent ? { ...condition, paths: undefined, sent, unchecked: unchecked ?? undefined } : [],
    );
  }

  /** Returns the open alerts that cannot be checked. Before the first round, that is all of them, for the reason `notYet`. */
  uncheckedAlerts(notYet: LocalizedText): Condition[] {
    const first = this.hasUpdated ? null : { since: this.updatedAt, why: notYet };
    return [...this.known].flatMap(([key, { condition, isResolved, unchecked: own }]) => {
      const unchecked = own ?? first;
      return unchecked === null || isResolved || this.shared.hasHeirs(key) ? [] : { ...condition, unchecked };
    });
  }
}
