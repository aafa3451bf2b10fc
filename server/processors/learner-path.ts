import { Fifo } from '@/lib/base/fifo';
import { KeyedQueues } from '@/lib/base/keyed-queues';
import { ops } from '@/lib/protocol/ops';
import type { ForwardedRequest } from '@/server/zab/contract';
import type { Session } from '@/server/session/session-tracker';
import { readTxn, type Txn } from '@/server/tree/txn';

import type { Client } from './client';
import type { PendingWrite, RequestPath, WriteFinisher } from './request-path';
import type { AuditDetails, WriteRequest } from './requests';

/**
 * The request path of a follower or observer. Writes are forwarded to the leader and return as transactions. A client
 * gets its reply when the transaction with its session and cxid is committed (Apache's CommitProcessor). There is no
 * other kind of reply, because a failed write is also a transaction.
 */

/** The part of server/zab/learner that this path uses. */
export interface LeaderLink {
  request(request: ForwardedRequest): void;
  sync(sessionId: bigint, cxid: number, body: Buffer): void;
  revalidate(sessionId: bigint, timeoutMs: number): void;
}

interface Waiting {
  readonly cxid: number;
  readonly type: number;
  readonly client: Client | null;
  readonly receivedMs: number;
  /** The leader does not know local sessions and reports them as expired. This is the error to return instead. */
  readonly ephemeralFault: number;
  readonly asked: AuditDetails | null;
  readonly withStat: ReadonlySet<number> | null;
}

export class LearnerPath implements RequestPath {
  readonly isPrimary = false;
  readonly isReadOnly = false;
  readonly canLag = true;
  outstanding = 0;
  /** The forwarded, uncommitted writes of each session, in order. */
  private readonly waiting = new KeyedQueues<bigint, Waiting>();
  private readonly syncs = new Fifo<Client>();

  constructor(
    private readonly leader: LeaderLink,
    private readonly finisher: WriteFinisher,
  ) {}

  submit(request: WriteRequest, client: Client | null, receivedMs: number): void {
    const {
      type,
      xid: cxid,
      sessionId,
      authInfo,
      body,
      ephemeralFault,
      asked = null,
      withStat = null,
    } = request;
    this.waiting.push(sessionId, { cxid, type, client, receivedMs, ephemeralFault, asked, withStat });
    this.outstanding += 1;
    const bytes = body === null ? noBytes : body.bytes.subarray(body.offset, body.end);
    this.leader.request({ sessionId, cxid, type, body: bytes, authInfo });
  }

  committed(payload: Buffer, nowMs: number): void {
    const txn = readTxn(payload);
    const waiting = this.takeWaiting(txn);
    if (txn.type === ops.error.code && waiting !== undefined && waiting.ephemeralFault !== 0)
      txn.err = waiting.ephemeralFault;
    const write: PendingWrite = {
      txn,
      type: waiting?.type ?? txn.type,
      client: waiting?.client ?? null,
      receivedMs: waiting?.receivedMs ?? nowMs,
      asked: waiting?.asked ?? null,
      withStat: waiting?.withStat ?? null,
    };
    this.finisher.finish(write, nowMs);
  }

  private takeWaiting(txn: Txn): Waiting | undefined {
    const oldest = this.waiting.first(txn.clientId);
    if (oldest === undefined || oldest.cxid !== txn.cxid) return undefined;
    // The leader expires sessions with cxid 0. Such a transaction is not the reply to a request of another type.
    if (txn.type === ops.closeSession.code && oldest.type !== ops.closeSession.code) return undefined;
    this.waiting.shift(txn.clientId);
    this.outstanding -= 1;
    return oldest;
  }

  sync(client: Client, xid: number): void {
    this.outstanding += 1;
    this.syncs.push(client);
    this.leader.sync(client.session!.sessionId, xid, noBytes);
  }

  syncDone(nowMs: number): void {
    const client = this.syncs.shift();
    if (client === undefined) return;
    this.outstanding -= 1;
    this.finisher.syncDone(client, nowMs);
  }

  claim(_session: Session | undefined, sessionId: bigint, timeoutMs: number): null {
    this.leader.revalidate(sessionId, timeoutMs);
    return null;
  }
}

const noBytes = Buffer.alloc(0);
