import { connect, type Socket } from 'node:net';
import { connect as connectTls, type SecureContext } from 'node:tls';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { errorName } from '@/lib/protocol/errors';
import { writeMultiRequest, type MultiOp } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { frame, request } from './client-frames';

/**
 * A session with the timing of Apache's Java client 3.9, cheap enough to run 10,000 in one process. Replies arrive in
 * order, so requests need no unique xid, and sessions can share their frames.
 */

export interface StormAddress {
  readonly host: string;
  readonly port: number;
  readonly secureContext?: SecureContext;
}

function multi(operations: readonly MultiOp[]): Buffer {
  const writer = new JuteWriter();
  writeMultiRequest(writer, operations);
  return request(1, ops.multi.code, writer.copy());
}

export const frames = {
  ping: request(proto.xids.ping, ops.ping.code),
  close: request(1, ops.closeSession.code),
  sync: request(1, ops.sync.code, proto.syncRequest.encode({ path: '/' })),
  get: (path: string, watch = false) =>
    request(1, ops.getData.code, proto.getDataRequest.encode({ path, watch })),
  set: (path: string, data: Buffer) =>
    request(1, ops.setData.code, proto.setDataRequest.encode({ path, data, version: -1 })),
  setAll: (paths: readonly string[], data: Buffer) =>
    multi(paths.map((path) => ({ op: 'setData', path, data, version: -1 }))),
  createAll: (paths: readonly string[], mode: proto.CreateMode, data: Buffer = Buffer.alloc(0)) =>
    multi(paths.map((path) => ({ op: 'create', path, data, acl: openAcl, flags: proto.createFlags[mode] }))),
  setWatches: (dataWatches: string[], relativeZxid: bigint) =>
    request(
      proto.xids.setWatches,
      ops.setWatches.code,
      proto.setWatches.encode({ relativeZxid, dataWatches, existWatches: [], childWatches: [] }),
    ),
};

export const znodeOf = (reply: Buffer) => proto.getDataResponse.read(new JuteReader(reply));

interface Call {
  readonly bytes: Buffer;
  resolve(body: Buffer): void;
  reject(error: Error): void;
}

export class StormSession {
  state: 'connecting' | 'connected' | 'expired' | 'abandoned' = 'connecting';
  /** Established connections that broke or timed out. */
  lostConnections = 0;
  lastZxid = 0n;
  /** A SetWatches request, which is sent first on each new connection. */
  watches: Buffer | null = null;
  onEvent: ((path: string) => void) | null = null;

  private identity: Pick<proto.ConnectRequest, 'sessionId' | 'passwd'> = {
    sessionId: 0n,
    passwd: Buffer.alloc(16),
  };
  private socket: Socket | null = null;
  private timer: NodeJS.Timeout | undefined;
  private rest: Buffer | null = null;
  private readonly calls: Call[] = [];
  private addressIndex = 0;
  private failures = 0;
  private sentMs = 0;
  private heardMs = 0;

  /** Tries the addresses in their order. */
  constructor(
    private readonly addresses: readonly StormAddress[],
    private timeoutMs: number,
  ) {
    this.connect();
  }

