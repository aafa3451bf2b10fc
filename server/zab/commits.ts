import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { Broadcast } from './broadcast';
import type { LoggedTxn } from './contract';
import type { LearnerRequests } from './learner-requests';
import type { LeaderOptions } from './options';
import { Proposals } from './proposals';

/**
 * The commit logic of an established leader. Proposals are committed in zxid order, as soon as a quorum has them on
 * disk. A reconfig and all later proposals need quorums of both the old and the new config, and its commit activates
 * the new one. A leader that does not lead the new ensemble commits nothing after that, and leaves it to the designated
 * leader.
 */
export class Commits {
  /**
   * The designated leader after a reconfig that ends this leadership: another server, or this one if it is the only
   * voter and its address changed. Null while this server still commits.
   */
  successor: ServerId | null = null;
  private readonly proposals: Proposals;

  constructor(
    private readonly options: LeaderOptions,
    private readonly broadcast: Broadcast,
    private readonly requests: LearnerRequests,
    /** Returns true if `advance` must stop, and will be called again. That is like later acknowledgements. */
    private readonly yields: () => boolean,
  ) {
    this.proposals = new Proposals(options.config);
  }

  get config(): QuorumConfig {
    return this.proposals.config;
  }

  /** The config of a reconfig that is proposed but not committed. */
  get pendingConfig(): QuorumConfig | null {
    return this.proposals.pending?.config ?? null;
  }

  /** Whether these servers are a quorum of the config, and also of the pending one, if any. */
  hasQuorum(serverIds: ReadonlySet<ServerId>): boolean {
    return this.config.hasQuorum(serverIds) && (this.pendingConfig?.hasQuorum(serverIds) ?? true);
  }

  /** A server has everything up to `zxid` on its disk. */
  acknowledged(serverId: ServerId, zxid: bigint): void {
    this.proposals.acknowledge(serverId, zxid);
  }

  /** Discards a reconnecting voter's acknowledgements. Its log may be truncated, so it must acknowledge again. */
  forget(serverId: ServerId): void {
    this.proposals.forget(serverId);
  }

  reconfigProposed(zxid: bigint, config: QuorumConfig): void {
    this.proposals.pending = { zxid, config };
    this.options.host.configProposed(config);
  }

  /** Commits every proposal that has the required quorums. */
  advance(nowMs: number): void {
    const { history } = this.options;
    if (this.successor !== null || history.uncommitted.size === 0) return;
    const reached = this.proposals.committable(history.lastCommitted, history.lastLogged);
    if (reached === null) return;
    while (this.successor === null && (history.uncommitted.at(0)?.zxid ?? reached + 1n) <= reached) {
      this.commitNext(nowMs);
      if (this.yields()) return;
    }
  }

  private commitNext(nowMs: number): void {
    const { history, host } = this.options;
    const txn = history.commit();
    this.options.meter?.committed(txn.payload);
    const { pending } = this.proposals;
    if (pending !== null && pending.zxid === txn.zxid) return this.commitReconfig(txn, pending.config, nowMs);
    this.broadcast.commit(txn);
    host.commit(txn.zxid, nowMs);
    this.requests.committed(txn.zxid, nowMs);
  }

  private commitReconfig(txn: LoggedTxn, config: QuorumConfig, nowMs: number): void {
    const { serverId, host } = this.options;
    const keeps = this.keepsLeading(config);
    const designated = keeps ? serverId : (this.proposals.successor(serverId, txn.zxid) ?? serverId);
    this.broadcast.activate(txn, designated);
    this.proposals.config = config;
    this.proposals.pending = null;
    host.commit(txn.zxid, nowMs);
    this.requests.committed(txn.zxid, nowMs);
    if (!keeps) this.successor = designated;
    host.configCommitted(config, designated);
  }

  /** Commits a config proposed before this leader began, now that quorums of both configs are synced (`acks`). */
  complete(config: QuorumConfig, acks: ReadonlySet<ServerId>): void {
    const { serverId, host } = this.options;
    const keeps = this.keepsLeading(config);
    const other = [...acks].find((acked) => acked !== serverId && config.voters.has(acked));
    const designated = keeps ? serverId : (other ?? serverId);
    this.proposals.config = config;
    if (!keeps) this.successor = designated;
    host.configCommitted(config, designated);
  }

  /** A leader continues if it is a voter in the new config with the same addresses. */
  private keepsLeading(config: QuorumConfig): boolean {
    const { serverId } = this.options;
    const addresses = (of: QuorumConfig): string =>
      JSON.stringify(of.servers.get(serverId)?.addresses.map(({ host, quorumPort }) => [host, quorumPort]));
    return config.voters.has(serverId) && addresses(config) === addresses(this.config);
  }
}
