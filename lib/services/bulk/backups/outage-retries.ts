import { minuteMs } from '@/lib/base/duration';

/**
 * A backup that failed in an outage of its cluster or of the console's disk runs again soon after the outage, and not
 * hours later with its backoff. Until then the outage is the only problem. Pure.
 */

/** Members that have just come back serve their clients first. */
const settleMs = minuteMs;
/** The probes may see the outage later than the backup did. */
const noticeMs = 2 * minuteMs;

interface Waiting {
  readonly failedAt: number;
  readonly isOut: () => boolean;
  outAt: number | null;
}

export class OutageRetries {
  private readonly waiting = new Map<string, Waiting>();

  /** `isOut` returns whether the outage that failed the run lasts. It is null if the run succeeded, or had another cause. */
  noteRun(id: string, now: number, isOut: (() => boolean) | null): void {
    if (isOut === null) this.waiting.delete(id);
    else this.waiting.set(id, { failedAt: now, isOut, outAt: isOut() ? now : null });
  }

  isDue(id: string, now: number): boolean {
    const one = this.waiting.get(id);
    if (one === undefined) return false;
    if (one.isOut()) one.outAt = now;
    return one.outAt !== null && Math.abs(now - one.outAt) >= settleMs;
  }

  isPending(id: string, now: number): boolean {
    const one = this.waiting.get(id);
    return one !== undefined && (one.outAt !== null || Math.abs(now - one.failedAt) < noticeMs);
  }
}
