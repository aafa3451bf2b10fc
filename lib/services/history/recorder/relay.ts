import 'server-only';
import net from 'node:net';
import { pipeline } from 'node:stream';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { privateSocket } from '@/lib/config/private-socket';

/**
 * Lets a recorder process use the console's tunnel, over a socket file in a private folder. The recorder sends one
 * line, `HOST PORT`. The reply is an empty line once the connection is open, or else the error.
 * `server/recorder/relayed.ts` is the other end.
 */

const connectMs = 4_000;
const lineMax = 1_000;

export class Relay {
  readonly path: string;
  /** The only addresses that it connects to. */
  allowed: readonly Member[] = [];
  private readonly socket = privateSocket('relay');
  private readonly server = net.createServer((socket) => this.accept(socket));

  constructor(
    private readonly dialer: Dialer,
    failed: (error: Error) => void,
  ) {
    this.path = this.socket.path;
    this.server.on('error', failed).listen(this.path).unref();
  }

  private accept(socket: net.Socket): void {
    let line = '';
    const read = (chunk: Buffer): void => {
      line += chunk.toString();
      if (line.length > lineMax) socket.destroy();
      else if (line.endsWith('\n')) void this.connect(socket.off('data', read), line.trim());
    };
    socket.on('data', read).on('error', () => {});
  }

  private async connect(socket: net.Socket, line: string): Promise<void> {
    try {
      const target = this.allowed.find(({ host, port }) => `${host} ${port}` === line);
      if (target === undefined) throw new Error('this is not the address of a leader');
      const stream = await this.dialer.connect(target, { tls: false, withinMs: connectMs });
      if (socket.destroyed) return void stream.destroy();
      socket.once('close', () => stream.destroy()).write('\n');
      socket.pipe(stream);
      pipeline(stream, socket, () => socket.destroy());
    } catch (error) {
      socket.end(`${(error as Error).message}\n`);
    }
  }

  close(): void {
    this.server.close();
    this.socket.remove();
  }
}
