import type { Socket } from 'node:net';
import { withPhrase } from '@/lib/base/with-phrase';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { bindException, saslFailed } from '@/server/transport/connect-phrases';
import { remoteOf, type Address, type Attempt, type PeerTransport } from '@/server/transport/transport';
import { WaitingRoom } from '@/server/transport/waiting-room';
import { initialMessage, readInitial, type InitialMessage } from './initial-message';
import { MessageReader } from './message-reader';
import { readNotification, type Notification } from './notification';
import { UnreachableLog } from './unreachable-log';

/**
 * The connections on the election port (Apache's QuorumCnxManager). Each pair of servers has one, opened by the server
 * with the higher id. When a server with a lower id connects, this server closes the connection and connects back. Only
 * the newest message to a server matters, so only that one is kept, and it is resent on every new connection.
 */

export interface ConnectionSettings {
  readonly serverId: ServerId;
  readonly cnxTimeoutMs: number;
  /** How long a connecting server may take to identify itself. */
  readonly headerTimeoutMs: number;
  /** Whether the header lists all of this server's addresses (multiAddress.enabled). */
  readonly isMultiAddress: boolean;
  /** The number of attempts to bind the election port. 0 means unlimited. */
  readonly electionPortBindRetry: number;
}

/** The delay between attempts to bind the election port, as in Apache. */
const bindRetryMs = 1_000;

export interface ConnectionEvents {
  received(from: ServerId, notification: Notification): void;
  warn(sentence: string): void;
  /** Gets the lines about members that cannot be reached, which are already limited for each member. */
  unreachable(sentence: string): void;
}

export class ElectionPortError extends Error {}

/** The maximum number of connected servers without an id (anonymous observers). */
const anonymousMax = 100;

interface Peer {
  socket: Socket | null;
  dialling: Attempt | null;
  /** The message that has not been written to a socket yet. */
  unsent: Buffer | null;
  last: Buffer | null;
  /** The addresses from the server's initial message. Used if the server is not in the config. */
  advertisedAddresses: readonly Address[];
  /** When the election or the connection began, if the server has sent nothing since. */
  silentSinceMs: number | null;
}

export class ElectionConnections {
  private readonly peers = new Map<ServerId, Peer>();
  /** Connections that are not identified or not authenticated yet. */
  private readonly room = new WaitingRoom((...dropped) => this.warnClosed(...dropped));
  private readonly unreachable = new UnreachableLog((sentence) => this.events.unreachable(sentence));
  private servers: ReadonlyMap<ServerId, QuorumServer> = new Map();
  private own: QuorumServer | null = null;
  private listening: { close(): void } | null = null;
  /** The listen addresses as a comparable string, or '' before listening. */
  private listenKey = '';
  private failed: (error: Error) => void = () => {};
  private isClosed = false;

  constructor(
    private readonly settings: ConnectionSettings,
    private readonly transport: PeerTransport,
    private readonly events: ConnectionEvents,
  ) {}

  listen(addresses: readonly Address[], failed: (error: Error) => void): void {
    this.failed = failed;
    this.listenAt(addresses);
  }

  private listenAt(addresses: readonly Address[]): void {
    const key = JSON.stringify(addresses);
    if (key === this.listenKey) return;
    this.listening?.close();
    this.listenKey = key;
    this.bind(addresses, 1);
  }

  private bind(addresses: readonly Address[], tries: number): void {
    const listening = this.transport.listen(
      addresses,
      (socket) => this.accepted(socket),
      (error) => {
        if (this.listening !== listening) return;
        listening.close();
        this.listening = null;
        this.bindFailed(addresses, tries, error);
      },
    );
    this.listening = listening;
  }

  private bindFailed(addresses: readonly Address[], tries: number, error: Error): void {
    const { electionPortBindRetry } = this.settings;
    const where = addresses.map(({ host, port }) => `${host}:${port}`).join(', ');
    const phrase = `Exception while listening: ${bindException(error) ?? 'IOException'}.`;
    if (electionPortBindRetry > 0 && tries >= electionPortBindRetry) {
      if (tries === 1) this.events.warn(`${phrase} The election port is ${where}.`);
      return this.failed(
        new ElectionPortError(
          `The election port ${where} could not be bound in ${tries} tries, as many as electionPortBindRetry allows: ${error.message}.`,
          { cause: error },
        ),
      );
    }
    this.events.warn(
      `${phrase} The election port ${where} is not bound yet (try ${tries}): ${error.message}.`,
    );
    const timer = setTimeout(() => this.bind(addresses, tries + 1), bindRetryMs);
    this.listening = { close: () => clearTimeout(timer) };
  }

