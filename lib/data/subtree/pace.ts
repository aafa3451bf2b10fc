import { pause } from '@/lib/client/run-after';

/** A limit on requests per second, shared by all jobs on a cluster. The clock is injected. */
export interface PaceClock {
  readonly now: () => number;
  readonly sleep: (ms: number) => Promise<void>;
}

/** Timers are not precise enough for shorter waits, so these are added to a later one. */
const waitMinMs = 4;
/** A long wait checks this often whether the work was cancelled. */
const sliceMs = 200;

const realClock: PaceClock = {
  now: () => performance.now(),
  sleep: pause,
};

export class Pacer {
  /** How long the limit has delayed work, in total. */
  heldMs = 0;
  private freeAt = 0;

  constructor(
    private readonly perSecond: number | (() => number),
    private readonly clock: PaceClock = realClock,
  ) {}

  /** Resolves when `count` more requests may be sent, or soon after the work is cancelled. */
  async wait(count: number, cancelled?: () => boolean): Promise<void> {
    const now = this.clock.now();
    const start = Math.max(now, this.freeAt);
    const perSecond = typeof this.perSecond === 'number' ? this.perSecond : this.perSecond();
    this.freeAt = start + (count * 1_000) / perSecond;
    for (let leftMs = start - now; leftMs >= waitMinMs && cancelled?.() !== true; leftMs -= sliceMs) {
      const ms = Math.min(leftMs, sliceMs);
      await this.clock.sleep(ms);
      this.heldMs += ms;
    }
  }
}
