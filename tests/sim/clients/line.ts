import { EventEmitter } from 'node:events';
import type { Ensemble } from './ensemble';
import { MemberConnection } from './member-connection';
import type { SimProcess } from './process';

/**
 * The network between one process and the ensemble. Data sent during an outage is queued, because TCP retransmits, and
 * may arrive long after its sender gave up.
 */
export class Line {
  isSilent = false;
  latencyMaxMs = 5;
  private readonly sockets = new Set<SimSocket>();

  constructor(
    readonly process: SimProcess,
    readonly ensemble: Ensemble,
  ) {}

  dial(member: number): SimSocket {
    const socket = new SimSocket(this, member);
    this.sockets.add(socket);
    return socket;
  }

  latencyMs(): number {
    return this.process.world.random.int(1, this.latencyMaxMs * 10) / 10;
  }

  silence(forMs: number): void {
    if (this.isSilent) return;
    this.process.world.log(() => `${this.process.name} has no network for ${forMs} ms`);
    this.isSilent = true;
    this.process.world.after(forMs, () => {
      this.isSilent = false;
      for (const socket of this.sockets) socket.wake();
    });
  }

  slow(forMs: number, latencyMaxMs: number): void {
    this.process.world.log(
      () => `answers to ${this.process.name} take up to ${latencyMaxMs} ms for ${forMs} ms`,
    );
    this.latencyMaxMs = latencyMaxMs;
    this.process.world.after(forMs, () => (this.latencyMaxMs = 5));
  }

  /** Breaks every connection. Requests in flight may still have reached the member, but no response arrives. */
  cut(): void {
    this.process.world.log(() => `connections of ${this.process.name} break`);
    for (const socket of [...this.sockets]) socket.break();
  }

  left(socket: SimSocket): void {
    this.sockets.delete(socket);
  }
}

type Piece = Buffer | 'end';

/** One direction of a connection. Pieces arrive in order, each with a delay. */
class Transport {
  private pieces: Piece[] = [];
  private isMoving = false;

  constructor(
    private readonly line: Line,
    private readonly arrived: (pieces: readonly Piece[]) => void,
  ) {}

  push(piece: Piece): void {
    this.pieces.push(piece);
    this.move();
  }

  move(): void {
    const { line } = this;
    if (this.isMoving || line.isSilent || this.pieces.length === 0) return;
    this.isMoving = true;
    line.process.world.after(line.latencyMs(), () => {
      this.isMoving = false;
      if (!line.isSilent) this.arrived(this.take());
      this.move();
    });
  }

  take(): Piece[] {
    const { pieces } = this;
    this.pieces = [];
    return pieces;
  }
}

/** The client's end of a connection, which replaces Node's socket. */
export class SimSocket extends EventEmitter {
  readonly localAddress = '127.0.0.1';
  private readonly up: Transport;
  private readonly down: Transport;
  private connection: MemberConnection | null = null;
  private isClosed = false;

  constructor(
    private readonly line: Line,
    member: number,
  ) {
    super();
    const { ensemble } = line;
    this.up = new Transport(line, (pieces) => this.toMember(pieces));
    this.down = new Transport(line, (pieces) => line.process.handle(() => this.toClient(pieces)));
    const connected = (): void => {
      if (line.isSilent) return void line.process.world.after(100, connected);
      if (ensemble.isDown) return this.fail('ECONNREFUSED');
      this.connection = new MemberConnection(
        ensemble,
        ensemble.members[member]!,
        (bytes) => this.down.push(bytes),
        () => this.down.push('end'),
      );
      line.process.handle(() => !this.isClosed && this.emit('connect'));
    };
    line.process.world.after(line.latencyMs(), connected);
  }

  setNoDelay(): this {
    return this;
  }

  write(bytes: Buffer): boolean {
    if (!this.isClosed) this.up.push(Buffer.from(bytes));
    return true;
  }

  destroy(): this {
    if (this.isClosed) return this;
    this.up.push('end');
    this.close();
    return this;
  }

  wake(): void {
    this.up.move();
    this.down.move();
  }

  break(): void {
    const pieces = this.up.take();
    if (this.line.process.world.random.chance(0.5)) this.toMember(pieces);
    this.down.take();
    this.connection?.close();
    this.fail('ECONNRESET');
  }

  private fail(code: string): void {
    this.line.process.handle(() => {
      if (this.isClosed) return;
      this.emit('error', Object.assign(new Error(code), { code }));
      this.close();
    });
  }

  private close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.line.process.run(() => setImmediate(() => this.emit('close', false)));
  }

  private toMember(pieces: readonly Piece[]): void {
    for (const piece of pieces) {
      if (piece === 'end') this.connection?.close();
      else this.connection?.receive(piece);
    }
    if (this.isClosed && pieces.includes('end')) this.line.left(this);
  }

  /** Pieces that arrive together are delivered as one chunk. */
  private toClient(pieces: readonly Piece[]): void {
    const bytes = pieces.filter((piece) => piece !== 'end');
    if (!this.isClosed && bytes.length > 0) this.emit('data', Buffer.concat(bytes));
    if (pieces.includes('end')) this.close();
  }
}
