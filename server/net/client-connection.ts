import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { JuteWriter } from '@/lib/jute/writer';
import { ops } from '@/lib/protocol/ops';
import type { ServerConfig } from '@/server/config/server-config';
import type { ServerStats } from '@/server/metrics/server-stats';
import { Client, type ClientIo } from '@/server/processors/client';
import { subjectName } from '@/server/processors/distinguished-names';
import type { Pipeline } from '@/server/processors/pipeline';
import type { Clock } from '@/server/runtime/clock';
import type { PollTimes } from '@/server/runtime/poll-times';
import { SocketIo } from '@/server/runtime/socket-io';
import type { Lane, Task } from '@/server/runtime/turn-scheduler';
import { Arrivals } from './arrivals';
import type { Backlogs } from './backlogs';
import type { PortKind } from './client-port';
import { FrameReader } from './frame-reader';
import type { OutputPool } from './output-pool';
import { sendPieces, type Pieces } from './send-pieces';

/**
 * One client's socket: splits the input into frames, passes them to the pipeline, and sends the pipeline's output. The
 * output of one event is sent in one write, unless it is large. Reading pauses while the connection is throttled (too
 * many outstanding requests) or the client does not read its output. Watch events cannot be paused, so the connection
 * is closed if too many are unread, or if all clients together have too much unread (`./backlogs`). The client then
 * knows that it missed events, and its session stays alive.
 */

/** The output size at which an event's output is sent early: half the maximum size of a pooled buffer. */
const outputSendBytes = 128 * 1024;
/** Unsent output above which no further request of the connection is handled. */
const outputBytesMax = 1024 * 1024;
/** The same limit while the total backlog is high. It is more than a socket buffers without emitting `drain`. */
const outputBytesReducedMax = 256 * 1024;
/** How long a closing connection may take to send its last bytes. */
const lingerMs = 2_000;

/** The state that a server's connections share. They register here for work after the current event. */
export interface ConnectionHost {
  readonly settings: ServerConfig;
  readonly pipeline: Pipeline;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly pool: OutputPool;
  readonly backlogs: Backlogs;
  readonly polls: PollTimes;
  /** `sessions` is for pings and handshakes, which must not wait behind other clients' requests. */
  readonly lanes: Readonly<Record<'sessions' | 'requests' | 'cleanup', Lane>>;
  readonly nowMs: number;
  /** The connections with output from the current event, and those to close after it. */
  readonly dirty: ClientConnection[];
  readonly ending: ClientConnection[];
  /** The connections that waited for a reply, and got output in the current event. */
  readonly woken: ClientConnection[];
  readonly eventMeter: { eventSent(bytes: number): void };
  handle(event: () => void): void;
  handleRequests(connection: ClientConnection, deadlineMs: number): void;
  /** Pumps the connection once the pipeline is no longer full. */
  hold(connection: ClientConnection): void;
  detach(connection: ClientConnection): void;
  dropped(connection: ClientConnection, reason: string): void;
  invalidLength(connection: ClientConnection, length: number, reason: string): void;
  /** The client closed the connection without closing its session. */
  left(): void;
  fourLetterAnswer(first: number, rest: Buffer, port: PortKind): Pieces | null;
}

export class ClientConnection implements ClientIo {
  readonly client: Client;
  readonly remotePort: number;
  readonly establishedMs: number;
  readonly acceptedMs: number;
  private readonly reader: FrameReader;
  private readonly io: SocketIo;
  private readonly arrivals: Arrivals;
  private out: JuteWriter | null = null;
  private isDirty = false;
  /** It waits in a lane. */
  private isQueued = false;
  /** Its next frame waits until one of its own requests is answered. */
  private awaitsReply = false;
  /** Its next frame waits until the client reads its replies. */
  private awaitsClient = false;
  /** When that wait last ended. The client caused it, so it is not the server's latency. */
  private drainedMs = 0;
  private ended = false;
  private isClosed = false;
  private reading = true;
  /** While reading is paused: the socket's `bytesRead` when the client last counted as active. */
  private heardBytes = 0;
  /** Bytes of watch events written since the output was last empty. */
  private eventBytes = 0;
  /** The value of `eventBytes` at which the limit is checked next. */
  private nextCheckBytes = outputSendBytes;
  /** The time since which received frames have waited because the server has too many outstanding requests. */
  private fullSinceMs: number | null = null;
  /** The connection sent a four-letter word. It no longer counts as a client, and has no timeout. */
  answering = false;

