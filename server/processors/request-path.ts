import type { Client } from './client';
import type { AuditDetails, WriteRequest } from './requests';
import type { Session } from '@/server/session/session-tracker';
import type { Txn } from '@/server/tree/txn';

/**
 * How a write is handled depends on the server's role. A standalone server or leader creates and logs a transaction
 * (`primary-path`). A learner forwards the write to its leader (`learner-path`). In both cases the transaction later
 * reaches `WriteFinisher.finish`. A partitioned member rejects the write (`read-only-path`).
 */

export interface PendingWrite {
  readonly txn: Txn;
  /** The request's type. The txn's type may be `error` instead. */
  readonly type: number;
  /** Null for the server's own writes (session expiry, container deletion) and those of other servers' clients. */
  readonly client: Client | null;
  /** When the request reached this server. Its latency begins there. */
  readonly receivedMs: number;
  readonly asked?: AuditDetails | null | undefined;
  readonly withStat?: ReadonlySet<number> | null | undefined;
}

export interface WriteFinisher {
  finish(write: PendingWrite, nowMs: number): void;
  /** Replies to a rejected write or sync, which had no effect. */
  refused(client: Client, type: number, xid: number, err: number): void;
  syncDone(client: Client, nowMs: number): void;
  revalidated(sessionId: bigint, valid: boolean, nowMs: number): void;
}

export interface RequestPath {
  /** The number of accepted writes and syncs that are not finished. */
  readonly outstanding: number;
  /** Whether this server has authority over sessions: it expires them, and revalidates them without asking a leader. */
  readonly isPrimary: boolean;
  /** Whether only clients that allow read-only mode are served. */
  readonly isReadOnly: boolean;
  submit(request: WriteRequest, client: Client | null, receivedMs: number): void;
  /** Whether other servers can be ahead of the applied tree, so that a sync must wait. */
  readonly canLag: boolean;
  /** Leads to `WriteFinisher.syncDone`, possibly at once. */
  sync(client: Client, xid: number, nowMs: number): void;
  /** Moves a session to this server. Returns whether it is valid, or null if the result comes through `revalidated`. */
  claim(session: Session | undefined, sessionId: bigint, timeoutMs: number): boolean | null;
}
