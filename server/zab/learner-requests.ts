import { Fifo } from '@/lib/base/fifo';
import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import type { ForwardedRequest, LeaderHost } from './contract';
import type { LearnerHandler } from './learner-handler';
import type { LearnerRequestHandler } from './learner-master';
import { packetBytes, packetTypes, revalidatedBytes, type QuorumPacket } from './quorum-packet';

/**
 * Handles what learners forward for their clients: writes, syncs, session revalidations and session activity. A sync
 * completes once everything proposed before it is committed. Waiting syncs are kept here, including those of the
 * leader's own clients.
 */

/** A learner's or local client's sync that waits for the commit of `zxid`. */
type WaitingSync = { readonly zxid: bigint } & (
  | { readonly from: LearnerHandler }
  | { readonly from: null; readonly tag: unknown }
);

export interface RequestParts {
  readonly host: LeaderHost;
  /** The last zxid proposed, and the number of uncommitted proposals. */
  readonly lastProposed: bigint;
  readonly outstanding: number;
  /** Sends the buffered broadcast packets, which must precede a reply. */
  flush(): void;
}

export class LearnerRequests implements LearnerRequestHandler {
  private readonly syncs = new Fifo<WaitingSync>();

  constructor(private readonly parts: RequestParts) {}

  get pendingSyncs(): number {
    return this.syncs.size;
  }

  touched(handler: LearnerHandler, data: Buffer | null, nowMs: number): void {
    for (const [sessionId, timeoutMs] of readTouched(data))
      this.parts.host.touched(handler, sessionId, timeoutMs, nowMs);
  }

  revalidate(handler: LearnerHandler, data: Buffer | null, nowMs: number): void {
    const reader = new JuteReader(data ?? Buffer.alloc(0));
    const sessionId = reader.long();
    const valid = this.parts.host.revalidate(handler, sessionId, reader.int(), nowMs);
    this.parts.flush();
    handler.send(packetBytes(packetTypes.REVALIDATE, -1n, revalidatedBytes(sessionId, valid)), nowMs);
  }

  requested(handler: LearnerHandler, packet: QuorumPacket, nowMs: number): void {
    const request = readForwarded(packet);
    if (request.type === ops.sync.code)
      return this.queueSync({ zxid: this.parts.lastProposed, from: handler }, nowMs);
    this.parts.host.forwarded(handler, request, nowMs);
  }

  sync(tag: unknown, nowMs: number): void {
    this.queueSync({ zxid: this.parts.lastProposed, from: null, tag }, nowMs);
  }

  private queueSync(sync: WaitingSync, nowMs: number): void {
    if (this.parts.outstanding === 0) this.answer(sync, nowMs);
    else this.syncs.push(sync);
  }

  private answer(sync: WaitingSync, nowMs: number): void {
    if (sync.from === null) return this.parts.host.syncDone(sync.tag, nowMs);
    this.parts.flush();
    sync.from.send(packetBytes(packetTypes.SYNC, 0n), nowMs);
  }

  /** Everything up to `zxid` is committed. */
  committed(zxid: bigint, nowMs: number): void {
    while (this.syncs.size > 0 && this.syncs.at(0)!.zxid <= zxid) this.answer(this.syncs.shift()!, nowMs);
  }
}

/** Parses a REQUEST. Throws JuteError if it has no header. */
export function readForwarded({ data, authInfo }: QuorumPacket): ForwardedRequest {
  const reader = new JuteReader(data ?? Buffer.alloc(0));
  const sessionId = reader.long();
  const cxid = reader.int();
  const type = reader.int();
  return { sessionId, cxid, type, body: reader.bytes.subarray(reader.offset), authInfo: authInfo ?? [] };
}

/** Parses the reply to a PING. */
export function* readTouched(
  data: Buffer | null,
): IterableIterator<readonly [sessionId: bigint, timeoutMs: number]> {
  const reader = new JuteReader(data ?? Buffer.alloc(0));
  while (reader.remaining >= 12) yield [reader.long(), reader.int()];
}
