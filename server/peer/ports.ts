import type {
  LinkHandler,
  PeerLink,
  SaveState,
  VoterStore,
  YieldTo,
  ZabStorage,
} from '@/server/zab/contract';
import type { HostPort, QuorumConfig, ServerId } from '@/server/quorum/contract';

/**
 * The I/O that a member (`quorum-peer.ts`) needs. `server/peer` and `server/net` implement it with sockets, files and
 * timers. `tests/sim` implements it virtually, and runs the same member, pipeline and tree.
 */

export interface PeerClock {
  monotonicMs(): number;
  /** May jump. Use it only for transaction times and id seeds. */
  wallMs(): number;
}

/** Sends messages between the members' election ports. The implementation manages the connections. */
export interface ElectionNetwork {
  /** Replaces any unsent notification, and connects if necessary. `to` is never this server. */
  send(to: ServerId, notification: Buffer): void;
  /** Connects to every server that is not connected. */
  connectAll(): void;
  /** Sets the servers to connect to. Called at startup and on each config change, which may move this member's port. */
  configure(config: QuorumConfig, next: QuorumConfig | null): void;
}

export interface Dialling {
  cancel(): void;
}

export interface QuorumNetwork {
  /**
   * Tries the addresses (of one server, or of several observer masters) until one connects or `timeoutMs` has passed.
   * Pauses for `leaderConnectDelayDuringRetryMs` between rounds. Calls either `connected` or `failed`.
   */
  dial<Address extends HostPort>(
    addresses: readonly Address[],
    timeoutMs: number,
    connected: (link: PeerLink, nowMs: number, address: Address) => LinkHandler,
    failed: (reason: string, nowMs: number) => void,
  ): Dialling;
  /** Accepts learners at these addresses until `close`. `connected` returns null to reject one. */
  listen(
    addresses: readonly HostPort[],
    connected: (link: PeerLink, nowMs: number) => LinkHandler | null,
  ): { close(): void };
}

/** Timers that fire as events. A cancelled timer never fires. */
export interface PeerTimers {
  after(ms: number, event: (nowMs: number) => void): { cancel(): void };
}

/** The config on disk: zoo.cfg and its dynamic file. Each write is a save (see `SaveState`). */
export interface ConfigStore {
  /** Writes `<file>.dynamic.<version hex>` and points zoo.cfg at it. */
  commit(config: QuorumConfig): void;
  /** Writes `<file>.dynamic.next`, the proposed but uncommitted config. */
  setNext(config: QuorumConfig): void;
  clearNext(): void;
}

export interface PeerPorts {
  readonly clock: PeerClock;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly timers: PeerTimers;
  readonly yieldTo?: YieldTo;
  readonly election: ElectionNetwork;
  readonly quorum: QuorumNetwork;
  readonly storage: ZabStorage & SaveState & { beginSnapshot(): void };
  readonly configs: ConfigStore;
  /** Null without `safeResizeEnabled`. */
  readonly voters: VoterStore | null;
}
