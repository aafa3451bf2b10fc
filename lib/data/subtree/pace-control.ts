import { allowanceMs, MemberLoad, type LoadReport } from './member-load';
import { UsualLatency, type Burst } from './usual-latency';

/**
 * Decides how bulk work reads and writes. Bulk work sends one burst at a time, so a request of another client waits
 * for at most the rest of one burst. Its p99 therefore stays within the allowance if bursts are short, or if long ones
 * are rare. The sizes keep bursts short, and the rate keeps long ones rare. Pure: the caller passes the time.
 *
 * A scan or job measures the members' load between its batches, so that it can subtract its own requests exactly. It
 * ignores delays while the console itself was busy.
 */

export interface Pace {
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  /** The reads that are sent together. */
  readonly batchSize: number;
  /** The operations of one transaction. A member applies them in one piece. */
  readonly transactionSize: number;
  /** Why it is below the fastest pace. `small` work is not measured. */
  readonly reason: 'clients' | 'overload' | 'small' | null;
}

const rates = { most: 200_000, least: 250, resting: 500 };
/**
 * A burst should take `targetShare` of the allowance. Below `least`, a burst's time hardly depends on its size. Apache's members throttle all clients from 250 outstanding
 * requests in an ensemble of five.
 */
const sizes = {
  read: { least: 32, usual: 64, most: 240, targetShare: 0.4 },
  write: { least: 16, usual: 100, most: 1_000, targetShare: 0.5 },
};
/** With these steps, about one burst in six takes longer than its target. */
const sizing = { up: 1.05, down: 0.8, inDoubt: 0.98 };
/** The jitter of a long link hides the members' time, so sizes stay at one operation per ms of it, up to this many. */
const distantSizeMax = 128;
/**
 * The debt is the time in which another client's request would have waited longer than the allowance. It is repaid at
 * less than 1 % of the time, and each `halvingMs` of it halve the rate.
 */
const debt = { repaidShare: 0.007, halvingMs: 10, creditMs: 20 };
/** Writes fill a member's heap, and so cause its long pauses. A single pause during reads is more likely chance. */
const excessMaxMs = { read: 15, write: 150 };
/** After a long burst, the limit of reads is at most this many times the rate that was reached. */
const headroom = { read: 4, write: 3 };
/** Members serve other clients between the reads of a batch, so only a pause within it delays them. */
const interleavedMs = 3;
const debtAt = (perSecond: number): number => Math.log2(rates.most / perSecond) * debt.halvingMs;
const debtMaxMs = debtAt(rates.least) + 30;
/** While a member's queue is longer than usual, each decision divides the rate by this. */
const backOff = 5;
/** Fewer requests a second are those of monitoring. */
const othersPerSecondMin = 5;
/** If other clients keep the disk busy for this share of the time, their p99 already includes a wait for it. */
const sharedDiskShare = 0.03;
/** Small transactions show how much of the time is the disk's. */
const smallWrites = { first: 3, everyCount: 8, leastMs: 1_000, mostMs: 8_000 };
/** It is longer than the longest pause between two transactions. */
const decisionValidMs = 10_000;
const reportValidMs = 5_000;

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

export const fastestPace: Pace = {
  readsPerSecond: rates.most,
  writesPerSecond: rates.most / 2,
  batchSize: sizes.read.most,
  transactionSize: sizes.write.most,
  reason: null,
};

export const defaultPace: Pace = {
  readsPerSecond: 8_000,
  writesPerSecond: 4_000,
  batchSize: sizes.read.usual,
  transactionSize: sizes.write.usual,
  reason: 'small',
};

/** The state of one stretch of bulk work. */
class Stretch {
  private readonly members = new Map<string, MemberLoad>();
  private readonly usual = new UsualLatency();
  private readonly size = { read: sizes.read.usual, write: sizes.write.usual };
  private owed = { ms: 0, atMs: 0 };
  private transactions = 0;
  private lastSmall = { transactions: 0, atMs: -Infinity };
  private countSinceDecision = 0;
  private perSecond = 0;
  /** Without reports, other clients may be there. */
  private others: 'unknown' | 'none' | 'present' | 'overloaded' = 'unknown';
  private readsWaitForWrites = false;
  private othersWritesPerSecond = 0;
  decidedAtMs = -Infinity;

