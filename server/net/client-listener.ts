import type { AddressInfo } from 'node:net';
import type { ServerConfig } from '@/server/config/server-config';
import type { ServerMetrics } from '@/server/metrics/registry';
import type { ServerStats } from '@/server/metrics/server-stats';
import type { Pipeline } from '@/server/processors/pipeline';
import type { Clock } from '@/server/runtime/clock';
import type { Log } from '@/server/runtime/log';
import { PollTimes } from '@/server/runtime/poll-times';
import type { Lane, Task, TurnScheduler } from '@/server/runtime/turn-scheduler';
import { Backlogs } from './backlogs';
import { ClientConnection, type ConnectionHost } from './client-connection';
import {
  ClientPort,
  type Address,
  type ConnectionGate,
  type ListenAddress,
  type PortKind,
} from './client-port';
import { lengthErrorLine } from './length-error';
import { OutputPool } from './output-pool';
import type { Pieces } from './send-pieces';

/**
 * Manages the connections of the client ports. Every event (a received chunk, a log sync, a tick) runs in the same
 * order: the event itself, then the throttled connections, then one flush of all output.
 */

/** An event writes to this many sockets itself. The others wait for their turn. */
const flushesPerEventMax = 256;
/** How long an event may apply commits or handle another member's packets. */
const eventMsMax = 10;

export interface FourLetterWords {
  /** Returns the answer in pieces, or null if the first four bytes are not a four-letter word. */
  answer(first: number, rest: Buffer, port: PortKind): Pieces | null;
}

export interface ListenerParts {
  readonly settings: ServerConfig;
  /** The number of connections for which file descriptors are available, after those reserved for files. */
  readonly descriptorsMax: number;
  readonly pipeline: Pipeline;
  /** The handshake in front of each port, or null if it has none. */
  readonly gates: { readonly plain: ConnectionGate | null; readonly secure: ConnectionGate | null };
  readonly fourLetterWords: FourLetterWords;
  readonly stats: ServerStats;
  readonly metrics: ServerMetrics;
  readonly clock: Clock;
  readonly scheduler: TurnScheduler;
  readonly log: Log;
  /** For connections beyond a limit. */
  readonly refusals: Pick<Log, 'warn'>;
}

export class ClientListener implements ConnectionHost {
  readonly settings: ServerConfig;
  readonly pipeline: Pipeline;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly pool = new OutputPool();
  readonly backlogs: Backlogs;
  readonly polls: PollTimes;
  readonly dirty: ClientConnection[] = [];
  readonly ending: ClientConnection[] = [];
  readonly woken: ClientConnection[] = [];
  readonly lanes: Readonly<Record<'replication' | 'sessions' | 'output' | 'requests' | 'cleanup', Lane>>;
  /** Monotonic time of the event being handled. */
  nowMs = 0;
  readonly eventMeter: { eventSent(bytes: number): void };
  /** Flushes the output to other members (see `flushAll`). Null for a standalone server. */
  flushPeers: (() => void) | null = null;

  /** `plain` is null if clients must use TLS. `secure` is null if there is no TLS-only port. */
  private readonly plain: ClientPort | null;
  private readonly secure: ClientPort | null;
  private readonly connections = new Set<ClientConnection>();
  /** The connections that wait because the pipeline is full, oldest first. */
  private readonly held = new Set<ClientConnection>();
  private isHeldQueued = false;
  private readonly interrupted = new Set<(nowMs: number) => void>();
  private depth = 0;
  private isFlushDue = false;

  constructor(private readonly parts: ListenerParts) {
    this.settings = parts.settings;
    this.pipeline = parts.pipeline;
    this.stats = parts.stats;
    this.clock = parts.clock;
    const lane = (): Lane => parts.scheduler.lane();
    this.lanes = { replication: lane(), sessions: lane(), output: lane(), requests: lane(), cleanup: lane() };
    this.pipeline.runCleanup = (steps) => this.lanes.cleanup.runSteps(steps);
    this.pipeline.hasBacklog = () => this.lanes.requests.hasWaiting;
    this.polls = new PollTimes(parts.clock);
    this.backlogs = new Backlogs(parts.settings.unreadBytesMax);
    const { watch_bytes: watchBytes } = parts.metrics.counters;
    this.eventMeter = {
      eventSent: (bytes) => {
        this.stats.packetsSent.add();
        watchBytes.add(bytes);
      },
    };
    const { clientPort, clientPortAddress, clientTls } = parts.settings;
    const securePort = clientTls?.securePort ?? null;
    this.plain =
      clientPort < 0 ? null : this.makePort('plain', { host: clientPortAddress, port: clientPort });
    this.secure =
      clientTls === null || securePort === null
        ? null
        : this.makePort('secure', { host: clientTls.secureAddress, port: securePort });
  }