  constructor(
    private readonly socket: Socket,
    private readonly listener: ConnectionHost,
    readonly remoteAddress: string,
    readonly port: PortKind,
  ) {
    this.remotePort = socket.remotePort ?? 0;
    this.establishedMs = listener.clock.wallMs();
    this.acceptedMs = listener.clock.monotonicMs();
    this.reader = new FrameReader(listener.settings.juteMaxBufferBytes);
    const subject = socket instanceof TLSSocket ? subjectOf(socket) : null;
    const { eventMeter, pipeline } = listener;
    this.client = new Client(this, remoteAddress, eventMeter, pipeline.mayRead, subject);
    listener.pipeline.connected(this.client);
    this.io = new SocketIo(socket);
    this.arrivals = new Arrivals(socket, listener.polls, this.client.stats);
    this.io.read((chunk) => this.received(chunk));
    socket.on('drain', () => listener.handle(() => this.drained()));
    // Closing a socket is slow enough to need a budget, and thousands of clients can leave at once.
    socket.allowHalfOpen = true;
    socket.on('end', () => listener.lanes.cleanup.run(() => this.inputEnded()));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.closed());
  }

  /** The interest set in the style of epoll: 1 for reading, 4 for pending output. */
  get interestOps(): number {
    return (this.reading && !this.ended ? 1 : 0) | (this.socket.writableLength > 0 ? 4 : 0);
  }

  /** The requests that were read, and wait for the server to accept them. */
  get waitingRequests(): number {
    return this.ended || this.awaitsClient ? 0 : this.reader.countFrames();
  }

  private received(chunk: Buffer): void {
    if (this.ended) return;
    this.reader.push(chunk, this.arrivals.of(chunk));
    if (this.client.phase === 'new' && this.isFourLetterWord()) return;
    const { listener, client } = this;
    // This limits the reads, and the buffered input, to two chunks per round of the lane.
    if (this.isQueued) this.suspend();
    else
      this.schedule(
        client.phase === 'new' || isPing(chunk) ? listener.lanes.sessions : listener.lanes.requests,
      );
    if (this.isQueued) listener.pipeline.heardFrom(client, listener.clock.monotonicMs());
  }

  private suspend(): void {
    this.io.suspend();
    this.arrivals.stopped();
  }

  /** Answers a four-letter word if the connection starts with one. Returns true if there is nothing to pump. */
  private isFourLetterWord(): boolean {
    const first = this.reader.peekInt();
    if (first === null) return true;
    const answer = this.listener.fourLetterAnswer(first, this.reader.rest().subarray(4), this.port);
    if (answer === null) return false;
    this.ended = this.answering = true;
    this.client.stats.packetsReceived += 1;
    this.listener.stats.packetsReceived.add();
    void this.sendText(answer);
    return true;
  }

  private async sendText(answer: Pieces): Promise<void> {
    if (!(await sendPieces(this.socket, answer))) return;
    // Counted after sending, because the text reports the number of packets before it.
    this.client.stats.packetsSent += 1;
    this.listener.stats.packetsSent.add();
    this.finish();
  }

  /** Pumps the connection now, or when it is its turn. */
  schedule(lane: Lane = this.listener.lanes.requests): void {
    if (this.isQueued) return;
    this.isQueued = true;
    lane.run(this.turn);
  }

  private readonly turn: Task = (deadlineMs) => {
    this.isQueued = false;
    this.listener.handleRequests(this, deadlineMs);
  };

  /** Handles the received frames until the deadline, or until the connection has to pause. */
  pump(deadlineMs: number): void {
    if (this.isQueued) return;
    const stop = this.handleFrames(deadlineMs);
    if (stop === 'deadline') {
      this.isQueued = true;
      return this.listener.lanes.requests.queue(this.turn);
    }
    this.io.unsuspend();
    if (this.isClosed) return this.settleClosed();
    if (stop === 'blocked') return this.stopReading();
    if (this.reader.errorMessage !== null && !this.ended) return this.refuseLength(this.reader.errorMessage);
    this.startReading();
    if (this.socket.readableLength === 0) this.arrivals.caughtUp();
  }

  private handleFrames(deadlineMs: number): 'done' | 'blocked' | 'deadline' {
    const { listener, client, reader } = this;
    const { pipeline, nowMs } = listener;
    for (let isFirst = true; !this.ended && client.phase !== 'closed'; isFirst = false) {
      if (pipeline.isHeld(client)) return this.hold();
      this.spill();
      if (this.ended) break;
      if (this.awaitsClient) this.drainedMs = nowMs;
      this.awaitsClient = this.unsent > (listener.backlogs.isHigh ? outputBytesReducedMax : outputBytesMax);
      if (this.awaitsClient) return 'blocked';
      if (!reader.next()) break;
      const { bytes, start, end } = reader;
      const isLate = !isFirst && listener.clock.monotonicMs() >= deadlineMs;
      if (isLate || pipeline.mustAwaitWrites(client, bytes, start, end)) {
        reader.putBack();
        return isLate ? 'deadline' : this.hold();
      }
      // Only the wait for a full pipeline can make a request stale.
      const waitedMs = nowMs - (this.fullSinceMs ?? nowMs);
      const isConnected = this.fullSinceMs === null || !this.isClosed;
      const arrivedMs = Math.floor(Math.max(reader.arrivedMs, this.drainedMs));
      pipeline.receive(client, bytes, start, end, nowMs, waitedMs, isConnected, arrivedMs);
    }
    this.fullSinceMs = null;
    return 'done';
  }

  private hold(): 'blocked' {
    const { listener } = this;
    this.awaitsReply = !listener.pipeline.isFull;
    if (!this.awaitsReply) {
      this.fullSinceMs ??= listener.nowMs;
      listener.hold(this);
    }
    return 'blocked';
  }

  get unsent(): number {
    return (this.out?.size ?? 0) + this.socket.writableLength;
  }

  private stopReading(): void {
    if (!this.reading) return;
    this.reading = false;
    this.heardBytes = this.socket.bytesRead;
    this.socket.pause();
  }

  /** The pings of a client that reads its replies slowly wait in the paused socket. They still keep its session alive. */
  noteWaitingInput(): void {
    if (this.reading || this.unsent === 0 || this.socket.bytesRead === this.heardBytes) return;
    this.heardBytes = this.socket.bytesRead;
    this.listener.pipeline.heardFrom(this.client, this.listener.nowMs);
  }

  private startReading(): void {
    if (this.reading || this.ended) return;
    this.reading = true;
    this.socket.resume();
  }

  output(): JuteWriter {
    this.out ??= this.listener.pool.take();
    if (!this.isDirty) {
      this.isDirty = true;
      this.listener.dirty.push(this);
    }
    if (this.awaitsReply) {
      this.awaitsReply = false;
      this.listener.woken.push(this);
    }
    return this.out;
  }

  eventWritten(bytes: number): void {
    this.eventBytes += bytes;
    if (this.eventBytes < this.nextCheckBytes || this.ended) return;
    this.nextCheckBytes = this.eventBytes + outputSendBytes;
    const { listener, unsent } = this;
    const { unreadEventBytesMax: max } = listener.settings;
    if (this.eventBytes > max && unsent > max)
      return this.drop(`it does not read its events, and they exceed unreadEventsLimitInKb=${max >> 10}`);
    listener.backlogs.note(this, unsent);
  }

  /** Sends what this event wrote, in one write. */
  flush(): void {
    this.isDirty = false;
    // Keep buffering until the socket drains: a separate write would cost more memory than a small event.
    if (this.isBehind) this.listener.backlogs.note(this, this.unsent);
    else this.send();
  }

  /** Whether the socket is above its high-water mark, and so will emit `drain`. */
  private get isBehind(): boolean {
    const { socket } = this;
    return socket.writableLength > 0 && socket.writableNeedDrain && !socket.destroyed;
  }

  private send(): void {
    const { out, listener, socket } = this;
    if (out === null) return;
    this.out = null;
    if (socket.destroyed || out.size === 0) return listener.pool.release(out);
    this.io.write(out.target, out.size);
    if (this.isBehind) listener.backlogs.note(this, socket.writableLength);
    if (socket.writableLength > 0) return;
    // Nothing is pending: the kernel has copied the data, so the buffer can be reused.
    if (this.eventBytes > 0) this.resetEventBytes();
    listener.pool.release(out);
  }

  private resetEventBytes(): void {
    if (this.eventBytes >= outputSendBytes) this.listener.backlogs.note(this, 0);
    this.eventBytes = 0;
    this.nextCheckBytes = outputSendBytes;
  }

  /** Sends the output that was buffered while the socket was full. */
  private drained(): void {
    this.listener.backlogs.note(this, 0);
    this.resetEventBytes();
    this.send();
    this.schedule();
  }

  /** Reads that waited behind a write are answered in one event, so the limit cannot wait for `flush`. */
  spill(): void {
    if (this.out === null || this.out.size <= outputSendBytes) return;
    if (this.isBehind) this.listener.backlogs.note(this, this.unsent);
    else this.send();
  }

  endAfterOutput(): void {
    if (this.ended) return;
    this.ended = true;
    this.listener.ending.push(this);
  }

  /** Called after the last flush. Sends FIN, discards further input, and destroys the socket after `lingerMs`. */
  finish(): void {
    if (this.isClosed) return;
    this.send();
    this.socket.end();
    this.socket.resume();
    setTimeout(() => this.socket.destroy(), lingerMs).unref();
  }

  private refuseLength(reason: string): void {
    this.listener.invalidLength(this, this.reader.invalidLength, reason);
    this.drop(reason, true);
  }

  drop(reason: string, isLogged = false): void {
    if (this.isClosed) return this.cleanUp();
    this.ended = true;
    this.client.phase = 'closed';
    this.listener.backlogs.note(this, 0);
    if (isLogged) this.listener.left();
    else this.listener.dropped(this, reason);
    this.socket.destroy();
  }

  private inputEnded(): void {
    // The connection closes after its last output.
    if (this.ended) return;
    if (this.socket.writableLength > 0) this.socket.end();
    else this.socket.destroy();
  }

  private closed(): void {
    if (!this.ended && !this.answering) this.listener.left();
    this.isClosed = true;
    // Requests that only wait for their turn still count: a client may send closeSession and disconnect at once.
    if (!this.isQueued || this.client.phase !== 'open') this.settleClosed();
  }

  private settleClosed(): void {
    const { pipeline } = this.listener;
    const isWaiting = this.fullSinceMs !== null && !this.ended;
    // The connection stays in the throttled set, and is pumped until no frame is left.
    if (isWaiting && pipeline.admission.outlivesConnection) return;
    if (isWaiting && this.reader.next()) pipeline.admission.dropped();
    this.cleanUp();
  }

  private cleanUp(): void {
    this.ended = true;
    this.client.phase = 'closed';
    this.flush();
    this.listener.backlogs.note(this, 0);
    this.listener.detach(this);
    this.listener.pipeline.disconnected(this.client);
  }

  /** Closes the connection at once, for a server that is stopping. */
  destroy(): void {
    if (this.isClosed) this.cleanUp();
    else this.socket.destroy();
  }
}

const isPing = (chunk: Buffer): boolean => chunk.length === 12 && chunk.readInt32BE(8) === ops.ping.code;

/** Returns the subject of the peer's verified certificate, or null if it has none. */
function subjectOf(socket: TLSSocket): string | null {
  const certificate = socket.getPeerX509Certificate();
  return certificate === undefined ? null : subjectName(certificate.raw);
}
