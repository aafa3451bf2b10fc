import type { FolderSizes } from '@/server/storage/folder-sizes';
import type { EnsembleView } from './role-view';
import type { ServerConfig } from '@/server/config/server-config';
import type { PortKind } from '@/server/net/client-port';
import type { ServerMetrics } from '@/server/metrics/registry';
import type { ServerStats } from '@/server/metrics/server-stats';

/**
 * The server state that the four-letter words and the AdminServer read, and the little that they change. Lists are
 * iterated once and lazily while the reply is sent. So an iteration must tolerate concurrent changes (as Map and Set
 * do), and must neither skip nor repeat an item that stays.
 */
export interface ServerView {
  readonly config: ServerConfig;
  /** The current client port, which a reconfig may change. −1 if there is none, as for `secureClientPort`. */
  clientPort(): number;
  secureClientPort(): number;
  readonly stats: ServerStats;
  readonly metrics: ServerMetrics;

  /** Null on a standalone server. */
  ensemble(): EnsembleView | null;

  /** False before the database is loaded, and during shutdown. Most four-letter words then report only that. */
  isServing(): boolean;
  uptimeMs(): number;
  lastProcessedZxid(): bigint;
  /** Requests that were received but not answered yet, over all connections. */
  outstandingRequests(): number;

  /** Counts the root twice, as Apache does, so an empty tree has 5. */
  nodeCount(): number;
  /** Characters of paths plus bytes of data; an empty tree has 44. */
  approximateDataSize(): number;
  ephemeralsCount(): number;
  /** Data and child watches. */
  watchCount(): number;
  /** The number of global sessions. */
  sessionCount(): number;
  localSessionCount(): number;
  connectionCount(): number;
  /** Client TLS handshakes in progress. */
  handshakeCount(): number;

  /** The probability, 0 to 1, with which the throttle drops a new session. */
  connectionDropShare(): number;
  /** The quotas in the tree. An unset limit or usage is −1. */
  quotas(): Iterable<QuotaView>;

  connections(port: PortKind): Iterable<ConnectionView>;
  sessions(): Iterable<{ readonly sessionId: bigint; readonly timeoutMs: number }>;
  /** Sessions grouped by expiry time, soonest first. Not meaningful on learners. */
  sessionBuckets(): Iterable<ExpiryBucket<bigint>>;
  /** Like `sessionBuckets`, for local sessions. Null if they are disabled. */
  localSessionBuckets(): Iterable<ExpiryBucket<bigint>> | null;
  /** Connections grouped by the time at which they are dropped if idle, soonest first. */
  connectionBuckets(): Iterable<ExpiryBucket<ConnectionView>>;
  ephemerals(): Iterable<SessionPaths>;
  /** Sessions that own at least one ephemeral znode. */
  ephemeralSessionCount(): number;
  /** The data-watch table (exists, getData), the only one that wchs, wchc and wchp show. */
  dataWatches(): DataWatchView;
  /** Digests logged every 128 transactions, oldest first; empty when digests are off. */
  digestLog(): Iterable<{ readonly zxid: bigint; readonly treeDigest: bigint }>;

  /** The bytes in the snapshot and log folders. */
  readonly folderSizes: Pick<FolderSizes, 'last' | 'refresh'>;
  /** The newest snapshot on disk, with its wall-clock write time. Null before the first. */
  lastSnapshot(): { readonly zxid: bigint; readonly writtenMs: number } | null;

  readonly traceMask: bigint;
  setTraceMask(mask: bigint): void;
  /** `crst`: resets the counters of all connections. */
  resetConnectionStats(): void;
}

export interface QuotaView {
  /** The path that the quota applies to. */
  readonly owner: string;
  readonly limits: QuotaFigures & { readonly countHard: number; readonly bytesHard: number };
  readonly usage: QuotaFigures;
}

interface QuotaFigures {
  readonly count: number;
  readonly bytes: number;
}

export interface ConnectionView {
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** 1 when reading, 4 when a reply waits for the socket, 5 for both, 0 for the connection of a four-letter word. */
  readonly interestOps: number;
  /** Requests of this connection not yet answered. */
  readonly outstandingRequests: number;
  readonly packetsReceived: number;
  readonly packetsSent: number;
  /** 0 before the session is set up. */
  readonly sessionId: bigint;
  /** Apache's four letters for the last operation answered: NA, SESS, PING, CREA, GETD … */
  readonly lastOperation: string;
  /** Wall clock, ms since 1970. */
  readonly establishedMs: number;
  /** Negotiated session timeout. */
  readonly sessionTimeoutMs: number;
  /** −1 before the first request. */
  readonly lastCxid: number;
  /** −1 before the first reply. */
  readonly lastZxid: bigint;
  /** Monotonic clock. */
  readonly lastResponseTimeMs: number;
  readonly lastLatencyMs: number;
  readonly minLatencyMs: number;
  readonly avgLatencyMs: number;
  readonly maxLatencyMs: number;
}

export interface ExpiryBucket<Member> {
  /** Wall clock, ms since 1970. */
  readonly expiresAtMs: number;
  readonly size: number;
  members(): Iterable<Member>;
}

export interface SessionPaths {
  readonly sessionId: bigint;
  paths(): Iterable<string>;
}

export interface DataWatchView {
  /** Counts the connections with a data watch, the watched paths and the watches. */
  summary(): { readonly connections: number; readonly paths: number; readonly watches: number };
  bySession(): Iterable<SessionPaths>;
  byPath(): Iterable<{ readonly path: string; sessionIds(): Iterable<bigint> }>;
}

/** Whether this is a follower or observer, whose sessions are expired by the leader. */
export function isLearner(view: ServerView): boolean {
  const mode = view.ensemble()?.mode;
  return mode !== undefined && mode !== 'leader';
}

export function isReadOnly(view: ServerView): boolean {
  return view.ensemble()?.mode === 'read-only';
}
