import { type Observation, observed, sourceOf } from '../quorum/observations';
import type { ProbeReading } from '../readings/reading';

/** Detects data loss from the leaders' readings. It uses no session: after a loss, members refuse the console's too. Pure. */

export interface DataLoss {
  readonly at: number;
  readonly evidence: readonly Observation<'zxidBack' | 'emptied' | 'otherZnodes'>[];
  /** A deliberate recovery caused it. */
  readonly isExpected?: boolean;
  /** A user has acknowledged it as intended. */
  readonly isAcknowledged?: boolean;
}

/** ZooKeeper's own znodes: the root twice, /zookeeper and its two children. */
const emptyTreeMax = 5;
/** A smaller drop is not a loss: the leader may have deleted empty container znodes. */
const lostMin = 10;
/** A deposed leader may report its old zxid until it notices, so the zxid must stay behind for a second reading. */
const confirmedAfterMs = 3_000;
const mixedSlackMs = 30_000;

interface Head {
  readonly member: string;
  readonly reading: ProbeReading;
  readonly zxid: bigint;
}

function lossBetween(before: Head, after: Head): DataLoss['evidence'] {
  const { member, reading } = after;
  const { znodes, ephemerals, zxid } = before.reading;
  const isBack = after.zxid < before.zxid;
  const isNewEpoch = after.zxid >> 32n !== before.zxid >> 32n;
  // Ephemeral znodes vanish with their sessions.
  const persistent = (znodes ?? 0) - (ephemerals ?? (isBack ? 0 : Infinity));
  const isEmptied =
    (isBack || isNewEpoch) &&
    (reading.znodes ?? Infinity) <= emptyTreeMax &&
    persistent >= emptyTreeMax + lostMin;
  return [
    ...(isBack ? [observed('zxidBack', member, 'srvr', reading.at, { from: zxid!, to: reading.zxid! })] : []),
    ...(isEmptied
      ? [observed('emptied', member, sourceOf(reading), reading.at, { from: znodes!, to: reading.znodes! })]
      : []),
  ];
}

export class DataLossMonitor {
  private newest: Head | null = null;
  private suspected: DataLoss | null = null;
  /** Each member's last reading that showed no loss of its own data. */
  private readonly intact = new Map<string, Head>();
  private readonly heads = new Set<string>();
  /** The last period in which several members were leaders or standalone at once. */
  private mixed: { readonly from: number; readonly to: number } | null = null;
  private severalSince: number | null = null;
  /** The last loss that was noticed. */
  loss: DataLoss | null = null;

  /** Whether a session at this time may have reached a member that is not part of the ensemble, and has other data. */
  wasMixedAt(at: number): boolean {
    return this.mixed !== null && at >= this.mixed.from - mixedSlackMs && at <= this.mixed.to + mixedSlackMs;
  }

  add(member: string, reading: ProbeReading): void {
    const { role, zxid } = reading;
    const isHead = role === 'leader' || role === 'standalone';
    if (isHead) this.heads.add(member);
    else this.heads.delete(member);
    this.severalSince = this.heads.size > 1 ? (this.severalSince ?? reading.at) : null;
    if (this.severalSince !== null && reading.at - this.severalSince >= confirmedAfterMs)
      this.mixed = { from: this.severalSince, to: reading.at };
    if (zxid === null) return;
    const head = { member, reading, zxid: BigInt(zxid) };
    const own = this.intact.get(member);
    const hasLost = own !== undefined && lossBetween(own, head).length > 0;
    if (!hasLost) this.intact.set(member, head);
    if (!isHead) return;
    const { newest } = this;
    // Separate ensembles and standalone servers have unrelated zxids.
    const isRelated =
      newest !== null && newest.reading.role === role && (role === 'leader' || newest.member === member);
    const evidence = isRelated ? lossBetween(newest, head) : [];
    if (evidence.length === 0) {
      if (isRelated || newest === null || role === 'leader') this.newest = head;
      if (isRelated) this.suspected = null;
      return;
    }
    // If this leader's own data never went back, it may simply lead another ensemble.
    if (!hasLost && newest!.member !== member) return;
    // Two leaders are a problem of their own, and which has the right data is unknown.
    if (newest!.member !== member && this.heads.has(newest!.member)) return;
    const suspected = this.suspected ?? { at: reading.at, evidence };
    const isConfirmed =
      newest!.member === member ||
      evidence.some(({ kind }) => kind === 'emptied') ||
      reading.at - suspected.at >= confirmedAfterMs;
    this.suspected = isConfirmed ? null : suspected;
    if (!isConfirmed) return;
    this.loss = suspected;
    this.newest = head;
    this.intact.clear();
    this.intact.set(member, head);
  }
}
