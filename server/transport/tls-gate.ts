import type { Socket } from 'node:net';
import type { TlsAcceptor } from './peer-tls';
import { remoteOf } from './transport';
import { WaitingRoom } from './waiting-room';

/**
 * Holds accepted connections until their handshake is done. The first byte distinguishes TLS from the port's plain
 * protocol (Apache's UnifiedServerSocket and DualModeSslHandler), because on all ports the connecting side sends first.
 */

/** The first byte of a TLS handshake. No other protocol on these ports begins with it. */
const handshakeRecord = 0x16;

export interface TlsGateOptions {
  /** The time limit from accepting a connection to the end of its handshake. */
  readonly timeoutMs: number;
  /** The reason for closing a connection without TLS. Null accepts such connections. */
  readonly plaintextError: string | null;
  readonly waitingMax?: number;
}

export class TlsGate {
  private readonly room: WaitingRoom;

  constructor(
    private readonly acceptor: TlsAcceptor,
    private readonly options: TlsGateOptions,
    private readonly log: { warn(sentence: string): void },
    private readonly refused: () => void = () => {},
  ) {
    this.room = new WaitingRoom((socket, reason) => this.refuse(socket, reason), options.waitingMax);
  }

  get size(): number {
    return this.room.size;
  }

  /** Calls `accepted` once with the plain or TLS socket, unless the connection is closed. */
  admit(socket: Socket, accepted: (socket: Socket) => void): void {
    const { timeoutMs, plaintextError } = this.options;
    this.room.enter(socket, timeoutMs, 'start the handshake');
    // HTTP sockets would otherwise stay half open.
    const hungUp = (): void => void socket.destroy();
    socket.once('end', hungUp);
    socket.once('data', (chunk: Buffer) => {
      socket.off('end', hungUp);
      socket.pause();
      socket.unshift(chunk);
      if (chunk[0] === handshakeRecord) return this.handshake(socket, accepted);
      if (plaintextError !== null) return this.room.drop(socket, plaintextError);
      this.room.leave(socket);
      accepted(socket);
      socket.resume();
    });
  }

  private handshake(socket: Socket, accepted: (socket: Socket) => void): void {
    this.acceptor.accept(
      socket,
      (secure) => {
        this.room.leave(socket);
        accepted(secure);
      },
      (reason) => {
        this.room.leave(socket);
        this.refuse(socket, reason);
      },
    );
  }

  private refuse(socket: Socket, reason: string): void {
    this.refused();
    this.log.warn(`A connection from ${remoteOf(socket)} to port ${socket.localPort} is closed: ${reason}.`);
  }

  close(): void {
    this.room.close();
    this.acceptor.close();
  }
}
