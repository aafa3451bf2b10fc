import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { Fifo } from '@/lib/base/fifo';
import { KeyedQueues } from '@/lib/base/keyed-queues';
import { ops } from '@/lib/protocol/ops';
import type { ForwardedRequest } from './contract';
import type { Outbox } from './outbox';
import { packetTypes, writeAuthInfo, writePacket } from './quorum-packet';

/**
 * Forwards client requests from a learner and its observers to the leader. The leader answers syncs and session
 * revalidations in request order, so their callbacks are queued until then.
 */

type Revalidated = (valid: boolean, nowMs: number) => void;

export class Upstream {
  private readonly syncs = new Fifo<(nowMs: number) => void>();
  private readonly revalidations = new KeyedQueues<bigint, Revalidated>();
  /** The sessions that observers reported as active since the last PING, with their timeouts. */
  private readonly observerSessions = new Map<bigint, number>();

  constructor(private readonly out: Outbox) {}

  /** The result arrives as a transaction. */
  request({ sessionId, cxid, type, body, authInfo }: ForwardedRequest): void {
    const writer = this.out.next();
    writer.int(packetTypes.REQUEST);
    writer.long(-1n);
    writer.int(16 + body.length);
    writer.long(sessionId);
    writer.int(cxid);
    writer.int(type);
    writer.raw(body);
    writeAuthInfo(writer, authInfo);
  }

  /** Calls `done` once everything proposed before the sync is committed. */
  sync(request: Omit<ForwardedRequest, 'type'>, done: (nowMs: number) => void): void {
    this.syncs.push(done);
    this.request({ ...request, type: ops.sync.code });
  }

  revalidate(sessionId: bigint, timeoutMs: number, answered: Revalidated): void {
    this.revalidations.push(sessionId, answered);
    const data = new JuteWriter(12);
    data.long(sessionId);
    data.int(timeoutMs);
    writePacket(this.out.next(), packetTypes.REVALIDATE, -1n, data.view());
  }

  touched(sessionId: bigint, timeoutMs: number): void {
    this.observerSessions.set(sessionId, timeoutMs);
  }

  /** Answers a PING. `own` lists the active sessions of this server's own clients. */
  answerPing(zxid: bigint, own: Iterable<readonly [sessionId: bigint, timeoutMs: number]>): void {
    const data = new JuteWriter(256);
    for (const sessions of [own, this.observerSessions])
      for (const [sessionId, timeoutMs] of sessions) {
        data.long(sessionId);
        data.int(timeoutMs);
      }
    this.observerSessions.clear();
    writePacket(this.out.next(), packetTypes.PING, zxid, data.view());
  }

  synced(nowMs: number): void {
    this.syncs.shift()?.(nowMs);
  }

  revalidated(data: Buffer | null, nowMs: number): void {
    const reader = new JuteReader(data ?? Buffer.alloc(0));
    const sessionId = reader.long();
    const valid = reader.boolean();
    this.revalidations.shift(sessionId)?.(valid, nowMs);
  }
}
