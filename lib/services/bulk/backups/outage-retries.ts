import { minuteMs } from '@/lib/base/duration';

/**
 * A backup that failed in an outage of its cluster or of the console's disk runs again soon after the outage, and not
 * hours later with its backoff. Until then the outage is the only problem. Pure.
 */

/** Members that have just come back serve their clients first. */
const settleMs = minuteMs;
/** The probes may see the outage later than the backup did. */
const noticeMs = 2 * minuteMs;

interface Named {
  readonly cluster: { readonly id: string };
  readonly name: string;
}

/** A schedule's id changes when its cluster is recognized as a known ensemble, which may be how the outage ends. */
const keyOf = ({ cluster, name }: Named): string => JSON.stringify([cluster.id, name]);

interface Waiting {
  readonly failedAt: number;
  readonly isOut: () => boolean;
  outAt: number | null;
}

export class OutageRetries {
  private readonly waiting = new Map<string, Waiting>();

  /** `isOut` returns whether the outage that failed the run lasts. It is null if the run succeeded, or had another cause. */
  noteRun(schedule: Named, now: number, isOut: (() => boolean) | null): void {
    if (isOut === null) this.waiting.delete(keyOf(schedule));
    else this.waiting.set(keyOf(schedule), { failedAt: now, isOut, outAt: isOut() ? now : null });
  }

  isDue(schedule: Named, now: number): boolean {
    const one = this.waiting.get(keyOf(schedule));
    if (one === undefined) return false;
    if (one.isOut()) one.outAt = now;
    return one.outAt !== null && Math.abs(now - one.outAt) >= settleMs;
  }

  isPending(schedule: Named, now: number): boolean {
    const one = this.waiting.get(keyOf(schedule));
    return one !== undefined && (one.outAt !== null || Math.abs(now - one.failedAt) < noticeMs);
  }
}