  get needsReport(): boolean {
    return this.others === 'unknown' && this.members.size > 0;
  }

  paceAt(nowMs: number): Pace {
    if (this.others === 'none') return fastestPace;
    const readsPerSecond = Math.round(
      clamp(rates.most / 2 ** (this.debtMs(nowMs) / debt.halvingMs), rates.least, rates.most),
    );
    const isOverloaded = this.others === 'overloaded';
    const transactionSize = isOverloaded ? sizes.write.least : this.transactionSize(nowMs);
    return {
      readsPerSecond,
      writesPerSecond: Math.max(rates.least, readsPerSecond / 2),
      batchSize: Math.round(clamp(readsPerSecond / 30, 8, this.size.read)),
      transactionSize,
      reason: isOverloaded ? 'overload' : 'clients',
    };
  }

  private transactionSize(nowMs: number): number {
    const { usual, lastSmall } = this;
    const isFrequent = this.transactions - lastSmall.transactions >= smallWrites.everyCount;
    const isSmallDue = nowMs - lastSmall.atMs >= (isFrequent ? smallWrites.leastMs : smallWrites.mostMs);
    if (isSmallDue || usual.smallWriteCount < smallWrites.first) return sizes.write.least;
    // No transaction is short enough, so the fewest do the least harm.
    return this.isDiskTooSlow ? sizes.write.most : Math.round(this.size.write);
  }

  /** Fast work also advances slowly while a member pauses, so the limit must have fallen too. */
  private get isResting(): boolean {
    return this.perSecond <= rates.resting && this.owed.ms >= debtAt(2 * rates.resting);
  }

  /** Whether other clients wait for the disk only because of bulk work. */
  private get isDiskHarmful(): boolean {
    const busyShare = (this.othersWritesPerSecond * this.usual.diskMs) / 1_000;
    return this.readsWaitForWrites && busyShare < sharedDiskShare;
  }

  /** The usual wait for the disk. A write may have to wait for the previous one. */
  private get diskWaitMs(): number {
    return this.isDiskHarmful ? 0 : 2 * this.usual.diskMs;
  }

  /** Where reads do not wait for the disk, a rare write of another client may still wait for one of the job's disk writes. */
  private get isDiskTooSlow(): boolean {
    return this.isDiskHarmful && this.usual.diskMs > allowanceMs(this.usual.readMs);
  }

  private debtMs(nowMs: number): number {
    return Math.max(-debt.creditMs, this.owed.ms - (nowMs - this.owed.atMs) * debt.repaidShare);
  }

  private owe(ms: number, atMs: number): void {
    this.owed = { ms: Math.min(debtMaxMs, ms), atMs };
  }

  noteBurst(measured: Burst): void {
    const { usual } = this;
    const { kind, count, endedAtMs } = measured;
    const isSmallWrite = kind === 'write' && count <= 2 * sizes.write.least;
    const burst = usual.note(measured, { isSmallWrite, isResting: this.isResting });
    this.countSinceDecision += count;
    if (kind === 'write') this.transactions += 1;
    if (isSmallWrite) this.lastSmall = { transactions: this.transactions, atMs: endedAtMs };
    if (this.others === 'none') return;
    const sharesDisk = kind === 'write' && !this.isDiskHarmful;
    const usualMs = sharesDisk ? Math.max(usual.writeMs, usual.readMs + this.diskWaitMs) : usual.readMs;
    const { idleMs } = burst;
    const firstMs = Math.min(burst.firstMs ?? 0, idleMs);
    const heldMs = kind === 'write' ? idleMs : Math.max(firstMs, idleMs - interleavedMs);
    const excessMs = clamp(heldMs - usualMs - allowanceMs(usualMs), 0, excessMaxMs[kind]);
    // A limit far above the rate that the work reaches would have to fall for long before it had an effect.
    const bindingMs =
      excessMs > 0 && this.perSecond > 0 ? debtAt(this.perSecond * headroom[kind]) : -Infinity;
    const owedMs = Math.max(this.debtMs(endedAtMs), Math.min(bindingMs, debtAt(defaultPace.readsPerSecond)));
    this.owe(owedMs + excessMs, endedAtMs);
    const replyMs = burst.firstMs === undefined ? usual.readMs : Math.max(usual.linkMs, firstMs);
    this.resize(burst, kind === 'read' ? replyMs : sharesDisk ? usual.writeMs : usual.linkMs);
  }

