import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { TLSSocket } from 'node:tls';

/**
 * The short way through Node's sockets. A stream allocates 64 KiB for every read, and a request object and a tick for every write.
 * Here all sockets read into one buffer, and write straight to their descriptor. Whatever has to wait still goes through the
 * stream, so order, back pressure, errors and the end of a socket stay Node's.
 *
 * Node offers such reading (`onread`) only for sockets that a program dials, so this sets the same private fields. TLS, Windows and a
 * Node without these fields use the stream alone.
 */

interface Handle {
  readonly fd?: number;
  useUserBuffer?(buffer: Buffer): void;
}

const shared = Buffer.allocUnsafeSlow(64 * 1024);

const handleOf = (socket: Socket): Handle | null => (socket as { _handle?: Handle | null })._handle ?? null;

export class SocketIo {
  /** −1 where only the stream may be used. */
  private readonly fd: number;

  constructor(private readonly socket: Socket) {
    this.fd = socket instanceof TLSSocket ? -1 : (handleOf(socket)?.fd ?? -1);
  }

  /** As listening to `data`, which nobody else may do. Each chunk is the receiver's own. */
  read(received: (chunk: Buffer) => void): void {
    const { socket } = this;
    socket.on('data', received);
    const handle = handleOf(socket);
    const symbols = Object.getOwnPropertySymbols(socket);
    const [buffer, callback] = ['kBuffer', 'kBufferCb'].map((name) =>
      symbols.find(({ description }) => description === name),
    );
    if (this.fd < 0 || !handle?.useUserBuffer || !buffer || !callback) return;
    const take = (length: number): boolean => {
      const chunk = Buffer.allocUnsafe(length);
      shared.copy(chunk, 0, 0, length);
      if (!socket.readableFlowing || socket.readableLength > 0) return socket.push(chunk);
      received(chunk);
      return true;
    };
    // With these fields, the socket's own three methods would stop and start reading regardless of what the stream holds.
    const { pause, resume, read } = Readable.prototype;
    Object.assign(socket, { [buffer]: shared, [callback]: take, pause, resume, read });
    handle.useUserBuffer(shared);
  }

  /** Sends the first `length` bytes. They must stay unchanged while the socket's `writableLength` is above 0. */
  write(bytes: Buffer, length = bytes.length): void {
    const written = this.writeNow(bytes, length);
    if (written < length) this.socket.write(bytes.subarray(written, length));
  }

  private writeNow(bytes: Buffer, length: number): number {
    const { socket, fd } = this;
    // A socket that is not writable may have closed its descriptor, and a file may have the number now.
    if (fd < 0 || !socket.writable || socket.writableLength > 0) return 0;
    try {
      return writeSync(fd, bytes, 0, length);
    } catch {
      // The socket is full or broken. The stream meets the same, and waits or reports it.
      return 0;
    }
  }
}
