import type { SrvrAnswer } from '@/lib/services/core/command-output/state';
import { stallMs } from '../impact/stall-signs';
import type { SharedFacts } from '../readings/reading';

/**
 * Detects a stall behind an address that leads to several members. Their queues cannot be compared, but they share
 * one zxid. Under heavy reads, requests also queue while the zxid does not advance, so the console tests with a
 * write: it opens a session. Pure.
 */

/** A queue is remembered for this long, because other answers may come from members without clients. */
const waitingKeptMs = 60_000;
const attemptEveryMs = 30_000;
/** A session usually opens within this time. */
const opensMs = 2_000;
/** A probe reaches the member with the queue only by chance, so probes are more frequent for this long after a first sign. */
const soughtMs = 6_000;

type Signs = Pick<SharedFacts, 'stalledSince' | 'waitingSince' | 'isQueueing'>;
const noSigns: Signs = { stalledSince: null, waitingSince: null, isQueueing: false };

export class SharedStall {
  private highest = -1n;
  private waiting: { readonly since: number; lastAt: number; triedAt: number | null; looks: number } | null =
    null;
  private attemptedAt = -Infinity;
  private isTrying = false;

  /** `opensSession` resolves with whether it succeeded. */
  constructor(private readonly opensSession: () => Promise<boolean>) {}

  /** Takes each answer in order. */
  add(at: number, { zxid, outstanding }: Pick<SrvrAnswer, 'zxid' | 'outstanding'>): Signs {
    const hasAdvanced = zxid !== null && BigInt(zxid) > this.highest;
    if (hasAdvanced) this.highest = BigInt(zxid);
    if (hasAdvanced || at - (this.waiting?.lastAt ?? at) > waitingKeptMs) this.waiting = null;
    if (outstanding) (this.waiting ??= { since: at, lastAt: at, triedAt: null, looks: 0 }).lastAt = at;
    const { waiting } = this;
    if (waiting === null || hasAdvanced) return noSigns;
    const mayTry = !this.isTrying && Math.abs(at - this.attemptedAt) >= attemptEveryMs;
    if (waiting.since === waiting.lastAt)
      return { ...noSigns, isQueueing: mayTry && at - waiting.since <= soughtMs };
    // The console may have been paused, so the first answer after an attempt does not decide.
    if (waiting.triedAt !== null) waiting.looks += 1;
    if (mayTry) {
      waiting.triedAt ??= at;
      this.attemptedAt = at;
      void this.attempt();
    }
    const triedMs = at - (waiting.triedAt ?? Infinity);
    return {
      stalledSince: waiting.looks > 1 && triedMs >= stallMs ? waiting.since : null,
      waitingSince: triedMs >= opensMs ? waiting.since : null,
      isQueueing: triedMs >= 0 && triedMs <= stallMs + opensMs,
    };
  }

  private async attempt(): Promise<void> {
    this.isTrying = true;
    // The write succeeded. Also forget the highest zxid, which the ensemble may never reach again after a data loss.
    if (await this.opensSession()) {
      this.waiting = null;
      this.highest = -1n;
    }
    this.isTrying = false;
  }
}
