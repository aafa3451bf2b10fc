import { minuteMs } from '@/lib/base/duration';

/** Decides when a watch may interrupt the user: at once for its first few changes, then less and less often. */

export const promptMax = 5;
/** After this time without a change, a watch counts as quiet again. It is also the first pause. */
export const quietMs = 30_000;
const pauseMaxMs = 10 * minuteMs;

interface Streak {
  readonly shown: number;
  readonly shownAt: number;
  readonly changedAt: number;
}

export class NoticePace {
  private readonly streaks = new Map<string, Streak>();

  /** Notes a change of the watch, and returns whether to announce it. */
  admits(watch: string, now: number): boolean {
    const known = this.streaks.get(watch);
    const streak =
      known !== undefined && now - known.changedAt < quietMs ? known : { shown: 0, shownAt: now };
    const { shown, shownAt } = streak;
    const pauseMs = shown < promptMax ? 0 : Math.min(pauseMaxMs, quietMs * 2 ** (shown - promptMax));
    const isDue = now - shownAt >= pauseMs;
    this.streaks.set(watch, { ...(isDue ? { shown: shown + 1, shownAt: now } : streak), changedAt: now });
    return isDue;
  }
}
