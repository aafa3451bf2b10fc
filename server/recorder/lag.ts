import { Fifo } from '@/lib/base/fifo';
import { zxidEpoch } from '@/lib/protocol/zxid';

/**
 * Measures how far a connection is behind the leader, by the recorder's monotonic clock. Apache's leader has an
 * unbounded queue per learner, so the recorder must disconnect if its link is slower than the writes. Pure.
 *
 * Probe replies use the same queue as transactions, so the age of the oldest unanswered probe is the queue's delay.
 * During a sync the leader answers no probes, and the queue is estimated from what the console reads from the members.
 */

/** With a longer lag, the recorder is not up to date. */
export const upToDateLagMsMax = 3_000;
/** With the usual `tickTime` and `syncLimit`, a leader queues this long for a hung follower. */
const lagMsMax = 10_000;
/**
 * Each silence counts against the link for at most this long. A longer one is a stall of the recorder or the leader,
 * after which a fast link catches up at once.
 */
const silenceMsMax = 2_000;

/** A sync at this speed is not slowed by the link. */
const fastBytesPerMs = 10_000;
/** A slower sync is aborted when the leader has queued this much behind it. */
const backlogBytesMax = 32 << 20;
/** The overhead of a queued packet on the leader's heap. */
const packetBytes = 200;
/** The assumed size of a transaction, if the leader does not report it. */
const assumedBytes = 4_096;
/** The limit for a slow sync while no member reports its zxid. */
const unobservedMsMax = 120_000;

export interface WriteProgress {
  readonly zxid: bigint;
  /** The size of the leader's last proposal. */
  readonly proposalBytes: number | null;
}

export class LeaderLag {
  /** The time during which the link was delivering data. */
  private busyMs = 0;
  private receivedMs: number;
  private answeredMs: number;
  private hasDataSinceProbe = true;
  private readonly probes = new Fifo<{ readonly sentMs: number; readonly busyMs: number }>();
  private isSyncing = true;
  private receivedBytes = 0;
  private backlog: { zxid: bigint; bytes: number; busyMs: number } | null = null;

  constructor(private readonly connectedMs: number) {
    this.receivedMs = this.answeredMs = connectedMs;
  }

  get syncBytes(): number {
    return this.receivedBytes;
  }

  onData(bytes: number, nowMs: number): void {
    this.busyMs += Math.min(nowMs - this.receivedMs, silenceMsMax);
    this.receivedMs = nowMs;
    this.hasDataSinceProbe = true;
    if (this.isSyncing) this.receivedBytes += bytes;
  }

  /** Updates the backlog estimate from the ensemble's progress during a sync. */
  observe({ zxid, proposalBytes }: WriteProgress): void {
    const backlog = (this.backlog ??= { zxid, bytes: 0, busyMs: 0 });
    const difference = zxidEpoch(zxid) === zxidEpoch(backlog.zxid) ? zxid - backlog.zxid : 0n;
    // Within one epoch, the difference fits into 32 bits.
    const count = Number(difference);
    if (count < 0) return;
    backlog.bytes += count * ((proposalBytes ?? assumedBytes) + packetBytes);
    backlog.zxid = zxid;
    backlog.busyMs = this.busyMs;
  }

  synced(): void {
    this.isSyncing = false;
  }

  /**
   * Whether to send a probe now. A silent leader gets only one, because probes keep it from dropping the connection. A
   * probe that `isAwaited` need not wait for the answer to a recent one.
   */
  takeProbe(nowMs: number, isAwaited = false): boolean {
    const isDue = this.hasDataSinceProbe || (isAwaited && this.behindMs(nowMs) < silenceMsMax);
    if (this.isSyncing || !isDue) return false;
    this.hasDataSinceProbe = false;
    this.probes.push({ sentMs: nowMs, busyMs: this.busyMs });
    return true;
  }

  /** The leader answers in order. */
  answered(): void {
    this.answeredMs = this.probes.shift()?.sentMs ?? this.answeredMs;
  }

  /** Everything that the leader committed at least this long ago has arrived. */
  unconfirmedMs(nowMs: number): number {
    return nowMs - this.answeredMs;
  }

  behindMs(nowMs: number): number {
    return nowMs - (this.isSyncing ? this.connectedMs : (this.probes.at(0)?.sentMs ?? nowMs));
  }

  /** Why the recorder must disconnect, or null if it may stay. */
  get dropReason(): string | null {
    if (this.isSyncing) return this.syncDropReason();
    const lagMs = this.busyMs - (this.probes.at(0)?.busyMs ?? this.busyMs);
    if (lagMs <= lagMsMax) return null;
    return `the recorder was more than ${lagMsMax / 1000} s behind the leader`;
  }

  private syncDropReason(): string | null {
    const { busyMs, receivedBytes, backlog } = this;
    if (busyMs <= lagMsMax + receivedBytes / fastBytesPerMs) return null;
    const isUnobserved = busyMs - (backlog?.busyMs ?? 0) > unobservedMsMax;
    if (!isUnobserved && (backlog?.bytes ?? 0) <= backlogBytesMax) return null;
    const sync = `the sync took ${Math.round(busyMs / 1000)} s at ${Math.round(receivedBytes / busyMs)} kB/s`;
    return isUnobserved
      ? `${sync}, and no member reported how much the leader queued meanwhile`
      : `${sync}, and the leader queued more than ${backlogBytesMax >> 20} MiB of writes meanwhile`;
  }
}
