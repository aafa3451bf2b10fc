/** Types for servers and quorums. `quorum-config.ts` creates the values. Election, zab and peer only read them. */

/** An id as in `myid` and `server.N`: 0 to 255 for members, or negative if a leader assigned it to an observer. */
export type ServerId = number;

export interface HostPort {
  readonly host: string;
  /** 0 to 65535. */
  readonly port: number;
}

/** One of a server's addresses. A server.N line joins several with `|`. */
export interface QuorumAddress {
  readonly host: string;
  /** The port on which a leader accepts learners. */
  readonly quorumPort: number;
  readonly electionPort: number;
}

export type LearnerType = 'participant' | 'observer';

/** One server.N line. */
export interface QuorumServer {
  readonly serverId: ServerId;
  /** At least one. */
  readonly addresses: readonly QuorumAddress[];
  readonly type: LearnerType;
  /** Null if the line has none. */
  readonly clientAddress: HostPort | null;
  /** The TLS client address (since ZooKeeper 3.10), or null if the line has none. */
  readonly secureClientAddress: HostPort | null;
}

/** The members of an ensemble, and the rule for a quorum (Apache's QuorumVerifier). Immutable. */
export interface QuorumConfig {
  /** The zxid of the reconfig transaction, or 0 if there has been no reconfig. */
  readonly version: bigint;
  readonly servers: ReadonlyMap<ServerId, QuorumServer>;
  /** The participants, including those of weight 0. */
  readonly voters: ReadonlySet<ServerId>;
  readonly observers: ReadonlySet<ServerId>;
  /** Whether these servers form a quorum. Only voters count. */
  hasQuorum(serverIds: ReadonlySet<ServerId>): boolean;
  /** 1 for a voter in a majority config, and 0 for a server that cannot be elected. */
  weight(serverId: ServerId): number;
  withVersion(version: bigint): QuorumConfig;
  /** Returns the text used in notifications, NEWLEADER, reconfig transactions and `/zookeeper/config`. */
  toText(): string;
}
