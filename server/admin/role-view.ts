import type { QuorumConfig, ServerId } from '@/server/quorum/contract';

/** A member's role in its ensemble. Standalone servers have none. */
export interface EnsembleView {
  readonly serverId: ServerId;
  readonly mode: 'leader' | 'follower' | 'observer' | 'read-only';
  /** The state and phase as mntr prints them, such as `leading - broadcast`. */
  readonly peerState: string;
  /** `election`, `discovery`, `synchronization` or `broadcast`. */
  readonly phase: string;
  /** The leader's id, which may be this member's own. Null during an election. */
  readonly leaderId: ServerId | null;
  /** With safeResizeEnabled, why no leader can be elected. Otherwise null. */
  readonly refusal: string | null;
  readonly config: QuorumConfig;
  /** Null unless this member is the leader. */
  readonly leader: LeaderView | null;
  /** For an observer, the server that it syncs from. */
  readonly masterId: ServerId | null;
  /** Set on a follower that serves observers. */
  readonly observerMaster: MasterView | null;
}

export interface MasterView {
  readonly syncedObservers: number;
  observers(): Iterable<ObserverView>;
  /** `orst`: resets the counters of all observers. */
  resetObservers(): void;
}

export interface LeaderView extends MasterView {
  readonly lastProposed: bigint;
  readonly learners: number;
  readonly syncedFollowers: number;
  /** Followers that are not voters in any config, such as one that waits to be added. */
  readonly syncedNonVoting: number;
  readonly pendingSyncs: number;
  /** The time since it was elected. */
  readonly uptimeMs: number;
  /** Proposal sizes, or −1 before the first. */
  readonly proposalBytes: { readonly last: number; readonly min: number; readonly max: number };
}

export interface ObserverView {
  /** `127.0.0.1:41812`. */
  readonly remote: string;
  readonly serverId: ServerId;
  /** When it connected, wall clock, ms. */
  readonly establishedMs: number;
  /** An upper bound on the packets that are queued but not sent yet. */
  readonly queuedPackets: number;
  readonly queuedBytes: number;
  readonly packetsReceived: number;
  readonly packetsSent: number;
  /** The number of writes from its clients. */
  readonly requests: number;
  /** The last zxid that was sent to it. */
  readonly lastZxid: bigint;
}
