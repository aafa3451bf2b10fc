import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { ServerConfig } from '@/server/config/server-config';
import type { ServerMetrics } from '@/server/metrics/registry';
import { acceptFailure, noDescriptorPhrase } from '@/server/runtime/file-descriptors';
import type { Log } from '@/server/runtime/log';

/** A client port. Each has its own limits, like each of Apache's connection factories. */

/** The kernel lowers this to its own limit. Beyond Node's default of 511, a client would retry only after a second. */
/** The kernel lowers this to `net.core.somaxconn`. Clients beyond that retry after a second. */
const systemBacklog = 65_535;

export type PortKind = 'plain' | 'secure';

/** A handshake (TLS) that a connection must pass before it becomes a client connection. */
export interface ConnectionGate {
  admit(socket: Socket, accepted: (socket: Socket) => void): void;
  /** Closes the connections that are still in the handshake. */
  close(): void;
}

/** A null host means all addresses. */
export interface ListenAddress {
  readonly host: string | null;
  readonly port: number;
}

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface PortParts {
  readonly kind: PortKind;
  readonly listenAt: ListenAddress;
  /** Null if connections need no handshake. */
  readonly gate: ConnectionGate | null;
  readonly settings: ServerConfig;
  readonly metrics: ServerMetrics;
  readonly log: Log;
  readonly refusals: Pick<Log, 'warn'>;
  /** The number of connections on all ports for which file descriptors are available, and the current number. */
  readonly descriptorsMax: number;
  totalOpen(): number;
  /** Called for every new connection, before limits and handshakes. */
  arrived(): void;
  accepted(socket: Socket, remoteAddress: string, port: ClientPort): void;
}

type Limit = 'maxClientCnxns' | 'maxCnxns' | 'open files (ulimit -n)';

export class ClientPort {
  readonly kind: PortKind;
  /** The number of open connections, including those still in the handshake. */
  open = 0;
  private server: Server;
  private listenAt: ListenAddress;
  private readonly countByAddress = new Map<string, number>();

  constructor(private readonly parts: PortParts) {
    this.kind = parts.kind;
    this.listenAt = parts.listenAt;
    this.server = this.makeServer();
  }

  private makeServer(): Server {
    const { settings } = this.parts;
    return createServer({ noDelay: true, keepAlive: settings.clientTcpKeepAlive }, (socket) =>
      this.accept(socket),
    );
  }

  listen(): Promise<void> {
    const { server, listenAt } = this;
    const { clientPortListenBacklog } = this.parts.settings;
    const backlog = clientPortListenBacklog > 0 ? clientPortListenBacklog : systemBacklog;
    return new Promise((resolve, reject) => {
      server.once('error', reject);
      server.listen({ port: listenAt.port, host: listenAt.host ?? undefined, backlog }, () => {
        server.off('error', reject);
        // For example, out of file descriptors. Only this connection is lost.
        server.on('error', (error) => this.parts.log.warn(acceptFailure(error)));
        resolve();
      });
    });
  }

  /** Listens at another address. Existing connections stay open, even if the new address cannot be bound. */
  moveTo({ host, port }: Address): void {
    const anywhere = /^(0\.0\.0\.0|::|0:0:0:0:0:0:0:0)$/.test(host);
    const listenAt = { host: anywhere ? null : host, port };
    if (listenAt.host === this.listenAt.host && listenAt.port === this.listenAt.port) return;
    const { log } = this.parts;
    this.listenAt = listenAt;
    this.server.close();
    this.server = this.makeServer();
    this.listen().then(
      () => log.info(`Serving clients at ${host}:${port} from now on.`),
      (error: Error) => log.error(`Clients cannot be served at ${host}:${port}: ${error.message}`),
    );
  }

  get port(): number {
    return this.listenAt.port;
  }

  /** The bound address. Valid after `listen`. */
  get address(): AddressInfo {
    return this.server.address() as AddressInfo;
  }

  private accept(socket: Socket): void {
    const { gate, arrived, accepted } = this.parts;
    arrived();
    const address = (socket.remoteAddress ?? '').replace(/^::ffff:/, '');
    const count = this.countByAddress.get(address) ?? 0;
    const limit = this.limitReached(count);
    if (limit !== null) return this.reject(socket, address, limit);
    this.countByAddress.set(address, count + 1);
    this.open += 1;
    socket.once('close', () => this.release(address));
    if (gate === null) accepted(socket, address, this);
    else gate.admit(socket, (secured) => accepted(secured, address, this));
  }

  private release(address: string): void {
    this.open -= 1;
    const left = (this.countByAddress.get(address) ?? 1) - 1;
    if (left === 0) this.countByAddress.delete(address);
    else this.countByAddress.set(address, left);
  }

  private reject(socket: Socket, address: string, limit: Limit): void {
    const { metrics, refusals, settings } = this.parts;
    const phrases: Record<Limit, string> = {
      maxClientCnxns: `Too many connections from /${address} - max is ${settings.maxClientCnxns}.`,
      maxCnxns: `Too many connections max allowed is ${settings.maxCnxns}.`,
      'open files (ulimit -n)': noDescriptorPhrase,
    };
    metrics.counters.connection_rejected.add();
    refusals.warn(`${phrases[limit]} A connection was refused: too many are open.`, { address, limit });
    socket.on('error', () => {});
    socket.destroy();
  }

  /** Returns the limit that one more connection would exceed. `count` is the number from the same address. */
  private limitReached(count: number): Limit | null {
    const { settings, descriptorsMax, totalOpen } = this.parts;
    const { maxClientCnxns, maxCnxns } = settings;
    if (maxClientCnxns > 0 && count >= maxClientCnxns) return 'maxClientCnxns';
    if (maxCnxns > 0 && this.open >= maxCnxns) return 'maxCnxns';
    return totalOpen() >= descriptorsMax ? 'open files (ulimit -n)' : null;
  }

  /** Stops accepting connections. Resolves when the last one has closed. */
  close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.server.close(() => resolve()));
    this.parts.gate?.close();
    return closed;
  }
}
