import type { JuteReader } from '@/lib/jute/reader';
import type { ReplyHeader } from '@/lib/protocol/proto';
import type { OutgoingRequest } from 'node-zookeeper-client/lib/ConnectionManager.js';
import { presentMoment, type Moment } from './lease';

/** A reply whose body is not decoded yet. */
export interface RawReply {
  readonly header: ReplyHeader;
  readonly body: JuteReader;
  /** The member that answered, `host:port`. */
  readonly member: string;
}

const headerBytes = 8;

/**
 * A request whose body is encoded by lib/protocol, sent through the package's packet queue. `toBuffer` is called once,
 * when the frame is written to the socket, and sets `sentAt`.
 */
export class ProtocolRequest implements OutgoingRequest {
  readonly header: { xid: number; readonly type: number };
  /** Null, because the package would add the chroot to a payload, and the body already includes it. */
  readonly payload = null;
  sentAt: Moment | null = null;

  constructor(
    type: number,
    private readonly body: Uint8Array | null,
  ) {
    this.header = { xid: 0, type };
  }

  toBuffer(): Buffer {
    this.sentAt = presentMoment();
    return frameOf(this.header.xid, this.header.type, this.body);
  }
}

/** The size that a member compares with its jute.maxbuffer. */
export function frameBytesOf(body: Uint8Array | null): number {
  return headerBytes + (body?.length ?? 0);
}

/** One request frame: length, xid, operation, body. */
export function frameOf(xid: number, type: number, body: Uint8Array | null): Buffer {
  const frame = Buffer.allocUnsafe(4 + headerBytes + (body?.length ?? 0));
  frame.writeInt32BE(frame.length - 4, 0);
  frame.writeInt32BE(xid, 4);
  frame.writeInt32BE(type, 8);
  if (body !== null) frame.set(body, 12);
  return frame;
}
