import type { ClusterEvent } from '@/lib/api/overview';
import { epochOf } from '@/lib/protocol/zxid';
import { isRebuiltBetween } from '../readings/member-row';
import type { ProbeReading } from '../readings/reading';

/** Finds the elections behind a cluster's shared addresses. They show as a higher epoch, which names no leader. Pure. */

/** If no member has answered for longer, the time of an election is unknown. */
const gapMaxMs = 300_000;

interface Highest {
  readonly zxid: string;
  /**
   * A follower reports the former epoch until the next write. So an epoch is known to have been the current one only
   * if its leader has reported it, or if the zxid has advanced in it.
   */
  readonly wasCurrent: boolean;
}

export class SharedElections {
  private highest: Highest | null = null;
  private answeredAt = -Infinity;

  /** Takes each reading of the cluster, and returns the election that it shows for the first time. */
  add({ at, role, zxid, shared }: ProbeReading): ClusterEvent[] {
    if (!shared || shared.answers.some((one) => one.role === 'standalone')) return [];
    if (zxid === null && role !== 'looking' && role !== 'readOnly') return [];
    const before = Math.abs(at - this.answeredAt) <= gapMaxMs ? this.highest : null;
    this.answeredAt = at;
    this.highest = before;
    if (zxid === null) return [];
    const from = epochOf(BigInt(before?.zxid ?? zxid));
    const to = epochOf(BigInt(zxid));
    if (before === null || (to < from && shared.isLeadersEpoch)) {
      // A leader in a lower epoch means that the ensemble has begun again with older data.
      this.highest = { zxid, wasCurrent: shared.isLeadersEpoch };
    } else if (BigInt(zxid) > BigInt(before.zxid) || (to === from && shared.isLeadersEpoch)) {
      this.highest = { zxid, wasCurrent: true };
    }
    const isElection = before?.wasCurrent === true && to > from && !isRebuiltBetween(before.zxid, zxid);
    return isElection ? [{ at, kind: 'election', member: null, from: String(from), to: String(to) }] : [];
  }
}
