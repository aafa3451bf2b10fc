import { isSystem } from '@/lib/api/applications/systems';
import { compareGravity, endsAfterMs, type AlertState } from './alert-state';
import type { Absence, Condition } from './notices';

/**
 * Earlier releases stored one alert for all findings of a system, and one for all znodes of a check. No problem has that
 * identity any more, but its receiver still waits for its end. So it lasts as long as its heirs: the problems of the
 * same system or check that the first readings show. Pure.
 */

const isShared = ({ kind, target, cannotRun }: Condition): boolean =>
  target === undefined && (isSystem(kind) || (kind === 'check' && cannotRun !== true));

const isPartOf = (whole: Condition, { cluster, kind, check, target }: Condition): boolean =>
  target !== undefined && cluster === whole.cluster && kind === whole.kind && check === whole.check;

export class SharedAlerts {
  /** By key: when the readings first covered the alert, or null until they do. */
  private readonly readAt = new Map<string, number | null>();

  constructor(stored: readonly (readonly [string, Condition])[]) {
    for (const [key, condition] of stored) if (isShared(condition)) this.readAt.set(key, null);
  }

  has(key: string): boolean {
    return this.readAt.has(key);
  }

  hasHeirs(key: string): boolean {
    return typeof this.readAt.get(key) === 'number';
  }

  /** A check of a single znode still has this identity. */
  forget(key: string): void {
    this.readAt.delete(key);
  }

  /** Returns the alert's next state, or null if it has no heirs to take it from. */
  follow(
    key: string,
    one: AlertState,
    absence: Absence,
    all: Iterable<AlertState>,
    now: number,
  ): AlertState | null {
    if (absence !== 'ended' || one.isResolved) return null;
    const readAt = this.readAt.get(key) ?? now;
    this.readAt.set(key, readAt);
    // Some findings need a second reading.
    const [heir] = [...all]
      .filter(
        ({ condition, firstAt }) => isPartOf(one.condition, condition) && firstAt < readAt + endsAfterMs,
      )
      .sort((left, right) => right.lastAt - left.lastAt || compareGravity(right.condition, left.condition));
    if (heir === undefined) return null;
    const { lastAt, wasSeen, isResolved, unchecked, condition } = heir;
    const state = { ...one, lastAt, wasSeen, isResolved, unchecked };
    // Alertmanager shows the last reading, which must not be about a finding that is over.
    const { tone, text } = now < readAt + endsAfterMs ? one.condition : condition;
    return { ...state, condition: { ...one.condition, tone, text } };
  }
}
