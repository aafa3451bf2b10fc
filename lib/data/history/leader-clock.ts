import type { Period } from './periods';

/**
 * Converts transaction times from the leader's clock to the console's, which queries use. The offset is estimated from
 * the transactions that arrive fastest. Times never decrease as zxids grow, so a time always separates two zxids. Pure.
 *
 * A clock that is behind looks like a slow link. If the two cannot be distinguished, a `clock` period records the
 * possible error.
 */

/** The longest that a commit and its delivery usually take. Clocks that differ by less count as equal. */
export const toleranceMs = 1_000;
/** If the first transaction of a connection seems this late, the leader's clock is taken to be behind. */
const obviousMs = 20_000;
/** The same applies if all later transactions seem late for this long. */
const lastingMs = 30_000;
/** No link keeps the same delay for this long. Until then, an offset may still turn out to be a delay. */
const provenMs = 600_000;

export interface Arrival {
  readonly leaderMs: number;
  readonly receivedMs: number;
  /** True if the leader sent it at commit time, false if it was part of a sync. */
  readonly isLive: boolean;
}

/** The transactions whose times are not confirmed yet, and the range of offsets that were applied to them. */
interface Unconfirmed {
  readonly sinceMs: number;
  lowest: number;
  highest: number;
  /** How much the offset has changed since. */
  errorMs: number;
  isNoted: boolean;
}

export class LeaderClock {
  /** Whether this connection has delivered a live transaction, and whether it has delivered one without delay. */
  private isMeasured = false;
  private wasTimely = false;
  private adoptedMs = -Infinity;
  private late: { readonly sinceMs: number; least: number } | null = null;
  private unconfirmed: Unconfirmed | null = null;
  private differsSince: number | null = null;

  constructor(
    /** The console's clock minus the leader's. */
    public offsetMs: number,
    /** The time of the last transaction. */
    public lastMs: number,
    private readonly note: (period: Period) => void,
  ) {}

  /** Whether the last transactions arrived late, so that later ones may still be in transit. */
  get isLate(): boolean {
    return this.late !== null;
  }

  /** The next connection may be to another leader. */
  disconnected(): void {
    this.isMeasured = this.wasTimely = false;
    this.late = null;
  }

  /** The console's clock was ahead since `lastMs`, so what was measured meanwhile is void. */
  setBack(lastMs: number): void {
    this.lastMs = lastMs;
    this.adoptedMs = Math.min(this.adoptedMs, lastMs);
    this.late = this.unconfirmed = this.differsSince = null;
  }

  /** Returns a transaction's time, which never decreases. Call it in zxid order. */
  date(arrival: Arrival): number {
    const dated = this.convert(arrival);
    if (dated < this.lastMs - toleranceMs)
      this.noteMargin(`order ${this.lastMs}`, dated, this.lastMs - dated + toleranceMs);
    return (this.lastMs = Math.max(this.lastMs, dated));
  }

  /** Converts the time of a change that may arrive out of order. */
  convert({ leaderMs, receivedMs, isLive }: Arrival): number {
    const difference = receivedMs - leaderMs;
    if (difference < this.offsetMs) this.adopt(difference, receivedMs);
    if (isLive) this.measure(difference, receivedMs);
    const atMs = leaderMs + this.offsetMs;
    const isProven = receivedMs - this.adoptedMs > provenMs;
    const isConfirmed = isLive && this.late === null && isProven;
    if (!isConfirmed || this.unconfirmed !== null) this.review(atMs, isConfirmed);
    this.differsSince = Math.abs(this.offsetMs) > toleranceMs ? (this.differsSince ?? atMs) : null;
    if (this.differsSince !== null) this.noteMargin(`offset ${this.differsSince}`, atMs, toleranceMs, atMs);
    return atMs;
  }

  private measure(difference: number, receivedMs: number): void {
    const delay = difference - this.offsetMs;
    const isFirst = !this.isMeasured;
    if (isFirst) this.adoptedMs = receivedMs;
    this.isMeasured = true;
    this.wasTimely ||= delay <= toleranceMs;
    if (delay <= toleranceMs) return void (this.late = null);
    const late = (this.late ??= { sinceMs: receivedMs, least: difference });
    const isSteady = Math.abs(difference - late.least) <= toleranceMs;
    const isLasting = isSteady && receivedMs - late.sinceMs >= lastingMs;
    late.least = Math.min(late.least, difference);
    if (isLasting || (isFirst && delay > obviousMs)) this.adopt(late.least, receivedMs);
  }

  private adopt(difference: number, receivedMs: number): void {
    const offsetMs = difference >= 0 && difference <= toleranceMs ? 0 : difference;
    if (Math.abs(offsetMs - this.offsetMs) > toleranceMs) this.adoptedMs = receivedMs;
    this.offsetMs = offsetMs;
    this.late = null;
  }

  /** Compares the offsets of unconfirmed transactions with the current estimate, and records the possible error. */
  private review(atMs: number, isConfirmed: boolean): void {
    const { offsetMs } = this;
    const open = this.unconfirmed ?? {
      sinceMs: atMs,
      lowest: offsetMs,
      highest: offsetMs,
      errorMs: 0,
      isNoted: false,
    };
    open.errorMs = Math.max(open.errorMs, open.highest - offsetMs, offsetMs - open.lowest);
    // A short delay on a connection that was fast is load. A delay that ends was not the clock, so its margin is reset.
    const delayMs = (this.late?.least ?? offsetMs) - offsetMs;
    const errorMs = open.errorMs + (this.wasTimely && delayMs <= obviousMs ? 0 : delayMs);
    open.isNoted ||= errorMs > toleranceMs;
    const marginMs = errorMs > toleranceMs ? errorMs + toleranceMs : 0;
    if (open.isNoted)
      this.noteMargin(`error ${open.sinceMs}`, open.sinceMs, marginMs, Math.max(atMs, this.lastMs));
    open.lowest = Math.min(open.lowest, offsetMs);
    open.highest = Math.max(open.highest, offsetMs);
    this.unconfirmed = isConfirmed ? null : open;
  }

  private noteMargin(key: string, fromMs: number, marginMs: number, toMs = this.lastMs): void {
    this.note({ kind: 'clock', key, fromMs, toMs, detail: String(marginMs) });
  }
}

/** Returns the possible error in the times of changes around `atMs`, or 0 if the clocks agreed. */
export function marginAt(clockPeriods: readonly Period[], atMs: number): number {
  return clockPeriods.reduce((widest, { fromMs, toMs, detail }) => {
    const marginMs = Number(detail);
    const isNear = atMs >= (fromMs ?? 0) - marginMs && atMs <= (toMs ?? Infinity) + marginMs;
    return isNear ? Math.max(widest, marginMs) : widest;
  }, 0);
}
