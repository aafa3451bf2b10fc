/** One comparison of two members over time. It decides when differing results prove different data. Pure. */

export interface Mismatch {
  /** The start of the round that found it. */
  readonly at: number;
  readonly zxid: string | null;
  readonly left: number;
  readonly right: number;
  /** No transaction was seen while the values were read. */
  readonly isSettled: boolean;
}

/** A result counts for this long, which is three regular rounds. */
const validMs = 900_000;
const roundsMin = 3;
const spanMinMs = 4_000;
/** Values that were read during transactions must be off by the same amount at this many zxids. */
const zxidsMin = 8;
const keptMax = 64;

function isRepeated(mismatches: readonly Mismatch[]): boolean {
  const rounds = [...new Set(mismatches.map(({ at }) => at))];
  return rounds.length >= roundsMin && rounds.at(-1)! - rounds[0]! >= spanMinMs;
}

function isProven(mismatches: readonly Mismatch[]): boolean {
  const offsetOf = ({ left, right }: Mismatch): number => left - right;
  const offset = offsetOf(mismatches.at(-1)!);
  if (isRepeated(mismatches.filter((one) => one.isSettled && Math.sign(offsetOf(one)) === Math.sign(offset))))
    return true;
  // A member that notifies many watchers is nearly always one znode ahead of its zxid.
  if (Math.abs(offset) <= 1) return false;
  const alike = mismatches.filter((one) => offsetOf(one) === offset);
  const isUsual = alike.length * 2 > mismatches.length;
  return isUsual && new Set(alike.map(({ zxid }) => zxid)).size >= zxidsMin && isRepeated(alike);
}

export class Check {
  equalAt: number | null = null;
  difference: (Mismatch & { readonly since: number }) | null = null;
  /** A regular probe has shown different values, which proves nothing. */
  isSuspected = false;
  /** The mismatches since the last equal result. */
  private pending: Mismatch[] = [];
  private wasEqual = false;

  /** Whether further rounds should decide soon. */
  get isOpen(): boolean {
    return this.difference === null && (this.isSuspected || this.pending.length > 0);
  }

  get isDoubted(): boolean {
    return this.difference !== null || this.pending.some(({ isSettled }) => isSettled);
  }

  /** Transactions can also make different values look equal, so an unsettled result ends a difference only if it repeats. */
  noteEqual(at: number, isSettled: boolean): void {
    const isSure = this.difference === null || isSettled || this.wasEqual;
    this.pending = [];
    this.isSuspected = false;
    this.wasEqual = true;
    if (isSure) {
      this.difference = null;
      this.equalAt = at;
    }
  }

  noteMismatch(mismatch: Mismatch, isConclusive = false): void {
    this.pending = [...this.pending.slice(1 - keptMax), mismatch];
    this.wasEqual = false;
    if (this.difference === null && !isConclusive && !isProven(this.pending)) return;
    const since = this.difference?.since ?? this.pending[0]!.at;
    const isBetter = this.difference === null || mismatch.isSettled || !this.difference.isSettled;
    this.difference = { ...(isBetter ? mismatch : this.difference!), at: mismatch.at, since };
    this.equalAt = null;
  }

  /** The values that differed no longer exist, as after a member has loaded new data. */
  withdraw(): void {
    this.pending = [];
    this.difference = null;
  }

  expire(now: number): void {
    if (this.difference !== null && Math.abs(now - this.difference.at) > validMs) this.difference = null;
    if (this.equalAt !== null && Math.abs(now - this.equalAt) > validMs) this.equalAt = null;
    if (this.pending.length > 0)
      this.pending = this.pending.filter(({ at }) => Math.abs(now - at) <= validMs);
  }
}
