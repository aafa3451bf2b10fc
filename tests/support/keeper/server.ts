import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { freePort } from '../ports';
import { errors, ops, Reader, Writer } from './frames';
import { type KeeperRelease, Requests, UnknownOperation } from './requests';
import { KeeperTree } from './tree';
import { type Connection, type KeeperState, replyToWord } from './words';

/** A simulation of ClickHouse Keeper, which Debian does not package. It differs from ZooKeeper where Keeper's source does. */

export interface Keeper {
  readonly port: number;
  /** The reasons for which it closed connections. */
  readonly log: () => string;
  stop(): Promise<void>;
}

/** The lengths of a connect request without and with its read-only flag. Keeper takes all others for a four-letter word. */
const handshakeLengths = [44, 45];

class KeeperServer implements KeeperState {
  readonly tree = new KeeperTree();
  readonly connections = new Set<Connection>();
  readonly sockets = new Set<Socket>();
  readonly log: string[] = [];
  private readonly requests: Requests;
  private lastSessionId = 0n;

  constructor(
    readonly release: KeeperRelease,
    readonly hasLeader: boolean,
  ) {
    this.requests = new Requests(this.tree, release);
  }

  accept(socket: Socket): void {
    const connection: Connection = {
      id: 0n,
      address: `[::ffff:127.0.0.1]:${socket.remotePort}`,
      established: Date.now(),
      received: 0,
      sent: 0,
      send: (message) => void socket.write(new Writer().buffer(message.bytes()).bytes()),
    };
    this.connections.add(connection);
    this.sockets.add(socket);
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      this.connections.delete(connection);
      this.sockets.delete(socket);
      this.tree.removeWatches(connection);
    });
    let pending = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 4 && socket.writable) {
        const length = pending.readInt32BE();
        if (connection.id === 0n && !handshakeLengths.includes(length))
          socket.end(replyToWord(pending.toString('latin1', 0, 4), this));
        else if (pending.length < 4 + length) return;
        else {
          const frame = new Reader(pending.subarray(4, 4 + length));
          pending = pending.subarray(4 + length);
          if (connection.id === 0n) this.handshake(frame, connection, socket);
          else this.request(frame, connection, socket);
        }
      }
    });
  }

  /** Keeper never resumes a session. Without a leader, it rejects the handshake with the protocol version 42. */
  private handshake(frame: Reader, connection: Connection, socket: Socket): void {
    frame.int(); // protocol version
    frame.long(); // last zxid seen
    const askedMs = frame.int();
    if (this.hasLeader) connection.id = ++this.lastSessionId;
    const timeoutMs = Math.min(30_000, Math.max(10_000, askedMs));
    const reply = new Writer().int(this.hasLeader ? 0 : 42).int(timeoutMs);
    connection.send(reply.long(connection.id).buffer(Buffer.alloc(16)));
    if (!this.hasLeader) socket.end();
  }

  private request(frame: Reader, connection: Connection, socket: Socket): void {
    const xid = frame.int();
    const op = frame.int();
    if (op === ops.close) return void socket.end();
    try {
      const { error, body, notify } = this.requests.handle(op, frame, connection);
      connection.received += 1;
      connection.sent += 1;
      const reply = new Writer().int(xid).long(this.tree.zxid).int(error);
      if (op !== ops.multi) notify?.();
      connection.send(error === errors.ok && body !== undefined ? reply.raw(body.bytes()) : reply);
      if (op === ops.multi) notify?.();
    } catch (error) {
      if (!(error instanceof UnknownOperation)) throw error;
      this.log.push(`Session ${connection.id}: ${error.message}`);
      socket.destroy();
    }
  }
}

export async function startKeeper(
  release: KeeperRelease,
  quorum: 'leader' | 'noleader' = 'leader',
): Promise<Keeper> {
  const port = await freePort();
  const keeper = new KeeperServer(release, quorum === 'leader');
  const server = createServer((socket) => keeper.accept(socket)).listen(port, '127.0.0.1');
  await once(server, 'listening');
  const stop = async (): Promise<void> => {
    server.close();
    for (const socket of keeper.sockets) socket.destroy();
    await once(server, 'close');
  };
  return { port, log: () => keeper.log.join('\n'), stop };
}