  /**
   * Sets the servers to connect to, and this server's listen addresses. Connections to servers that are in neither
   * config stay open, because those servers may still vote.
   */
  configure(config: QuorumConfig, next: QuorumConfig | null): void {
    this.servers = new Map([...(next?.servers ?? []), ...config.servers]);
    this.own = this.servers.get(this.settings.serverId) ?? null;
    const own = config.servers.get(this.settings.serverId);
    if (own !== undefined && this.listenKey !== '') this.listenAt(electionAddresses(own));
  }

  private peer(serverId: ServerId): Peer {
    let peer = this.peers.get(serverId);
    if (peer === undefined) {
      peer = {
        socket: null,
        dialling: null,
        unsent: null,
        last: null,
        advertisedAddresses: [],
        silentSinceMs: null,
      };
      this.peers.set(serverId, peer);
    }
    return peer;
  }

  send(to: ServerId, notification: Buffer): void {
    const peer = this.peer(to);
    peer.unsent = peer.last = notification;
    if (peer.socket === null) return this.dial(to);
    this.sendUnsent(peer);
    // Outside an election a server only sends replies, so this is an unanswered vote.
    const silentMs = peer.silentSinceMs === null ? 0 : performance.now() - peer.silentSinceMs;
    if (silentMs > this.settings.cnxTimeoutMs) this.unreachable.silent(to, this.addressesOf(to), silentMs);
  }

  private addressesOf(serverId: ServerId): readonly Address[] {
    const known = this.servers.get(serverId);
    return known === undefined ? this.peer(serverId).advertisedAddresses : electionAddresses(known);
  }

  private sendUnsent(peer: Peer): void {
    const { socket, unsent } = peer;
    if (socket === null || unsent === null || socket.writableNeedDrain) return;
    peer.unsent = null;
    const frame = Buffer.allocUnsafe(4 + unsent.length);
    frame.writeInt32BE(unsent.length);
    unsent.copy(frame, 4);
    socket.write(frame);
  }

  /** Each election begins with this call. */
  connectAll(): void {
    for (const serverId of this.servers.keys()) {
      if (serverId === this.settings.serverId) continue;
      const peer = this.peer(serverId);
      peer.silentSinceMs = performance.now();
      if (peer.socket === null) this.dial(serverId);
    }
  }

  private dial(serverId: ServerId): void {
    const peer = this.peer(serverId);
    if (peer.dialling !== null || this.isClosed) return;
    const addresses = this.addressesOf(serverId);
    if (addresses.length === 0) {
      if (serverId >= 0) this.events.warn(`Invalid server id: ${serverId}. No server line has its address.`);
      return;
    }
    peer.dialling = this.transport.connect(
      addresses,
      this.settings.cnxTimeoutMs,
      (socket) => {
        peer.dialling = null;
        this.dialled(serverId, peer, socket);
      },
      (reason) => {
        peer.dialling = null;
        if (peer.socket === null) this.unreachable.failed(serverId, addresses, reason);
      },
    );
  }

  private dialled(serverId: ServerId, peer: Peer, socket: Socket): void {
    const addresses = this.own?.addresses ?? [];
    const advertised = this.settings.isMultiAddress ? addresses : addresses.slice(0, 1);
    peer.dialling = { cancel: () => socket.destroy() };
    socket.write(initialMessage(this.settings.serverId, advertised, this.settings.isMultiAddress));
    this.transport.prove(socket, {
      passed: () => {
        peer.dialling = null;
        this.authenticated(serverId, peer, socket);
      },
      failed: (reason) => {
        peer.dialling = null;
        socket.destroy();
        if (!this.isClosed)
          this.events.warn(
            `${saslFailed} Authentication with server ${serverId} at ${remoteOf(socket)} failed: ${reason}.`,
          );
      },
    });
  }

  private authenticated(serverId: ServerId, peer: Peer, socket: Socket): void {
    // The server with the higher id keeps its connection. The other connected only to ask for a connection back.
    if (serverId < this.settings.serverId) return this.adopt(serverId, peer, socket);
    socket.on('error', () => {});
    socket.end();
    socket.resume();
  }

