/**
 * Maps zxids to times from the probes, to convert a member's lag from transactions to time. Between two observations in
 * one epoch, the counter is interpolated linearly.
 */
interface Observation {
  readonly at: number;
  readonly zxid: bigint;
}

/** A few minutes of probes. A longer lag is reported as a lower bound. */
const observationsMax = 240;
const epochShift = 32n;
const counterMask = 0xffff_ffffn;

export interface TimeLag {
  readonly ms: number;
  /** The lag is longer than the retained observations. */
  readonly atLeast: boolean;
}

export class ZxidClock {
  private readonly observations: Observation[] = [];

  /** Records that a member had this zxid at this time. Only a new maximum advances the clock. */
  observe(zxid: bigint, at: number): void {
    // A new leader's zxid starts an epoch without any write, so no member lags because of it.
    if ((zxid & counterMask) === 0n) return;
    const last = this.observations.at(-1);
    if (last !== undefined && (zxid <= last.zxid || at < last.at)) return;
    this.observations.push({ at, zxid });
    if (this.observations.length > observationsMax) this.observations.shift();
  }

  /** Returns the lag of a member that had `zxid` at time `at`, or null if no newer zxid is known. */
  lag(zxid: bigint, at: number): TimeLag | null {
    const index = this.observations.findIndex((observation) => observation.zxid > zxid);
    if (index < 0) return null;
    const after = this.observations[index]!;
    const before = this.observations[index - 1];
    if (before === undefined) return { ms: Math.max(0, at - after.at), atLeast: true };
    const sameEpoch = before.zxid >> epochShift === after.zxid >> epochShift;
    // not wide: distances within one epoch have 32 bits.
    const share = sameEpoch ? Number(zxid - before.zxid) / Number(after.zxid - before.zxid) : 1;
    const passedAt = before.at + Math.max(0, share) * (after.at - before.at);
    return { ms: Math.max(0, at - passedAt), atLeast: false };
  }
}