  private makePort(kind: PortKind, listenAt: ListenAddress): ClientPort {
    const { gates, settings, metrics, log, refusals, descriptorsMax } = this.parts;
    return new ClientPort({
      kind,
      listenAt,
      gate: gates[kind],
      settings,
      metrics,
      log,
      refusals,
      descriptorsMax,
      totalOpen: () => (this.plain?.open ?? 0) + (this.secure?.open ?? 0),
      arrived: () => this.parts.scheduler.accepted(),
      accepted: (socket, address) =>
        void this.connections.add(new ClientConnection(socket, this, address, kind)),
    });
  }

  private get ports(): ClientPort[] {
    return [this.plain, this.secure].filter((port) => port !== null);
  }

  /** Resolves when all ports are bound. If one fails, all are closed. */
  async listen(): Promise<void> {
    try {
      for (const port of this.ports) await port.listen();
    } catch (error) {
      for (const port of this.ports) void port.close();
      throw error;
    }
  }

  /** Moves the ports to other addresses. Null leaves a port unchanged. */
  moveTo(plain: Address | null, secure: Address | null): void {
    for (const [port, address] of [[this.plain, plain] as const, [this.secure, secure] as const]) {
      if (address === null) continue;
      if (port !== null) port.moveTo(address);
      else
        this.parts.log.warn(
          `The server line sets the client address ${address.host}:${address.port}, which takes effect after a restart.`,
        );
    }
  }

  /** The advertised client port, or −1 if there is none. */
  get port(): number {
    return this.plain?.port ?? -1;
  }

  /** The TLS-only port, or −1 if there is none. */
  get securePort(): number {
    return this.secure?.port ?? -1;
  }

  /** The bound address. Valid after `listen`. */
  get address(): AddressInfo {
    return this.ports[0]!.address;
  }

  get size(): number {
    return this.connections.size;
  }

  /** The requests that wait in the connections. The pipeline's limits apply only to those that it has accepted. */
  get waitingRequests(): number {
    let count = 0;
    for (const connection of this.connections) count += connection.waitingRequests;
    return count;
  }

  all(): Iterable<ClientConnection> {
    return this.connections;
  }

  /** Removes a connection from all sets. Safe to call twice. */
  detach(connection: ClientConnection): void {
    this.connections.delete(connection);
    this.held.delete(connection);
  }

  hold(connection: ClientConnection): void {
    this.held.add(connection);
  }

  dropped(connection: ClientConnection, reason: string): void {
    this.parts.metrics.counters.connection_drop_count.add();
    this.parts.log.warn(`A connection was closed: ${reason}.`, {
      client: `${connection.remoteAddress}:${connection.remotePort}`,
    });
  }

  invalidLength(connection: ClientConnection, length: number, reason: string): void {
    const client = `${connection.remoteAddress}:${connection.remotePort}`;
    const sessionId = connection.client.session?.sessionId ?? null;
    const frame = { client, sessionId, length, lengthMax: this.settings.juteMaxBufferBytes };
    this.parts.log.warn(lengthErrorLine(frame, reason), { client });
  }

  left(): void {
    this.parts.metrics.counters.connection_drop_count.add();
  }

  fourLetterAnswer(first: number, rest: Buffer, port: PortKind): Pieces | null {
    return this.parts.fourLetterWords.answer(first, rest, port);
  }

  /** Runs one event and sends what it caused. */
  handle(event: () => void): void {
    if (this.depth === 0) this.nowMs = Math.floor(this.clock.monotonicMs());
    this.depth += 1;
    event();
    if (this.depth === 1) this.resumeWaiting();
    this.depth -= 1;
    if (this.depth === 0) this.flushAll();
  }

