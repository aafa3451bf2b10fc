/** Learns how long requests take without bulk work, from the console's own requests. Pure: the caller passes the time. */

/** Requests that were sent together: a batch of reads, or one transaction. */
export interface Burst {
  readonly kind: 'read' | 'write';
  readonly count: number;
  readonly endedAtMs: number;
  /** Includes the console's own work and stalls, so the members took at most this long. */
  readonly totalMs: number;
  /** How long the console had nothing to do but wait, so the members took at least this long. */
  readonly idleMs: number;
  /** The time until the first of several replies, if it was measured. It does not depend on `count`. */
  readonly firstMs?: number | undefined;
}

interface BurstContext {
  readonly isSmallWrite: boolean;
  /** Bulk work is too slow to be the cause of a longer wait. */
  readonly isResting: boolean;
}

/** After a pause of this length, the queue that the previous burst caused is gone. */
const rest = { leastMs: 10, factor: 4 };
const waitsKept = { count: 200, ms: 30_000 };
/** The usual latency takes about this long to follow a rise. It follows a fall at once. */
const riseMs = 4_000;
/** If the console worked for longer before a reply, it may have read that reply late. */
const sendingMs = 2;
const smallWritesKept = 8;

const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * share)] ?? 0;

export class UsualLatency {
  private quickestMs = Infinity;
  private tailMs = 0;
  private waits: { readonly atMs: number; readonly ms: number }[] = [];
  private smallWrites: number[] = [];
  private previous: Burst | null = null;

  /** The quickest round trip, which is about that of the network. */
  get linkMs(): number {
    return this.quickestMs === Infinity ? 0 : this.quickestMs;
  }

  /** The time of a slow read without bulk work. Reads that may have waited for bulk work cannot raise it. */
  get readMs(): number {
    return Math.max(this.linkMs, this.tailMs);
  }

  /** The time of a slow transaction with few operations. */
  get writeMs(): number {
    return Math.max(this.linkMs, quantile(this.smallWrites, 0.85));
  }

  /** The part of a transaction's time that no smaller size can save. */
  get diskMs(): number {
    return Math.max(0, quantile(this.smallWrites, 0) - this.readMs);
  }

  get smallWriteCount(): number {
    return this.smallWrites.length;
  }

  /** Returns the burst without the time that it waited for one of the other kind, because a session is served in order. */
  note(burst: Burst, { isSmallWrite, isResting }: BurstContext): Burst {
    const { previous } = this;
    this.previous = burst;
    const { kind, endedAtMs, totalMs, idleMs, firstMs } = burst;
    const pauseMs = endedAtMs - totalMs - (previous?.endedAtMs ?? -Infinity) + this.linkMs;
    const isRested =
      isResting || pauseMs >= Math.max(rest.leastMs, rest.factor * ((previous?.totalMs ?? 0) - this.linkMs));
    if (firstMs !== undefined && firstMs <= idleMs + sendingMs)
      this.quickestMs = Math.min(this.quickestMs, firstMs);
    if (firstMs !== undefined && isRested) this.noteWait(endedAtMs, Math.min(firstMs, idleMs));
    else if (endedAtMs - (this.waits[0]?.atMs ?? Infinity) > waitsKept.ms) this.keepWaits(endedAtMs);
    const behindMs = previous?.kind === kind ? 0 : Math.max(0, -pauseMs);
    const own = {
      ...burst,
      totalMs: totalMs - behindMs,
      idleMs: idleMs - behindMs,
      firstMs: firstMs === undefined ? undefined : firstMs - behindMs,
    };
    if (kind === 'write') this.noteWrite(burst, own, isSmallWrite);
    return own;
  }

  private noteWait(atMs: number, ms: number): void {
    const share = Math.min(1, (atMs - (this.waits.at(-1)?.atMs ?? atMs)) / riseMs);
    this.waits.push({ atMs, ms });
    const beforeMs = this.readMs;
    const tailMs = this.keepWaits(atMs);
    if (tailMs > beforeMs) this.tailMs = beforeMs + (tailMs - beforeMs) * share;
  }

  /** Drops old samples, and returns the tail of the others. */
  private keepWaits(nowMs: number): number {
    this.waits = this.waits.filter(({ atMs }) => nowMs - atMs <= waitsKept.ms).slice(-waitsKept.count);
    const all = this.waits.map(({ ms }) => ms);
    const tailMs = quantile(all, 0.99);
    this.tailMs = Math.min(this.tailMs, tailMs);
    return tailMs;
  }

  private noteWrite({ totalMs }: Burst, own: Burst, isSmall: boolean): void {
    // The disk has become faster.
    if (totalMs * 2 < quantile(this.smallWrites, 0)) this.smallWrites = [];
    if (isSmall) this.smallWrites = [...this.smallWrites, own.idleMs].slice(-smallWritesKept);
  }
}