  /** Returns the reply's body. After a lost connection, the request is sent again, as with Curator's retries. */
  ask(bytes: Buffer): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      if (this.state === 'expired' || this.state === 'abandoned')
        return reject(new Error(`a session is ${this.state}`));
      this.calls.push({ bytes, resolve, reject });
      if (this.state === 'connected') this.send(bytes);
    });
  }

  /** Drops the connection, and connects to the next address after a random pause. */
  reconnect(): void {
    if (this.socket === null) return;
    this.disconnect();
    this.state = 'connecting';
    const silentMs = performance.now() - this.heardMs;
    if (this.identity.sessionId !== 0n && silentMs > (this.timeoutMs * 4) / 3) return this.end('expired');
    this.failures += 1;
    this.addressIndex = (this.addressIndex + 1) % this.addresses.length;
    const hasTriedAll = this.failures % this.addresses.length === 0;
    this.schedule(Math.random() * 1_000 + (hasTriedAll ? 1_000 : 0), () => this.connect());
  }

  /** Stops without closing the session, like a killed process. */
  abandon(): void {
    if (this.state !== 'expired') this.end('abandoned');
  }

  private end(state: 'expired' | 'abandoned'): void {
    this.disconnect();
    this.state = state;
    for (const call of this.calls.splice(0)) call.reject(new Error(`a session is ${state}`));
  }

  private disconnect(): void {
    clearTimeout(this.timer);
    this.socket?.destroy();
    this.socket = null;
    this.rest = null;
  }

  private schedule(ms: number, action: () => void): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(action, Math.ceil(ms));
  }

  private lose(): void {
    if (this.state === 'connected') this.lostConnections += 1;
    this.reconnect();
  }

  private connect(): void {
    const address = this.addresses[this.addressIndex]!;
    // Verifying the member's certificate would cost this one thread more than the handshake costs the member.
    const socket: Socket =
      address.secureContext === undefined
        ? connect(address)
        : connectTls({ ...address, rejectUnauthorized: false });
    this.socket = socket.setNoDelay();
    socket.on('data', (chunk: Buffer) => this.receive(socket, chunk));
    // A close event follows every error.
    socket.on('error', () => {});
    socket.on('close', () => this.socket === socket && this.lose());
    const hello = {
      protocolVersion: 0,
      lastZxidSeen: this.lastZxid,
      timeOut: this.timeoutMs,
      ...this.identity,
    };
    this.send(frame(Buffer.concat([proto.connectRequest.encode(hello), Buffer.from([0])])));
    this.schedule(this.timeoutMs / this.addresses.length, () => this.lose());
  }

  private send(bytes: Buffer): void {
    this.sentMs = performance.now();
    this.socket!.write(bytes);
  }

  private keepAlive(): void {
    const now = performance.now();
    const readTimeoutMs = (this.timeoutMs * 2) / 3;
    const pingMs = Math.min(10_000, readTimeoutMs / 2);
    if (now >= this.heardMs + readTimeoutMs) return this.lose();
    if (now >= this.sentMs + pingMs) this.send(frames.ping);
    this.schedule(Math.min(this.heardMs + readTimeoutMs, this.sentMs + pingMs) - now, () => this.keepAlive());
  }

  private receive(socket: Socket, chunk: Buffer): void {
    this.heardMs = performance.now();
    const bytes = this.rest === null ? chunk : Buffer.concat([this.rest, chunk]);
    let at = 0;
    while (this.socket === socket && at + 4 <= bytes.length) {
      const end = at + 4 + bytes.readInt32BE(at);
      if (end > bytes.length) break;
      if (this.state === 'connected') this.handleReply(bytes.subarray(at + 4, end));
      else this.handleGreeting(bytes.subarray(at + 4, end));
      at = end;
    }
    if (this.socket === socket) this.rest = at === bytes.length ? null : bytes.subarray(at);
  }

  private handleGreeting(bytes: Buffer): void {
    const { timeOut, sessionId, passwd } = proto.connectResponse.read(new JuteReader(bytes));
    if (timeOut <= 0) return this.end('expired');
    this.identity = { sessionId, passwd };
    this.timeoutMs = timeOut;
    this.state = 'connected';
    this.failures = 0;
    if (this.watches !== null) this.send(this.watches);
    for (const call of this.calls) this.send(call.bytes);
    this.keepAlive();
  }

  private handleReply(bytes: Buffer): void {
    const xid = bytes.readInt32BE(0);
    // The path follows the event's type, its state and the path's length.
    if (xid === proto.xids.notification) this.onEvent?.(bytes.toString('utf8', proto.replyHeaderBytes + 12));
    if (xid < 0) return;
    const { zxid, err } = proto.replyHeader.read(new JuteReader(bytes));
    if (zxid > this.lastZxid) this.lastZxid = zxid;
    if (errorName(err) === 'SESSIONEXPIRED') return this.end('expired');
    const call = this.calls.shift();
    if (err === 0) call?.resolve(bytes.subarray(proto.replyHeaderBytes));
    else call?.reject(new Error(`a request failed with ${errorName(err) ?? err}`));
  }
}

/** Runs `work` for each index, 48 at a time. More new connections would overflow Apache's listen backlog of 50. */
export async function rampUp<Result>(
  count: number,
  work: (index: number) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  let next = 0;
  const lane = async (): Promise<void> => {
    for (let index = next++; index < count; index = next++) results[index] = await work(index);
  };
  await Promise.all(Array.from({ length: 48 }, lane));
  return results;
}

/** Spreads clients evenly: each index starts at the next member. */
export function rotated<Item>(items: readonly Item[], index: number): Item[] {
  return items.map((_, at) => items[(index + at) % items.length]!);
}
