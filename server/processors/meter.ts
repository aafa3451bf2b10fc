import type { Session } from '@/server/session/session-tracker';
import type { ConnectRequest } from '@/lib/protocol/proto';

export interface RemoteClient {
  readonly remoteAddress: string;
  readonly io: { readonly remotePort?: number };
}

/** Why a client gets no session, or loses its connection at a login. */
export type Refusal =
  | { readonly kind: 'throttled' | 'readOnly' }
  | { readonly kind: 'expired' | 'wrongPassword'; readonly sessionId: bigint }
  | { readonly kind: 'unknownScheme'; readonly scheme: string; readonly known: Iterable<string> }
  | { readonly kind: 'authFailed'; readonly scheme: string }
  | { readonly kind: 'loginRequired'; readonly given: Iterable<string>; readonly expected: Iterable<string> }
  | { readonly kind: 'saslFailed'; readonly fault: string };

/** A write takes the count or the bytes below `owner` to `total`, which is above `limit`. */
export interface QuotaExcess {
  readonly owner: string;
  readonly unit: 'count' | 'bytes';
  readonly total: number;
  readonly limit: number;
  readonly isHard: boolean;
}

export interface PrepMeter {
  /** A write is about to be validated. `isClose` is true for closeSession. */
  prepBegins(isClose: boolean): void;
  /** The transaction is ready, and added `changes` change records. */
  prepDone(changes: number): void;
  /** The transaction was logged or proposed. */
  writeProposed(): void;
  /** `changes` change records were released. */
  changesReleased(changes: number): void;
}

/** Metrics of the request pipeline (server/metrics). Frame sizes include the length field. */
export interface PipelineMeter extends PrepMeter {
  /** The monotonic time in whole ms. Unlike an event's `nowMs`, it advances while the event works. */
  clockMs(): number;
  requestRead(bytes: number): void;
  /** `latencyMs` is null for a reply that says nothing about the server's latency. */
  readDone(latencyMs: number | null, replyBytes: number): void;
  writeDone(latencyMs: number, replyBytes: number): void;
  /** A request was answered or a session was created. Failed writes do not count. */
  operationDone(type: number): void;
  ttlNodesChanged(change: number): void;
  /** A committed write is about to be applied. `createdMs` is by the wall clock of the server that created it. */
  applyBegins(createdMs: number): void;
  applyDone(): void;
  /** A read was answered after waiting behind its session's writes. */
  readWaited(waitedMs: number): void;
  /** A reply bypassed the processors: for a handshake, an auth packet or an unknown operation. */
  answerSent(): void;
  /** A handshake passed the throttle, which now lacks `tokenDeficit` tokens. */
  sessionRequested(tokenDeficit: number, isReconnect: boolean): void;
  sessionRejected(): void;
  /** A connection was paused because of too many outstanding requests. */
  requestHeld(): void;
  /** A request waited for outstanding requests. `isRefused` is true if it was rejected for waiting too long. */
  requestThrottled(waitedMs: number, isRefused: boolean): void;
  /** A request waited longer than its session timeout, or its client disconnected while it waited. */
  requestStale(isDropped: boolean): void;
  largeRequestRejected(): void;
  authFailed(): void;
  /** A client sent the name of the ensemble that it expects. */
  ensembleChecked(result: 'success' | 'fail' | 'skip'): void;
  sessionExpired(session: Session): void;
  /** A client is refused, because it has seen a later zxid than `lastZxid`. Only the log reports this. */
  clientAhead?(client: RemoteClient, request: ConnectRequest, lastZxid: bigint): void;
  /** Only the log reports these two. */
  clientRefused?(client: RemoteClient, refusal: Refusal): void;
  overQuota?(excess: QuotaExcess): void;
  /** A write to `path` exceeded a quota. */
  quotaExceeded(path: string): void;
  /** A znode was read or written. `bytes` is the size of its data or child names, counted per top-level znode. */
  nodeRead(path: string, bytes: number): void;
  nodeWritten(path: string, bytes: number): void;
}
