import { setTimeout as sleep } from 'node:timers/promises';
import { FrameReader } from '@/lib/client/framing';
import { startRelay, type Relay } from './relay';

/** A proxy between a client and a member that lets a test simulate network failures. */
export interface TcpProxy extends Relay {
  /** Connections accepted so far. */
  readonly accepted: () => number;
  /** While on, drops the member's responses. Client requests still arrive. */
  swallowReplies(on: boolean): void;
  /** Delays the member's responses, as a distant network does. Four-letter words are not delayed. */
  delayReplies(ms: number): void;
  /** While on, nothing passes in either direction, on old or new connections, as with a hung host. */
  hang(on: boolean): void;
  /** While on, rejects new connections with a reset. */
  refuse(on: boolean): void;
  /** Cuts the next connection that sends this operation, just before the member's response would be forwarded. */
  cutAtReplyTo(code: number): void;
  /**
   * Cuts the connections at the nth request from now, either before the member receives it or before its response is
   * forwarded.
   */
  cutAtRequest(number: number, lost: 'request' | 'answer', onCut?: () => void): void;
  /** Returns whether such a cut is still pending, and cancels it. */
  stillToCut(): boolean;
  /** Cuts the connection once it has carried more than this many bytes of replies without a pause of 100 ms. */
  cutAboveBytes(bytes: number | null): void;
  /** How many cuts `cutAboveBytes` has caused. */
  readonly cutsAbove: () => number;
  /** Answers these operations like a member that does not support them: returns UNIMPLEMENTED and closes the connection. */
  refuseOps(codes: readonly number[]): void;
  /** Calls the listener with each frame that clients send from now on. A connection's first frame is its handshake. */
  onFrame(listener: (frame: Buffer) => void): void;
}

/** The offset of the first request in a chunk that has one of these operation codes, or −1. */
function requestOf(chunk: Buffer, codes: readonly number[]): number {
  for (let at = 0; at + 12 <= chunk.length; at += 4 + chunk.readInt32BE(at))
    if (codes.includes(chunk.readInt32BE(at + 8))) return at;
  return -1;
}

/** The UNIMPLEMENTED reply to the first request in a chunk that has one of these operation codes, or null. */
function refusal(chunk: Buffer, codes: readonly number[]): Buffer | null {
  const at = requestOf(chunk, codes);
  if (at < 0) return null;
  const reply = Buffer.alloc(20);
  reply.writeInt32BE(16, 0);
  reply.writeInt32BE(chunk.readInt32BE(at + 4), 4);
  reply.writeBigInt64BE(-1n, 8);
  reply.writeInt32BE(-6, 16);
  return reply;
}

export async function startTcpProxy(targetPort: number, host?: string): Promise<TcpProxy> {
  const state = { swallow: false, hang: false, refuse: false, accepted: 0, cutsAbove: 0, delayMs: 0 };
  let refused: readonly number[] = [];
  let burstMax: number | null = null;
  let cutOp: number | null = null;
  let next: { left: number; readonly lost: 'request' | 'answer'; readonly onCut?: () => void } | null = null;
  let report: ((frame: Buffer) => void) | null = null;
  const relay = await startRelay(
    targetPort,
    (client, open) => {
      state.accepted += 1;
      if (state.refuse) return void client.resetAndDestroy();
      let cutsAtReply = false;
      let burst = 0;
      let burstAt = 0;
      const frames = new FrameReader(100_000_000, 0);
      const member = open();
      let delayed: Promise<unknown> | null = null;
      for (const socket of [client, member]) socket.setNoDelay(true);
      client.on('data', (chunk: Buffer) => {
        const reply = refusal(chunk, refused);
        if (reply !== null) return void client.end(reply);
        if (cutOp !== null && requestOf(chunk, [cutOp]) >= 0) {
          cutOp = null;
          cutsAtReply = true;
        }
        if (next !== null && (next.left -= 1) <= 0) {
          const { lost, onCut } = next;
          next = null;
          onCut?.();
          if (lost === 'request') return relay.cut();
          cutsAtReply = true;
        }
        if (report !== null) frames.push(chunk, ({ bytes }) => report?.(bytes));
        if (!state.hang) member.write(chunk);
      });
      member.on('data', (chunk: Buffer) => {
        if (cutsAtReply) return relay.cut();
        burst = performance.now() - burstAt > 100 ? chunk.length : burst + chunk.length;
        burstAt = performance.now();
        if (burstMax !== null && burst > burstMax) {
          state.cutsAbove += 1;
          return relay.cut();
        }
        if (state.hang || state.swallow) return;
        const isWord = client.bytesRead <= 'srvr\n'.length;
        if (isWord || (state.delayMs === 0 && delayed === null)) return void client.write(chunk);
        delayed = Promise.all([delayed, sleep(state.delayMs)]).then(
          () => client.writable && client.write(chunk),
        );
      });
    },
    host,
  );
  return {
    ...relay,
    accepted: () => state.accepted,
    swallowReplies: (on) => void (state.swallow = on),
    delayReplies: (ms) => void (state.delayMs = ms),
    hang: (on) => void (state.hang = on),
    refuse: (on) => void (state.refuse = on),
    cutAtReplyTo: (code) => void (cutOp = code),
    cutAtRequest: (number, lost, onCut) => void (next = { left: number, lost, onCut }),
    stillToCut: () => {
      const isLeft = next !== null;
      next = null;
      return isLeft;
    },
    cutAboveBytes: (bytes) => void (burstMax = bytes),
    cutsAbove: () => state.cutsAbove,
    refuseOps: (codes) => void (refused = codes),
    onFrame: (listener) => void (report = listener),
  };
}
