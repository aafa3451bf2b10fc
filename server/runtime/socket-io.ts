import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { TLSSocket } from 'node:tls';

/**
 * A fast path for Node's sockets. A stream allocates 64 KiB per read, and a request object and a tick per write. Here
 * all sockets read into one buffer, and write directly to their descriptor. Data that must wait still goes through the
 * stream, so Node still handles ordering, backpressure, errors and closing.
 *
 * Node offers such reading (`onread`) only for outgoing connections, so this sets the same private fields. With TLS, on
 * Windows, or if Node lacks these fields, only the stream is used.
 */

interface Handle {
  readonly fd?: number;
  /** Whether the stream wants data. */
  readonly reading?: boolean;
  useUserBuffer?(buffer: Buffer): void;
  readStart(): void;
  readStop(): void;
}

const shared = Buffer.allocUnsafeSlow(64 * 1024);

const handleOf = (socket: Socket): Handle | null => (socket as { _handle?: Handle | null })._handle ?? null;

export class SocketIo {
  /** −1 if only the stream may be used. */
  private readonly fd: number;
  private isSuspended = false;

  constructor(private readonly socket: Socket) {
    this.fd = socket instanceof TLSSocket ? -1 : (handleOf(socket)?.fd ?? -1);
  }

  /** Like listening to `data`, for which there must be no other listener. The receiver owns each chunk. */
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
      if (!this.isFlowing) return socket.push(chunk);
      received(chunk);
      return true;
    };
    // With these fields set, the socket's own three methods would stop and start reading regardless of buffered data.
    const { pause, resume, read } = Readable.prototype;
    Object.assign(socket, { [buffer]: shared, [callback]: take, pause, resume, read });
    handle.useUserBuffer(shared);
  }

  private get isFlowing(): boolean {
    return this.socket.readableFlowing === true && this.socket.readableLength === 0;
  }

  /**
   * Leaves further input in the kernel until `unsuspend`. A paused stream would go on reading each packet until its buffer
   * is full. Data that Node has already read is still delivered.
   */
  suspend(): void {
    this.isSuspended = true;
    handleOf(this.socket)?.readStop();
  }

  unsuspend(): void {
    if (!this.isSuspended) return;
    this.isSuspended = false;
    const handle = handleOf(this.socket);
    if (handle?.reading) handle.readStart();
  }

  /** Sends the first `length` bytes. They must stay unchanged while the socket's `writableLength` is above 0. */
  write(bytes: Buffer, length = bytes.length): void {
    const written = this.writeNow(bytes, length);
    if (written < length) this.socket.write(bytes.subarray(written, length));
  }

  private writeNow(bytes: Buffer, length: number): number {
    const { socket, fd } = this;
    // A socket that is not writable may have closed its descriptor, and a file may have reused the number.
    if (fd < 0 || !socket.writable || socket.writableLength > 0) return 0;
    try {
      return writeSync(fd, bytes, 0, length);
    } catch {
      // The socket is full or broken. The stream gets the same result, and waits or reports the error.
      return 0;
    }
  }
}
