import { KeeperError } from '@/lib/protocol/errors';
import type { MultiOp, MultiResult } from '@/lib/protocol/multi';
import { failureOf } from '@/lib/protocol/multi';

/** Failures between the client and a member. Errors that a member returns are KeeperErrors instead. */
export type ConnectionFaultKind =
  /** Nothing was sent, so a retry is safe. */
  | 'disconnected'
  /** The session ended before the write was sent. It was dropped, because it may have depended on that session. */
  | 'sessionEnded'
  /** A write was sent, but no reply arrived. It may or may not have been applied. */
  | 'outcomeUnknown'
  /** A read was sent and not answered in time. */
  | 'timeout'
  /** The connection ended before a read was answered. */
  | 'lost'
  /** The members reject the client's credentials. */
  | 'authFailed'
  /** A request or reply is too large. `size` and `limit` are in bytes. */
  | 'tooLarge'
  /** Too many requests are pending. Nothing was sent. */
  | 'busy'
  /** The client was closed. */
  | 'closed';

/** The message, after the member's name, for a member that disconnects unauthenticated clients. */
export const loginRequired =
  'requires clients to authenticate (sessionRequireClientSASLAuth, enforce.auth.schemes)';

export class ConnectionFault extends Error {
  override readonly name = 'ConnectionFault';

  constructor(
    readonly kind: ConnectionFaultKind,
    message: string,
    readonly size: number | null = null,
    readonly limit: number | null = null,
    /** With `authFailed`: nothing was sent, and the session resumes if a later login succeeds in time. */
    readonly mayResume = false,
  ) {
    super(message);
  }
}

/** Compares the name, not the class, because a process may load this module twice. */
export function isConnectionFault(error: unknown, kind?: ConnectionFaultKind): error is ConnectionFault {
  if (!(error instanceof Error) || error.name !== 'ConnectionFault') return false;
  return kind === undefined || (error as ConnectionFault).kind === kind;
}

const transientKinds: ReadonlySet<ConnectionFaultKind> = new Set([
  'disconnected',
  'sessionEnded',
  'lost',
  'timeout',
  'busy',
]);

/** Whether the error is transient and a retry is safe: a read failed, or the request was never sent. */
export function isPassing(error: unknown): boolean {
  return isConnectionFault(error) && (transientKinds.has(error.kind) || error.mayResume);
}

/** A `multi` was rolled back because one operation failed. The code and the path belong to that operation. */
export class MultiError extends KeeperError {
  /** The index of the failed operation. */
  readonly index: number;

  constructor(
    operations: readonly MultiOp[],
    /** One result per operation: 0 before the failed one, and −2 after it. */
    readonly results: readonly MultiResult[],
  ) {
    const { index, name } = failureOf(results) ?? { index: 0, name: 'SYSTEMERROR' };
    super(name, { path: operations[index]?.path });
    this.index = index;
  }
}
