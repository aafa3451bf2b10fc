import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { ops, type OpName } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { Client } from '@/server/processors/client';
import type { SimMember } from '../member';
import type { World } from '../world';
import type { Write } from './writes';

/** One session on one simulated member, with one request at a time. */

const waitMaxMs = 500;

function requestOf({ op, path }: Write): [OpName, Buffer] {
  const data = Buffer.from('value');
  if (op === 'setData') return [op, proto.setDataRequest.encode({ path, data, version: -1 })];
  if (op === 'setACL') return [op, proto.setAclRequest.encode({ path, acl: [...openAcl], version: -1 })];
  if (op === 'deleteChild') return ['delete', proto.deleteRequest.encode({ path, version: -1 })];
  return ['create', proto.createRequest.encode({ path, data, acl: [...openAcl], flags: 0 })];
}

export class SimWriter {
  private readonly out = new JuteWriter(1024);
  private readonly client: Client;
  private xid = 0;

  constructor(
    private readonly world: World,
    private readonly member: SimMember,
  ) {
    const io = { output: () => this.out, spill() {}, eventWritten() {}, endAfterOutput() {}, drop() {} };
    this.client = new Client(io, '127.0.0.1', { eventSent() {} }, () => true);
  }

  /** Returns the reply, or null if none arrives. */
  private async ask(frame: Buffer): Promise<Buffer | null> {
    const { world, member, out } = this;
    out.reset();
    member.handle(() => member.pipeline!.receive(this.client, frame, 0, frame.length, member.nowMs));
    return (await world.play(world.nowMs + waitMaxMs, () => out.size > 0)) ? out.copy().subarray(4) : null;
  }

  async connect(): Promise<void> {
    const request = {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut: 4_000,
      sessionId: 0n,
      passwd: Buffer.alloc(16),
    };
    if ((await this.ask(proto.connectRequest.encode(request))) === null)
      this.world.fail(`${this.member.name} opens no session`);
  }

  async write(write: Write): Promise<boolean> {
    const [op, body] = requestOf(write);
    const header = proto.requestHeader.encode({ xid: (this.xid += 1), type: ops[op].code });
    const reply = await this.ask(Buffer.concat([header, body]));
    return reply !== null && proto.replyHeader.read(new JuteReader(reply)).err === 0;
  }
}
