import { assert, AssertionFailure } from '@/lib/base/assert';
import { Fifo } from '@/lib/base/fifo';
import { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import { errorCodes } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { ops } from '@/lib/protocol/ops';
import type { ForwardedRequest, LearnerRef } from '@/server/zab/contract';
import type { Session } from '@/server/session/session-tracker';
import { writeTxn } from '@/server/tree/txn';
import type { Client } from './client';
import type { Database } from './database';
import type { PrepMeter } from './meter';
import type { PrepProcessor } from './prep';
import type { PendingWrite, RequestPath, WriteFinisher } from './request-path';
import { noSessionErrors, type WriteRequest } from './requests';

/**
 * The request path of a server that assigns zxids: a standalone server or a leader. Prep creates the transaction, and
 * the appender logs it (a leader also proposes it). Once it is on disk, or committed by a quorum, `finishNext` applies
 * it and replies.
 */

/** The sink for transactions: the log (TxnLog in server/storage/contract), or a leader that wraps it. */
export interface TxnAppender {
  begin(): JuteWriter;
  end(zxid: bigint): void;
}

interface PrimaryWrite extends PendingWrite {
  /** The number with which to release prep's changes. */
  readonly use: number;
  readonly owner: object;
}

/** The owner of sessions whose clients are connected to this server. */
const thisServer = {};

export class PrimaryPath implements RequestPath {
  readonly isPrimary = true;
  readonly isReadOnly = false;
  private readonly pending = new Fifo<PrimaryWrite>();
  private syncs = 0;
  /** Sessions with an outstanding createSession. */
  private readonly creating = new Set<bigint>();

  constructor(
    readonly prep: PrepProcessor,
    private readonly database: Database,
    private readonly appender: TxnAppender,
    private readonly finisher: WriteFinisher,
    private readonly meter: PrepMeter,
    /** The wall clock, for transaction times. */
    private readonly wallMs: () => number,
    /** Queues a sync behind the current proposals. Null on a standalone server, which never lags. */
    private readonly requestSync: ((client: Client, nowMs: number) => void) | null = null,
    /** Whether an unknown session may be a local session of another server. */
    private readonly mayBeLocal: (sessionId: bigint) => boolean = () => false,
  ) {}

  get outstanding(): number {
    return this.pending.size + this.syncs;
  }

  submit(request: WriteRequest, client: Client | null, receivedMs: number): void {
    this.accept(request, client, thisServer, receivedMs);
  }

  private accept(request: WriteRequest, client: Client | null, owner: object, receivedMs: number): void {
    const { prep, meter } = this;
    const before = prep.changes.size;
    meter.prepBegins(request.type === ops.closeSession.code);
    const { txn, use } = prep.prepare(request, this.wallMs());
    meter.prepDone(prep.changes.size - before);
    writeTxn(this.appender.begin(), txn);
    this.appender.end(txn.zxid);
    meter.writeProposed();
    const { type, asked, withStat } = request;
    this.pending.push({ txn, type, use, client, receivedMs, owner, asked, withStat });
    if (request.type === ops.createSession.code) this.creating.add(request.sessionId);
  }

  /** Handles a request forwarded by a learner. The learner replies to its client when the transaction is committed. */
  forwarded(from: LearnerRef, request: ForwardedRequest, nowMs: number): void {
    const { sessionId, cxid, type, body, authInfo } = request;
    const session = this.database.sessions.get(sessionId) ?? null;
    const { fault, ephemeralFault } = this.sessionErrors(session, sessionId, type, from);
    const write: WriteRequest = {
      type,
      xid: cxid,
      sessionId,
      session,
      fault,
      ephemeralFault,
      authInfo,
      body: new JuteReader(body),
      asked: null,
      withStat: null,
    };
    this.accept(write, null, from, nowMs);
    if (type === ops.closeSession.code && session !== null && write.fault === 0) session.closing = true;
  }

  /** An unknown session has either expired or is local to the learner that forwarded the request. */
  private sessionErrors(
    session: Session | null,
    sessionId: bigint,
    type: number,
    from: LearnerRef,
  ): Pick<WriteRequest, 'fault' | 'ephemeralFault'> {
    const isMoved = session !== null && session.owner !== null && session.owner !== from;
    if (isMoved) return { fault: errorCodes.SESSIONMOVED, ephemeralFault: 0 };
    const isKnown = session !== null || this.creating.has(sessionId);
    if (isKnown || type === ops.createSession.code || type === ops.closeSession.code) return noSessionErrors;
    const fault = this.mayBeLocal(sessionId) ? 0 : errorCodes.SESSIONEXPIRED;
    return { fault, ephemeralFault: errorCodes.SESSIONEXPIRED };
  }

  /** Finishes the oldest write, which is now on disk or committed. */
  finishNext(nowMs: number): void {
    const write = this.pending.shift();
    assert(write !== undefined, 'a write that was never logged was reported as durable');
    this.finisher.finish(write, nowMs);
    const { changes } = this.prep;
    const before = changes.size;
    changes.release(write.use);
    this.meter.changesReleased(before - changes.size);
    if (write.type !== ops.createSession.code) return;
    this.creating.delete(write.txn.clientId);
    const session = this.database.sessions.get(write.txn.clientId);
    if (session !== undefined) session.owner = write.owner;
  }

  /** Like `finishNext`, but asserts that the oldest write has this zxid. */
  committed(zxid: bigint, nowMs: number): void {
    const next = this.pending.at(0)?.txn.zxid;
    if (next !== zxid)
      throw new AssertionFailure(
        `${formatZxid(zxid)} was committed, but ${next === undefined ? 'nothing' : formatZxid(next)} was next`,
      );
    this.finishNext(nowMs);
  }

  get canLag(): boolean {
    return this.requestSync !== null;
  }

  sync(client: Client, _xid: number, nowMs: number): void {
    this.syncs += 1;
    this.requestSync!(client, nowMs);
  }

  /** Completes a sync that was queued with `requestSync`. */
  syncDone(client: Client, nowMs: number): void {
    this.syncs -= 1;
    this.finisher.syncDone(client, nowMs);
  }

  claim(session: Session | undefined): boolean {
    if (session === undefined || session.closing) return false;
    session.owner = thisServer;
    return true;
  }

  /** Revalidates the session of a client that reconnects to a learner. */
  revalidate(from: LearnerRef, sessionId: bigint, timeoutMs: number, nowMs: number): boolean {
    const session = this.database.sessions.get(sessionId);
    if (session === undefined || session.closing) return false;
    session.owner = from;
    this.database.sessions.touch(session, timeoutMs, nowMs);
    return true;
  }

  /** A learner reported activity of a session. */
  touched(sessionId: bigint, timeoutMs: number, nowMs: number): void {
    const session = this.database.sessions.get(sessionId);
    if (session !== undefined) this.database.sessions.touch(session, timeoutMs, nowMs);
  }

  /** Whether the session has moved to another server. */
  static isMoved(session: Session): boolean {
    return session.owner !== null && session.owner !== thisServer;
  }
}
