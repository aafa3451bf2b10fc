import { setInterval as ticks } from 'node:timers/promises';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { writeMultiRequest } from '@/lib/protocol/multi';
import * as proto from '@/lib/protocol/proto';
import { ops } from '@/lib/protocol/ops';
import { RawConnection } from './raw-connection';

/**
 * Simulates a client on another host. It connects from its own address, such as 127.0.0.61, and implements the protocol
 * itself.
 */

interface Ticket {
  readonly sessionId: bigint;
  readonly passwd: Buffer;
}

export class HostClient {
  private connection!: RawConnection;
  private ticket!: Ticket;

  private constructor(
    private readonly port: number,
    private readonly from: string,
  ) {}

  static async open(port: number, from: string, lastZxidSeen = 0n): Promise<HostClient> {
    const client = new HostClient(port, from);
    await client.connect({ sessionId: 0n, passwd: Buffer.alloc(16) }, lastZxidSeen);
    return client;
  }

  get sessionId(): bigint {
    return this.ticket.sessionId;
  }

  private async connect(ticket: Ticket, lastZxidSeen = 0n): Promise<void> {
    this.connection = await RawConnection.open(this.port, '127.0.0.1', 10_000, null, this.from);
    const hello = { protocolVersion: 0, lastZxidSeen, timeOut: 10_000, ...ticket };
    this.connection.send(Buffer.concat([proto.connectRequest.encode(hello), Buffer.from([0])]));
    const answer = await this.connection.next();
    if (answer === null) throw new Error('the member ended the connection');
    const { sessionId, passwd } = proto.connectResponse.decode(answer);
    if (sessionId === 0n) throw new Error('the session has expired');
    this.ticket = { sessionId, passwd: passwd ?? Buffer.alloc(16) };
  }

  private async ask(type: number, body: Buffer = Buffer.alloc(0)): Promise<Buffer | null> {
    this.connection.send(Buffer.concat([proto.requestHeader.encode({ xid: 1, type }), body]));
    return this.connection.next();
  }

  readonly read = (path: string) =>
    this.ask(ops.getData.code, proto.getDataRequest.encode({ path, watch: false }));

  readonly write = (path: string) =>
    this.ask(ops.setData.code, proto.setDataRequest.encode({ path, data: Buffer.from('x'), version: -1 }));

  readonly list = (path: string) =>
    this.ask(ops.getChildren2.code, proto.getChildren2Request.encode({ path, watch: false }));

  readonly createEphemeral = (path: string) =>
    this.ask(ops.create.code, proto.createRequest.encode({ path, data: null, acl: [...openAcl], flags: 1 }));

  /** Creates `count` sequential znodes in one multi. */
  createMany(path: string, count: number): Promise<Buffer | null> {
    const writer = new JuteWriter();
    const create = { op: 'create', path, data: Buffer.alloc(0), acl: [...openAcl], flags: 2 } as const;
    writeMultiRequest(writer, Array<typeof create>(count).fill(create));
    return this.ask(ops.multi.code, writer.copy());
  }

  /** Ends the session. */
  async close(): Promise<void> {
    await this.ask(ops.closeSession.code);
    this.connection.destroy();
  }

  /** Authenticates with an unknown scheme. Returns null once the member has closed the connection. */
  async logInWrongly(): Promise<Buffer | null> {
    const login = { type: 0, scheme: 'unknown', auth: Buffer.from('ann:secret') };
    await this.ask(ops.auth.code, proto.authPacket.encode(login));
    return this.connection.next();
  }

  /** Sends an oversized request length, waits until the member closes the connection, and reconnects. */
  async breakOff(): Promise<void> {
    this.connection.write(Buffer.from('7000000000000000', 'hex'));
    if ((await this.connection.next()) !== null) throw new Error('the member took it');
    await this.connect(this.ticket);
  }

  drop(): void {
    this.connection.destroy();
  }
}

/** Repeats `work` with one client until the loop is stopped. Opens a new client after a failure. */
export function loop(
  everyMs: number,
  open: () => Promise<HostClient>,
  work: (client: HostClient) => Promise<unknown>,
): { readonly stop: () => Promise<void> } {
  let stopped = false;
  const running = (async () => {
    let client: HostClient | null = null;
    for await (const _ of ticks(everyMs)) {
      if (stopped) break;
      try {
        client ??= await open();
        if ((await work(client)) === null) client = null;
      } catch {
        client = null;
      }
    }
    client?.drop();
  })();
  return {
    stop: () => {
      stopped = true;
      return running;
    },
  };
}
