import { Duplex } from 'node:stream';
import type { ClientChannel } from 'ssh2';

/**
 * An SSH channel that ends as a socket does. ssh2's own channel reports `close` only after the other side confirmed it, which a jump
 * host that hangs never does.
 */
export class ChannelStream extends Duplex {
  constructor(private readonly channel: ClientChannel) {
    super();
    channel.on('data', (chunk: Buffer) => {
      if (!this.destroyed && !this.push(chunk)) channel.pause();
    });
    channel.once('end', () => this.push(null));
    channel.on('error', (error: Error) => this.destroy(error));
    this.once('end', () => this.destroy());
    // An error that occurs before a listener is added must not end the process.
    this.on('error', () => {});
  }

  override _read(): void {
    this.channel.resume();
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    // The other side closed, but the data that it already sent must still be read.
    if (this.channel.writableEnded) done();
    else this.channel.write(chunk, done);
  }

  override _final(done: () => void): void {
    this.channel.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.channel.resume().destroy();
    done(error);
  }
}
