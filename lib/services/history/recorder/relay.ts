import 'server-only';
import { mkdtempSync, rmSync } from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { pipeline } from 'node:stream';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { consoleHost } from '@/lib/config/host';

/**
 * Lets a recorder process use the console's tunnel, over a socket file in a private folder. The recorder sends one
 * line, `HOST PORT`. The reply is an empty line once the connection is open, or else the error.
 * `server/recorder/relayed.ts` is the other end.
 */

const connectMs = 4_000;
const lineMax = 1_000;

/** Prefers the temp folder, because a socket path must be short. In a container, only the data folder may be writable. */
function privateFolder(): string {
  const within = (parent: string): string => mkdtempSync(`${parent}${path.sep}zoodeck-relay-`);
  try {
    return within(os.tmpdir());
  } catch {
    return within(consoleHost().settings.dataDir);
  }
}

export class Relay {
  readonly path: string;
  /** The only addresses that it connects to. */
  allowed: readonly Member[] = [];
  private readonly folder = privateFolder();
  private readonly server = net.createServer((socket) => this.accept(socket));

  constructor(
    private readonly dialer: Dialer,
    failed: (error: Error) => void,
  ) {
    this.path = process.platform === 'win32' ? `\\\\?\\pipe\\${this.folder}` : `${this.folder}/socket`;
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
    rmSync(this.folder, { recursive: true, force: true });
  }
}