  /** Returns true if the current event has used up its time. `resume` then runs once, as a later event. */
  yieldTo(resume: (nowMs: number) => void): boolean {
    if (this.clock.monotonicMs() - this.nowMs <= eventMsMax) return false;
    if (this.interrupted.has(resume)) return true;
    this.interrupted.add(resume);
    this.lanes.replication.queue(() => {
      this.interrupted.delete(resume);
      this.handle(() => resume(this.nowMs));
    });
    return true;
  }

  /** Runs the event for received requests. Replies to reads are sent at once. */
  handleRequests(connection: ClientConnection, deadlineMs: number): void {
    if (this.depth > 0) return connection.pump(deadlineMs);
    this.nowMs = Math.floor(this.clock.monotonicMs());
    this.depth += 1;
    connection.pump(deadlineMs);
    this.depth -= 1;
    this.flushClients();
    this.flushAll();
  }

  /**
   * Other members learn of a commit before clients do. All other output to members waits for the end of the event loop
   * turn, as the log does, so that the writes of all connections share one packet. A single outstanding request does
   * not wait.
   */
  private flushAll(): void {
    if (this.flushPeers === null || this.dirty.length > 0 || this.pipeline.outstanding <= 1) {
      this.flushPeers?.();
    } else if (!this.isFlushDue) {
      this.isFlushDue = true;
      setImmediate(this.flushDeferred);
    }
    this.flushClients();
  }

  private readonly flushDeferred = (): void => {
    this.isFlushDue = false;
    this.flushPeers?.();
    this.flushClients();
  };

  private flushClients(): void {
    const { dirty, ending, lanes } = this;
    for (let count = 0; dirty.length > 0; count += 1) {
      const connection = dirty.pop()!;
      if (count < flushesPerEventMax) connection.flush();
      else lanes.output.queue(() => connection.flush());
    }
    while (ending.length > 0) {
      const connection = ending.pop()!;
      lanes.output.run(() => connection.finish());
    }
  }

  /** Continues the work that waited for the requests which this event has answered. */
  private resumeWaiting(): void {
    const { woken, pipeline } = this;
    for (const connection of woken) connection.schedule();
    woken.length = 0;
    if (this.held.size > 0 && !this.isHeldQueued && !pipeline.isFull) {
      this.isHeldQueued = true;
      this.lanes.requests.run(this.pumpHeld);
    }
    pipeline.continueExpiry(this.nowMs);
  }

  private readonly pumpHeld: Task = (deadlineMs) => {
    for (const connection of this.held) {
      if (this.pipeline.isFull) break;
      this.held.delete(connection);
      this.handleRequests(connection, deadlineMs);
      if (this.clock.monotonicMs() >= deadlineMs) return this.lanes.requests.queue(this.pumpHeld);
    }
    this.isHeldQueued = false;
  };

  /** Runs the event of a tick, which expires sessions. */
  tick(): void {
    this.handle(() => {
      for (const connection of this.connections) connection.noteWaitingInput();
      this.pipeline.tick(this.nowMs);
    });
  }

  /** Closes connections that did not establish a session in time. */
  dropSessionless(): void {
    const before = this.clock.monotonicMs() - this.settings.sessionlessTimeoutMs;
    for (const connection of this.connections) {
      if (connection.acceptedMs > before) return;
      if (connection.client.session !== null || connection.answering) continue;
      this.parts.metrics.counters.sessionless_connections_expired.add();
      connection.drop('the client did not request a session in time');
    }
  }

  /** Closes all client connections. The sessions stay alive, so clients can reconnect. */
  dropClients(): void {
    for (const connection of this.connections) {
      if (connection.answering) continue;
      this.pipeline.disconnected(connection.client);
      // Send the replies of the current event, such as that to a reconfig that ended this server's role.
      connection.flush();
      connection.destroy();
    }
  }

  /** Closes each client connection with probability `share` (0 to 1), and returns the count. Sessions stay alive. */
  shed(share: number): number {
    let count = 0;
    this.handle(() => {
      for (const connection of this.connections) {
        if (connection.answering || Math.random() >= share) continue;
        this.pipeline.disconnected(connection.client);
        connection.flush();
        connection.destroy();
        count += 1;
      }
    });
    return count;
  }

  /** Stops accepting connections and closes the open ones. Sessions stay alive. */
  async close(): Promise<void> {
    const closed = this.ports.map((port) => port.close());
    for (const connection of this.connections) connection.destroy();
    await Promise.all(closed);
  }
}
