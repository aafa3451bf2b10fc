import { getInt, longNumber } from '@/lib/base/ints';
import type { ServerMetrics } from '@/server/metrics/registry';
import type { PercentileSummary } from '@/server/metrics/summary';
import { zxidEpoch } from '@/lib/protocol/zxid';

/** The first write is timed, then one in this many, because two clock reads cost 1 % of a write. */
const sampleEvery = 16;

/** Times the stages within one server event: preparing a transaction, logging it, and applying it. */
export class StageMeter {
  private prepLeft = 1;
  private applyLeft = 1;
  /** The weight of the next sample: the number of writes since the last one. */
  private prepWeight = 1;
  private applyWeight = 1;
  /** When the current stage began, or −1 if this write is not sampled. */
  private beganMs = -1;
  private applyBeganMs = -1;
  private weight = 0;
  private isClose = false;
  private readonly queued;
  private readonly summaries;
  private readonly percentiles;

  constructor(
    { counters, summaries, percentiles }: ServerMetrics,
    /** Apache's standalone server does not time the apply stage. */
    private readonly isMember: boolean,
  ) {
    this.queued = counters.prep_processor_request_queued;
    this.summaries = summaries;
    this.percentiles = percentiles;
  }

  prepBegins(isClose: boolean): void {
    this.queued.add();
    this.isClose = isClose;
    this.prepLeft -= 1;
    if (this.prepLeft > 0 && !isClose) return;
    this.weight = this.prepLeft > 0 ? 0 : this.prepWeight;
    if (this.prepLeft <= 0) this.prepLeft = this.prepWeight = sampleEvery;
    this.beganMs = performance.now();
  }

  prepDone(): void {
    if (this.beganMs < 0) return;
    const nowMs = performance.now();
    const ms = Math.round(nowMs - this.beganMs);
    if (this.isClose) this.percentiles.close_session_prep_time.add(ms);
    if (this.weight > 0) this.summaries.prep_process_time.add(ms, this.weight);
    this.beganMs = nowMs;
  }

  proposed(): void {
    if (this.beganMs < 0) return;
    if (this.weight > 0)
      this.summaries.proposal_process_time.add(Math.round(performance.now() - this.beganMs), this.weight);
    this.beganMs = -1;
  }

  applyBegins(): void {
    this.applyLeft -= 1;
    if (this.applyLeft > 0 || !this.isMember) return;
    this.applyLeft = sampleEvery;
    this.applyBeganMs = performance.now();
  }

  applyDone(): void {
    if (this.applyBeganMs < 0) return;
    const ms = Math.round(performance.now() - this.applyBeganMs);
    this.percentiles.write_final_proc_time_ms.add(ms, this.applyWeight);
    this.applyWeight = sampleEvery;
    this.applyBeganMs = -1;
  }
}

/** Records the wall-clock ages of transactions. Skips negative ages, which come from a clock that is ahead. */
export class TxnAges {
  constructor(private readonly summary: PercentileSummary) {}

  add(createdMs: number): void {
    const ageMs = Date.now() - createdMs;
    if (ageMs >= 0) this.summary.add(ageMs);
  }
}

/** Samples one transaction at a time, and records its age when a later event reaches its zxid. */
export class AwaitedAge {
  private zxid: bigint | null = null;
  private createdMs = 0;
  private readonly ages: TxnAges;

  constructor(summary: PercentileSummary) {
    this.ages = new TxnAges(summary);
  }

  await(payload: Buffer): void {
    if (this.zxid !== null) return;
    this.zxid = payload.readBigInt64BE(txnZxidAt);
    this.createdMs = txnTimeMs(payload);
  }

  reached(zxid: bigint): void {
    if (this.zxid === null || zxid < this.zxid) return;
    const isOfThisEpoch = zxidEpoch(zxid) === zxidEpoch(this.zxid);
    this.zxid = null;
    // A transaction of an earlier epoch may have been truncated.
    if (isOfThisEpoch) this.ages.add(this.createdMs);
  }
}

/** `long clientId, int cxid, long zxid, long time`: TxnHeader of zookeeper.jute. */
const txnZxidAt = 12;
const txnTimeAt = 20;

/** Returns a transaction's creation time in ms, by its creator's wall clock. */
export function txnTimeMs(payload: Buffer): number {
  return longNumber(getInt(payload, txnTimeAt), getInt(payload, txnTimeAt + 4));
}
