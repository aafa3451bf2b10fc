import { RawConnection } from '../raw-connection';

/**
 * A session that shares no code with the console's client. It sends nothing by itself, not even pings, so its caller
 * knows every packet that the member receives.
 */

const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const text = (value: string): Buffer => Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
const noWatch = Buffer.of(0);
const openToAll = [int(1), int(31), text('world'), text('anyone')];

const op = { create: 1, exists: 3, getData: 4, setData: 5, getChildren: 8, sync: 9, ping: 11, close: -11 };
const pingXid = -2;
const sessionTimeoutMs = 40_000;
const replyWithinMs = 120_000;
const headerBytes = 16;

interface Pending {
  resolve(body: Buffer): void;
  reject(error: Error): void;
}

export class PlainSession {
  private readonly pending: Pending[] = [];
  private xid = 0;

  private constructor(
    private readonly connection: RawConnection,
    /** As the console's routes write it. */
    readonly id: string,
  ) {}

  static async open(port: number): Promise<PlainSession> {
    const connection = await RawConnection.open(port);
    const zero = Buffer.alloc(8);
    const password = Buffer.alloc(16);
    connection.send(Buffer.concat([int(0), zero, int(sessionTimeoutMs), zero, int(16), password]));
    const reply = await connection.next(replyWithinMs);
    if (reply === null) throw new Error(`The member on port ${port} refused a session.`);
    return new PlainSession(connection, `0x${reply.readBigUInt64BE(8).toString(16)}`);
  }

  /** A member replies in the order of the requests. */
  private async readReplies(): Promise<void> {
    while (this.pending.length > 0) {
      const frame = await this.connection.next(replyWithinMs).catch(() => null);
      const { resolve, reject } = this.pending.shift()!;
      const code = frame?.readInt32BE(12);
      if (frame !== null && code === 0) resolve(frame.subarray(headerBytes));
      else reject(new Error(`Session ${this.id} got ${frame === null ? 'no reply' : `error ${code}`}.`));
    }
  }

  private request(code: number, ...body: Buffer[]): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.connection.send(Buffer.concat([int(code === op.ping ? pingXid : ++this.xid), int(code), ...body]));
      if (this.pending.push({ resolve, reject }) === 1) void this.readReplies();
    });
  }

  create(path: string): Promise<unknown> {
    return this.request(op.create, text(path), text(''), ...openToAll, int(0));
  }

  read(path: string): Promise<unknown> {
    return this.request(op.getData, text(path), noWatch);
  }

  write(path: string): Promise<unknown> {
    return this.request(op.setData, text(path), text('value'), int(-1));
  }

  ping(): Promise<unknown> {
    return this.request(op.ping);
  }

  /** The bytes of each znode's Stat in hex, by path, after the member has caught up with the leader. */
  async stats(): Promise<Record<string, string>> {
    await this.request(op.sync, text('/'));
    const found: Record<string, string> = {};
    const paths = ['/'];
    for (const path of paths) {
      found[path] = (await this.request(op.exists, text(path), noWatch)).toString('hex');
      const list = await this.request(op.getChildren, text(path), noWatch);
      for (let at = 4; at < list.length; at += 4 + list.readInt32BE(at)) {
        const name = list.toString('utf8', at + 4, at + 4 + list.readInt32BE(at));
        paths.push(`${path === '/' ? '' : path}/${name}`);
      }
    }
    return found;
  }

  async close(): Promise<void> {
    // Some releases close the connection before they reply.
    await this.request(op.close).catch(() => undefined);
    this.connection.destroy();
  }
}
