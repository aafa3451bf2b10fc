import type { Socket } from 'node:net';
import type { HostPort } from '@/server/quorum/contract';
import { SocketIo } from '@/server/runtime/socket-io';
import { remoteOf, startingAfter } from '@/server/transport/transport';
import type { LinkHandler, PeerLink, YieldTo } from '@/server/zab/contract';
import type { Dialling, QuorumNetwork } from './ports';
import { QuorumGate, type QuorumGateParts } from './quorum-gate';

/** The quorum port: implements the links of server/zab with sockets. Every event runs inside `handle`. */

export interface NetworkParts extends QuorumGateParts {
  /** leaderConnectDelayDuringRetryMs: the delay between attempts to reach a leader that is not listening yet. */
  readonly retryDelayMs: number;
  handle(event: (nowMs: number) => void): void;
  readonly yieldTo?: YieldTo;
  /** Called if a port cannot be bound, which is fatal for the member. */
  failed(error: Error): void;
}

/** How long a closing link may take to send its last bytes. */
const lingerMs = 2_000;

export class SocketNetwork implements QuorumNetwork {
  constructor(private readonly parts: NetworkParts) {}

  dial<Address extends HostPort>(
    addresses: readonly Address[],
    timeoutMs: number,
    connected: (link: PeerLink, nowMs: number, address: Address) => LinkHandler,
    failed: (reason: string, nowMs: number) => void,
  ): Dialling {
    const { parts } = this;
    const deadlineMs = performance.now() + timeoutMs;
    let stop = (): void => {};
    let order = addresses;
    const retry = (reason: string): void => {
      if (performance.now() + parts.retryDelayMs < deadlineMs) {
        const timer = setTimeout(attempt, parts.retryDelayMs);
        stop = () => clearTimeout(timer);
      } else {
        parts.handle((nowMs) => failed(reason, nowMs));
      }
    };
    const attempt = (): void => {
      const leftMs = Math.max(deadlineMs - performance.now(), 1);
      const dialled = parts.transport.connect(order, leftMs, authenticate, retry);
      stop = () => dialled.cancel();
    };
    const authenticate = (socket: Socket, address: Address): void => {
      let isStopped = false;
      stop = () => {
        isStopped = true;
        socket.destroy();
      };
      parts.transport.prove(socket, {
        passed: () => parts.handle((nowMs) => this.attach(socket, (link) => connected(link, nowMs, address))),
        failed: (reason) => {
          socket.destroy();
          // A port forwarder accepts even if nobody listens behind it.
          order = startingAfter(order, address);
          if (!isStopped) retry(reason);
        },
      });
    };
    attempt();
    return { cancel: () => stop() };
  }

  listen(
    addresses: readonly HostPort[],
    connected: (link: PeerLink, nowMs: number) => LinkHandler | null,
  ): { close(): void } {
    const { parts } = this;
    const gate = new QuorumGate(parts, (socket) =>
      parts.handle((nowMs) => this.attach(socket, (link) => connected(link, nowMs))),
    );
    const listening = parts.transport.listen(
      addresses,
      (socket) => gate.admit(socket),
      (error) => parts.failed(error),
    );
    return {
      close() {
        listening.close();
        gate.close();
      },
    };
  }

  private attach(socket: Socket, connected: (link: PeerLink) => LinkHandler | null): void {
    const link = new SocketLink(socket, this.parts);
    const handler = connected(link);
    if (handler === null) return link.close();
    link.attach(handler);
  }
}

class SocketLink implements PeerLink {
  readonly remote: string;
  private readonly io: SocketIo;
  private handler: LinkHandler | null = null;

  constructor(
    private readonly socket: Socket,
    private readonly parts: NetworkParts,
  ) {
    this.io = new SocketIo(socket);
    this.remote = remoteOf(socket);
    socket.on('error', (error) => this.onClose(error.message));
    socket.on('close', () => this.onClose('it was closed'));
  }

  attach(handler: LinkHandler): void {
    this.handler = handler;
    this.io.read((chunk) => {
      if (this.handler !== null) this.parts.handle((nowMs) => this.handler?.bytes(chunk, nowMs));
    });
    this.socket.resume();
  }

  yields(): boolean {
    if (!this.parts.yieldTo?.(this.continueReading)) return false;
    this.io.suspend();
    return true;
  }

  private readonly continueReading = (): void => {
    this.io.unsuspend();
    this.parts.handle((nowMs) => this.handler?.bytes(Buffer.alloc(0), nowMs));
  };

  private onClose(reason: string): void {
    const { handler } = this;
    this.handler = null;
    if (handler !== null) this.parts.handle((nowMs) => handler.closed(reason, nowMs));
  }

  get queuedBytes(): number {
    return this.socket.writableLength;
  }

  send(bytes: Buffer): void {
    this.io.write(bytes);
  }

  whenDrained(event: () => void): void {
    const run = (): void => this.parts.handle(() => this.handler !== null && event());
    if (this.socket.writableNeedDrain) this.socket.once('drain', run);
    else setImmediate(run);
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
  }

  /** Data already written can still be sent for `lingerMs`. */
  close(): void {
    this.handler = null;
    const { socket } = this;
    socket.resume();
    socket.end();
    setTimeout(() => socket.destroy(), lingerMs).unref();
  }
}