  private accepted(socket: Socket): void {
    if (this.isClosed) return void socket.destroy();
    const { room } = this;
    room.enter(socket, this.settings.headerTimeoutMs, 'identify itself');
    let bytes: Buffer = Buffer.alloc(0);
    const read = (chunk: Buffer): void => {
      bytes = Buffer.concat([bytes, chunk]);
      const initial = readInitial(bytes);
      if (initial === null) return;
      if (typeof initial === 'string') return room.drop(socket, initial);
      socket.pause();
      socket.off('data', read);
      if (bytes.length > initial.bytes) socket.unshift(bytes.subarray(initial.bytes));
      this.transport.verify(socket, {
        passed: () => {
          room.leave(socket);
          this.identified(socket, initial);
        },
        failed: (reason) => room.drop(socket, `as server ${initial.serverId}, ${reason}`, saslFailed),
      });
    };
    socket.on('data', read);
  }

  private warnClosed(socket: Socket, reason: string, phrase?: string): void {
    const sentence = `A connection to the election port from ${remoteOf(socket)} is closed: ${reason}.`;
    this.events.warn(withPhrase(phrase, sentence));
  }

  private identified(socket: Socket, initial: InitialMessage): void {
    const { serverId } = initial;
    if (serverId === this.settings.serverId) {
      this.events.warn(
        `We got a connection request from a server with our own ID. ${remoteOf(socket)} claims this server's id ${serverId} on the election port.`,
      );
      socket.destroy();
      return;
    }
    if (serverId < 0 && this.anonymousCount() >= anonymousMax) {
      this.warnClosed(socket, `${anonymousMax} servers without an id are connected`);
      return void socket.destroy();
    }
    const peer = this.peer(serverId);
    peer.advertisedAddresses = initial.addresses;
    if (serverId > this.settings.serverId || serverId < 0) return this.adopt(serverId, peer, socket);
    socket.destroy();
    if (peer.socket === null) this.dial(serverId);
  }

  private anonymousCount(): number {
    let count = 0;
    for (const serverId of this.peers.keys()) if (serverId < 0) count += 1;
    return count;
  }

  private adopt(serverId: ServerId, peer: Peer, socket: Socket): void {
    if (this.isClosed) return void socket.destroy();
    peer.socket?.destroy();
    peer.socket = socket;
    peer.silentSinceMs = performance.now();
    this.unreachable.reached(serverId);
    const messages = new MessageReader();
    const onClose = (): void => {
      if (peer.socket !== socket) return;
      peer.socket = null;
      // Anonymous ids are never reused.
      if (serverId < 0) this.peers.delete(serverId);
    };
    const read = (chunk: Buffer): void => {
      if (peer.silentSinceMs !== null) this.unreachable.reached(serverId);
      peer.silentSinceMs = null;
      messages.push(chunk);
      for (let message = messages.next(); message !== null; message = messages.next()) {
        if (typeof message === 'string') return this.refuse(serverId, socket, message);
        this.receive(serverId, message);
      }
    };
    socket.on('data', read);
    socket.on('drain', () => this.sendUnsent(peer));
    socket.on('error', onClose);
    socket.on('close', onClose);
    peer.unsent ??= peer.last;
    this.sendUnsent(peer);
    socket.resume();
  }

  /** As in Apache, a message that cannot be parsed is skipped, because it may come from a later release. */
  private receive(serverId: ServerId, message: Buffer): void {
    const notification = readNotification(message);
    if (typeof notification === 'string') this.events.warn(`Server ${serverId} sent ${notification}.`);
    else this.events.received(serverId, notification);
  }

  private refuse(serverId: ServerId, socket: Socket, what: string): void {
    this.events.warn(`Server ${serverId} at ${remoteOf(socket)} sent ${what}; the connection is closed.`);
    socket.destroy();
  }

  close(): void {
    this.isClosed = true;
    this.listening?.close();
    for (const peer of this.peers.values()) {
      peer.dialling?.cancel();
      peer.socket?.destroy();
    }
    this.room.close();
  }
}

function electionAddresses({ addresses }: QuorumServer): Address[] {
  return addresses.map(({ host, electionPort: port }) => ({ host, port }));
}
