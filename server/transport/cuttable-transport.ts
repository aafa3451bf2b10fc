import type { Socket } from 'node:net';
import type { Address, Attempt, PeerTransport, AuthCallbacks } from './transport';

/** A transport that can simulate a partition: `cut` closes all connections and blocks new ones until `heal`. */
export class CuttableTransport implements PeerTransport {
  private readonly sockets = new Set<Socket>();
  private isCut = false;

  constructor(private readonly inner: PeerTransport) {}

  cut(): void {
    this.isCut = true;
    for (const socket of this.sockets) socket.destroy();
  }

  heal(): void {
    this.isCut = false;
  }

  private track(socket: Socket): void {
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
  }

  connect<To extends Address>(
    addresses: readonly To[],
    timeoutMs: number,
    connected: (socket: Socket, address: To) => void,
    failed: (reason: string) => void,
  ): Attempt {
    const take = (socket: Socket, address: To): void => {
      if (!this.isCut) {
        this.track(socket);
        return connected(socket, address);
      }
      socket.destroy();
      failed('this member is cut off');
    };
    return this.inner.connect(addresses, timeoutMs, take, failed);
  }

  listen(
    addresses: readonly Address[],
    accepted: (socket: Socket) => void,
    failed: (error: Error) => void,
  ): { close(): void } {
    const take = (socket: Socket): void => {
      if (this.isCut) return void socket.destroy();
      this.track(socket);
      accepted(socket);
    };
    return this.inner.listen(addresses, take, failed);
  }

  prove(socket: Socket, verdict: AuthCallbacks): void {
    this.inner.prove(socket, verdict);
  }

  verify(socket: Socket, verdict: AuthCallbacks): void {
    this.inner.verify(socket, verdict);
  }
}
