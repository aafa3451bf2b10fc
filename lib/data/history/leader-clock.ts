import type { Period } from './periods';

/**
 * The one place that gives a transaction its time. The leader stamps it by its own clock, and people ask by the console's. The difference
 * is estimated from the transactions that arrive fastest. Times never fall as zxids grow, so a time is always a cut between two zxids. Pure.
 *
 * A clock that is behind looks like a slow link. Where the two cannot be distinguished, a `clock` period says by how much times may be wrong.
 */

/** The longest that a commit and its delivery usually take. Clocks that differ by less count as equal. */
export const toleranceMs = 1_000;
/** The first transaction of a connection that seems so late shows a clock that is behind. */
const obviousMs = 20_000;
/** So do later ones, if all seem late for so long. */
const lastingMs = 30_000;
/** No link keeps the same delay for so long. Until then, an offset may still turn out to be one. */
const provenMs = 600_000;

export interface Arrival {
  readonly leaderMs: number;
  readonly receivedMs: number;
  /** It was sent when it was committed, and not to catch up. */
  readonly isLive: boolean;
}

/** Transactions whose times nothing has confirmed yet, and the offsets that they were given. */
interface Unconfirmed {
  readonly sinceMs: number;
  lowest: number;
  highest: number;
  /** By how much the offset has changed since. */
  errorMs: number;
  isNoted: boolean;
}

export class LeaderClock {
  /** Of this connection: whether a transaction came when it was committed, and whether one came in time. */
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

  /** The last transactions took long to arrive, so later ones may still be on their way. */
  get isLate(): boolean {
    return this.late !== null;
  }

  /** The next connection may be to another leader. */
  disconnected(): void {
    this.isMeasured = this.wasTimely = false;
    this.late = null;
  }

  /** In the order of zxids. */
  date(arrival: Arrival): number {
    const dated = this.convert(arrival);
    if (dated < this.lastMs - toleranceMs)
      this.doubt(`order ${this.lastMs}`, dated, this.lastMs - dated + toleranceMs);
    return (this.lastMs = Math.max(this.lastMs, dated));
  }

  /** For changes that are learnt in any order. */
  convert({ leaderMs, receivedMs, isLive }: Arrival): number {
    const difference = receivedMs - leaderMs;
    if (difference < this.offsetMs) this.adopt(difference, receivedMs);
    if (isLive) this.measure(difference, receivedMs);
    const atMs = leaderMs + this.offsetMs;
    const isProven = receivedMs - this.adoptedMs > provenMs;
    const isConfirmed = isLive && this.late === null && isProven;
    if (!isConfirmed || this.unconfirmed !== null) this.review(atMs, isConfirmed);
    this.differsSince = Math.abs(this.offsetMs) > toleranceMs ? (this.differsSince ?? atMs) : null;
    if (this.differsSince !== null) this.doubt(`offset ${this.differsSince}`, atMs, toleranceMs, atMs);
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

  /** Holds the offsets that unconfirmed transactions got against what is plausible now. */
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
    // A short delay on a connection that was fast is load. One that ends was no clock either, so its note is taken back.
    const delayMs = (this.late?.least ?? offsetMs) - offsetMs;
    const errorMs = open.errorMs + (this.wasTimely && delayMs <= obviousMs ? 0 : delayMs);
    open.isNoted ||= errorMs > toleranceMs;
    const marginMs = errorMs > toleranceMs ? errorMs + toleranceMs : 0;
    if (open.isNoted)
      this.doubt(`error ${open.sinceMs}`, open.sinceMs, marginMs, Math.max(atMs, this.lastMs));
    open.lowest = Math.min(open.lowest, offsetMs);
    open.highest = Math.max(open.highest, offsetMs);
    this.unconfirmed = isConfirmed ? null : open;
  }

  private doubt(key: string, fromMs: number, marginMs: number, toMs = this.lastMs): void {
    this.note({ kind: 'clock', key, fromMs, toMs, detail: String(marginMs) });
  }
}

/** By how much the times of changes around this moment may be wrong; 0 where the clocks agreed. */
export function marginAt(clockPeriods: readonly Period[], atMs: number): number {
  return clockPeriods.reduce((widest, { fromMs, toMs, detail }) => {
    const marginMs = Number(detail);
    const isNear = atMs >= (fromMs ?? 0) - marginMs && atMs <= (toMs ?? Infinity) + marginMs;
    return isNear ? Math.max(widest, marginMs) : widest;
  }, 0);
}