  /** A size falls fast if the members certainly took too long, and stays above the usual one only if they certainly did not. */
  private resize({ kind, count, totalMs, idleMs }: Burst, fixedMs: number): void {
    const { linkMs, writeMs } = this.usual;
    const { least, usual, most, targetShare } = sizes[kind];
    const size = this.size[kind];
    const limitMs = Math.max(
      fixedMs + targetShare * allowanceMs(fixedMs - linkMs),
      kind === 'write' ? writeMs + 1 : 0,
    );
    const grows = count * 2 >= size && (size < usual || totalMs <= limitMs);
    const factor =
      idleMs > limitMs
        ? sizing.down
        : grows
          ? sizing.up
          : totalMs > limitMs && size > usual
            ? sizing.inDoubt
            : 1;
    this.size[kind] = clamp(size * factor, clamp(linkMs, least, distantSizeMax), most);
  }

  noteReport(member: string, report: LoadReport): void {
    const load = this.members.getOrInsertComputed(member, () => new MemberLoad());
    load.note(report, {
      transactions: this.transactions,
      isResting: this.isResting,
      diskWaitMs: this.diskWaitMs,
    });
  }

  decide(nowMs: number): void {
    this.perSecond = (this.countSinceDecision * 1_000) / Math.max(1, nowMs - this.decidedAtMs);
    this.countSinceDecision = 0;
    this.decidedAtMs = nowMs;
    for (const [name, { latest }] of this.members)
      if (nowMs - latest.atMs > reportValidMs) this.members.delete(name);
    const loads = [...this.members.values()];
    const measured = loads.flatMap((load) => load.othersPerSecond ?? []);
    const isAlone = measured.reduce((sum, others) => sum + others, 0) < othersPerSecondMin;
    this.others = measured.length === 0 ? 'unknown' : isAlone ? 'none' : 'present';
    this.readsWaitForWrites = measured.length > 0 && loads.some(({ latest }) => latest.readsWaitForWrites);
    this.othersWritesPerSecond = Math.max(0, ...loads.map((load) => load.othersWritesPerSecond));
    if (loads.some(({ state }) => state === 'overloaded')) {
      this.others = 'overloaded';
      this.owe(debtAt(rates.least) + debt.halvingMs, nowMs);
    } else if (this.others === 'none') this.owe(-debt.creditMs, nowMs);
    else if (loads.some(({ state }) => state === 'slower'))
      this.owe(Math.max(this.debtMs(nowMs), debtAt(Math.max(rates.least, this.perSecond / backOff))), nowMs);
  }
}

/** Starts again after a pause in the work, because the load and the link may have changed. */
export class PaceControl {
  private stretch: Stretch | null = null;
  private usedAtMs = -Infinity;

  private activeAt(nowMs: number): Stretch | null {
    return nowMs - this.usedAtMs > decisionValidMs ? null : this.stretch;
  }

  private use(nowMs: number): Stretch {
    this.stretch = this.activeAt(nowMs) ?? new Stretch();
    this.usedAtMs = nowMs;
    return this.stretch;
  }

  paceAt(nowMs: number): Pace {
    return this.activeAt(nowMs)?.paceAt(nowMs) ?? defaultPace;
  }

  /** Whether one more report would show if there are other clients. */
  get needsReport(): boolean {
    return this.stretch?.needsReport === true;
  }

  /** Call this before each round of reports. Only bursts of such measured work count. */
  beginRound(nowMs: number): void {
    this.use(nowMs);
  }

  noteBurst(burst: Burst): void {
    this.activeAt(burst.endedAtMs)?.noteBurst(burst);
  }

  noteReport(member: string, report: LoadReport): void {
    this.use(report.atMs).noteReport(member, report);
  }

  /** Call this after each round of reports, even if no member replied. */
  decide(nowMs: number): void {
    this.use(nowMs).decide(nowMs);
  }
}
