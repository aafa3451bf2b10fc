import type { Socket } from 'node:net';
import { withPhrase } from '@/lib/base/with-phrase';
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
  /** The time limit from accepting a connection to the end of its handshake, without the wait in `lane`. */
  readonly timeoutMs: number;
  /** The reason for closing a connection without TLS. Null accepts such connections. */
  readonly plaintextError: string | null;
  /** What Apache logs on this port for a failed handshake, and for a connection without TLS. */
  readonly phrases?: { readonly handshake: string; readonly plaintext: string };
  readonly waitingMax?: number;
  /** Paces the handshakes. Without it they start at once. */
  readonly lane?: { run(task: () => void): void };
}

export class TlsGate {
  private readonly room: WaitingRoom;
  /** Connections that wait for the server. They hold no TLS state yet, so the room's limits do not apply. */
  private readonly queued = new Set<Socket>();

  constructor(
    private readonly acceptor: TlsAcceptor,
    private readonly options: TlsGateOptions,
    private readonly log: { warn(sentence: string): void },
    private readonly refused: () => void = () => {},
  ) {
    this.room = new WaitingRoom((...dropped) => this.refuse(...dropped), options.waitingMax);
  }

  get size(): number {
    return this.room.size + this.queued.size;
  }

  /** Calls `accepted` once with the plain or TLS socket, unless the connection is closed. */
  admit(socket: Socket, accepted: (socket: Socket) => void): void {
    const { timeoutMs, plaintextError, phrases } = this.options;
    this.room.enter(socket, timeoutMs, 'finish the handshake');
    // HTTP sockets would otherwise stay half open.
    const hungUp = (): void => void socket.destroy();
    socket.once('end', hungUp);
    socket.once('data', (chunk: Buffer) => {
      socket.pause();
      // A socket reports its end only while its buffer is empty. A client that has given up must cost no handshake.
      const rewind = (): void => socket.off('end', hungUp).unshift(chunk);
      if (chunk[0] === handshakeRecord)
        return this.queue(socket, () => {
          rewind();
          this.handshake(socket, accepted);
        });
      rewind();
      if (plaintextError !== null) return this.room.drop(socket, plaintextError, phrases?.plaintext);
      this.room.leave(socket);
      accepted(socket);
      socket.resume();
    });
  }

  private queue(socket: Socket, start: () => void): void {
    const { lane } = this.options;
    if (lane === undefined) return start();
    const comeBack = this.room.stepOut(socket);
    this.queued.add(socket);
    lane.run(() => {
      this.queued.delete(socket);
      if (socket.destroyed) return;
      comeBack();
      start();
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
        this.refuse(socket, reason, this.options.phrases?.handshake);
      },
    );
  }

  private refuse(socket: Socket, reason: string, phrase?: string): void {
    this.refused();
    const sentence = `A connection from ${remoteOf(socket)} to port ${socket.localPort} is closed: ${reason}.`;
    this.log.warn(withPhrase(phrase, sentence));
  }

  close(): void {
    for (const socket of this.queued) socket.destroy();
    this.room.close();
    this.acceptor.close();
  }
}
