import type { PipelineMeter } from './meter';
import { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl, Id } from '@/lib/protocol/data';
import type { Session } from '@/server/session/session-tracker';
import { Fifo } from '@/lib/base/fifo';
import { getInt, putInt } from '@/lib/base/ints';
import type { Cause, Watcher } from '@/server/tree/watch-manager';
import { EventFrames } from './event-frames';
import { javaAddress } from './ip-scheme';
import type { SaslMechanism } from './settings';

export interface ClientIo {
  /** Absent if the connection has no socket. */
  readonly remotePort?: number;
  /** The connection's output buffer. It is sent after the current event. */
  output(): JuteWriter;
  /** Reports that a watch event of this size was written to the output. */
  eventWritten(bytes: number): void;
  /** Sends the output early if it is large, or drops a client with too much unread. Called between replies. */
  spill(): void;
  /** Stops reading requests, and closes after the output is sent. */
  endAfterOutput(): void;
  /** Closes at once. Logs the reason, unless the log already has it. */
  drop(reason: string, isLogged?: boolean): void;
}

export type ClientPhase =
  | 'new'
  /** The createSession is being logged. No request is read before the connect response is sent. */
  | 'connecting'
  | 'open'
  | 'closed';

/** The connection statistics that `cons` shows. */
export class ClientStats {
  packetsReceived = 0;
  packetsSent = 0;
  lastOperation = 'NA';
  lastCxid = -1;
  lastZxid = -1n;
  lastResponseTimeMs = 0;
  lastLatencyMs = 0;
  minLatencyMs = 0;
  maxLatencyMs = 0;
  private latencySumMs = 0;
  private latencyCount = 0;

  get avgLatencyMs(): number {
    return this.latencyCount === 0 ? 0 : Math.floor(this.latencySumMs / this.latencyCount);
  }

  answered(operation: string, cxid: number, zxid: bigint, nowMs: number, latencyMs: number): void {
    this.lastOperation = operation;
    if (cxid >= 0) this.lastCxid = cxid;
    this.lastZxid = zxid;
    this.lastResponseTimeMs = nowMs;
    this.lastLatencyMs = latencyMs;
    if (this.latencyCount === 0 || latencyMs < this.minLatencyMs) this.minLatencyMs = latencyMs;
    if (latencyMs > this.maxLatencyMs) this.maxLatencyMs = latencyMs;
    this.latencySumMs += latencyMs;
    this.latencyCount += 1;
  }

  reset(): void {
    this.packetsReceived = this.packetsSent = 0;
    this.lastOperation = 'NA';
    this.lastCxid = -1;
    this.lastZxid = -1n;
    this.lastResponseTimeMs = this.lastLatencyMs = this.minLatencyMs = this.maxLatencyMs = 0;
    this.latencySumMs = this.latencyCount = 0;
  }
}

/** A client request. Its body is a view of the chunk that it arrived in. */
export class Request {
  readonly body: JuteReader;
  readonly xid: number;
  type: number;
  readonly authInfo: readonly Id[];
  /** `Client.writesBegun` on arrival. A read runs once that many writes are done. */
  readonly afterWrites: number;

  /** The frame must contain at least the 8-byte header. */
  constructor(
    readonly client: Client,
    bytes: Buffer,
    start: number,
    end: number,
    /** When the pipeline accepted it, and when it reached the server. */
    readonly acceptedMs: number,
    readonly arrivedMs: number,
  ) {
    this.body = new JuteReader(bytes, start + 8, end);
    this.xid = getInt(bytes, start);
    this.type = getInt(bytes, start + 4);
    this.authInfo = client.authInfo;
    this.afterWrites = client.writesBegun;
  }

  /** Returns a separate reader, which leaves `body` unread. */
  peek(): JuteReader {
    return new JuteReader(this.body.bytes, this.body.offset, this.body.end);
  }
}

/** Shared by all clients, because they are notified of the same event one after another. */
const eventFrames = new EventFrames();

/** One client connection as the processors see it, without its socket. */
export class Client implements Watcher {
  phase: ClientPhase = 'new';
  session: Session | null = null;
  /** As negotiated on this connection. */
  sessionTimeoutMs = 0;
  /** Replaced, never mutated, on a successful auth, so each request keeps the ids that it arrived with. */
  authInfo: readonly Id[];
  readonly remoteAddress: string;
  /** Created on the client's first SASL token. */
  saslExchange: ReturnType<SaslMechanism['begin']> | null = null;
  readonly stats = new ClientStats();
  /** The numbers of accepted and finished writes. They are equal when none is outstanding. */
  writesBegun = 0;
  writesDone = 0;
  readonly waitingReads = new Fifo<Request>();
  readonly syncs: Request[] = [];
  /** Outstanding large requests, oldest first (see `./large-requests`). */
  readonly largeRequests: { readonly length: number; readonly afterWrites: number }[] = [];

  constructor(
    readonly io: ClientIo,
    remoteAddress: string,
    /** Counts watch events and their bytes for the whole server. */
    private readonly sent: { eventSent(bytes: number): void },
    private readonly mayRead: (acl: readonly Acl[], ids: readonly Id[]) => boolean,
    /** The subject of the client's certificate, in the format of the x509 scheme. */
    readonly subject: string | null = null,
  ) {
    this.remoteAddress = javaAddress(remoteAddress);
    this.authInfo = [{ scheme: 'ip', id: this.remoteAddress }];
  }

  get outstanding(): number {
    return this.writesBegun - this.writesDone + this.waitingReads.size;
  }

  /** Writes a watch event at once, so that it precedes any reply that shows the change. */
  notify(eventType: number, path: string, acl: readonly Acl[] | null, cause: Cause | null): void {
    if (this.phase === 'closed') return;
    if (acl !== null && !this.mayRead(acl, this.authInfo)) return;
    const frame = eventFrames.of(eventType, path, cause);
    this.io.output().raw(frame);
    this.stats.packetsSent += 1;
    this.sent.eventSent(frame.length);
    this.io.eventWritten(frame.length);
  }
}

/** Reserves the length and writes the ReplyHeader. Returns the frame's offset, for `endReply`. */
export function beginReply(
  writer: JuteWriter,
  xid: number,
  zxidHigh: number,
  zxidLow: number,
  err: number,
): number {
  const at = writer.reserve(20);
  const { target } = writer;
  putInt(target, at + 4, xid);
  putInt(target, at + 8, zxidHigh);
  putInt(target, at + 12, zxidLow);
  putInt(target, at + 16, err);
  return at;
}

/** Fills in the frame's length. Returns the frame's total size. */
export function endReply(writer: JuteWriter, start: number): number {
  const length = writer.size - start;
  putInt(writer.target, start, length - 4);
  return length;
}

export function countAnswer(client: Client, meter: PipelineMeter): void {
  client.stats.packetsSent += 1;
  meter.answerSent();
}

/** Stops reading from a connection, and closes it after its output is sent. */
export function endConnection(client: Client): void {
  client.phase = 'closed';
  client.io.endAfterOutput();
}
