import type { QuorumConfig, ServerId } from '@/server/quorum/contract';

/**
 * Tracks how far each voter has acknowledged the proposals. ACKs arrive in proposal order, so one zxid per voter is
 * enough, and a whole batch is evaluated at once.
 */
export class Proposals {
  /** The last zxid that each voter, including the leader, has on disk. */
  private readonly acked = new Map<ServerId, bigint>();
  /** A pending reconfig. From its zxid on, quorums of both configs are needed. */
  pending: { readonly zxid: bigint; readonly config: QuorumConfig } | null = null;

  constructor(public config: QuorumConfig) {}

  /** Returns false if the zxid was already acknowledged. */
  acknowledge(serverId: ServerId, zxid: bigint): boolean {
    const before = this.acked.get(serverId);
    if (before !== undefined && before >= zxid) return false;
    this.acked.set(serverId, zxid);
    return true;
  }

  forget(serverId: ServerId): void {
    this.acked.delete(serverId);
  }

  /** Returns the highest zxid, at most `upTo`, that has the required quorums. Returns null if it is not after `from`. */
  committable(from: bigint, upTo: bigint): bigint | null {
    const { pending } = this;
    // Proposals before a pending reconfig need only a quorum of the old config.
    let least = from;
    for (
      let candidate = this.latestBefore(null);
      candidate !== null;
      candidate = this.latestBefore(candidate)
    ) {
      const zxid = candidate < upTo ? candidate : upTo;
      if (zxid <= least) break;
      const servers = this.havingAcked(candidate);
      if (!this.config.hasQuorum(servers)) continue;
      if (pending === null || zxid < pending.zxid || pending.config.hasQuorum(servers)) return zxid;
      if (pending.zxid - 1n > least) least = pending.zxid - 1n;
    }
    return least > from ? least : null;
  }

  /** Returns the highest acknowledged zxid below `limit`. */
  private latestBefore(limit: bigint | null): bigint | null {
    let latest: bigint | null = null;
    for (const zxid of this.acked.values())
      if ((limit === null || zxid < limit) && (latest === null || zxid > latest)) latest = zxid;
    return latest;
  }

  havingAcked(zxid: bigint): ReadonlySet<ServerId> {
    const servers = new Set<ServerId>();
    for (const [serverId, acked] of this.acked) if (acked >= zxid) servers.add(serverId);
    return servers;
  }

  /** Picks the most up-to-date voter of the new config that has acknowledged the reconfig, other than the leader. */
  successor(self: ServerId, zxid: bigint): ServerId | null {
    let best: ServerId | null = null;
    for (const [serverId, acked] of this.acked) {
      const eligible =
        serverId !== self && acked >= zxid && (this.pending?.config.voters.has(serverId) ?? false);
      if (eligible && (best === null || acked > this.acked.get(best)!)) best = serverId;
    }
    return best;
  }
}
