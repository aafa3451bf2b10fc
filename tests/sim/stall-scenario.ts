import { ops } from '@/lib/protocol/ops';
import { JuteWriter } from '@/lib/jute/writer';
import * as proto from '@/lib/protocol/proto';
import { Client } from '@/server/processors/client';
import { Checker } from './checker';
import { SimClient } from './client';
import { firstConfig } from './configs';
import { Faults } from './faults';
import type { DiskCall } from './file-system';
import { SimMember } from './member';
import { SimNetwork } from './network';
import type { World } from './world';

/**
 * One disk operation stalls for ten seconds, which is ten times syncLimit, in an ensemble that writes, purges and takes
 * back a returning follower. The leader must keep its epoch and answer each read and ping at once, and so must a
 * follower unless its log waits. The seed selects the operation, the kind of file and the role.
 */

const stallMs = 10_000;
const operations = {
  log: ['open', 'resize', 'write', 'sync', 'close', 'remove', 'read', 'stat'],
  snapshot: ['open', 'write', 'sync', 'close', 'rename', 'remove', 'read', 'stat'],
  folder: ['list', 'sync'],
  epoch: ['open', 'write', 'sync', 'close', 'rename'],
} as const;
type FileKind = keyof typeof operations;
type Role = 'leader' | 'follower' | 'returning';

/** Only a leader reads its log while it serves, and only a member that joins writes an epoch. */
const happens = (role: Role, kind: FileKind, operation: string): boolean =>
  kind === 'epoch'
    ? role === 'returning'
    : kind !== 'log' || !/read|stat/.test(operation) || role !== 'follower';

export const stalls = (['leader', 'follower', 'returning'] as const).flatMap((role) =>
  (Object.keys(operations) as FileKind[]).flatMap((kind) =>
    operations[kind]
      .filter((one) => happens(role, kind, one))
      .map((operation) => ({ role, kind, operation })),
  ),
);

function kindOf(name: string): FileKind {
  if (name.includes('/log.')) return 'log';
  if (name.includes('snapshot.')) return 'snapshot';
  return name.includes('Epoch') ? 'epoch' : 'folder';
}

/** A session that only reads and pings, so no request of its own waits for a disk. */
class Reader {
  private readonly out = new JuteWriter();
  private readonly client: Client;
  private xid = 0;

  constructor(private readonly member: SimMember) {
    const io = { output: () => this.out, spill() {}, eventWritten() {}, endAfterOutput() {}, drop() {} };
    this.client = new Client(io, '127.0.0.1', { eventSent() {} }, () => true);
    const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 4_000, sessionId: 0n };
    this.send(proto.connectRequest.encode({ ...request, passwd: Buffer.alloc(16) }));
  }

  get isOpen(): boolean {
    return this.client.phase === 'open';
  }

  /** Returns whether the reply came within the same event. */
  private send(frame: Buffer): boolean {
    const { member } = this;
    this.out.reset();
    member.handle(() => member.pipeline!.receive(this.client, frame, 0, frame.length, member.nowMs));
    return this.out.size > 0;
  }

  isAnswered(): boolean {
    const read = proto.requestHeader.encode({ xid: (this.xid += 1), type: ops.exists.code });
    return (
      this.member.pipeline!.isServing &&
      this.send(proto.requestHeader.encode({ xid: proto.xids.ping, type: ops.ping.code })) &&
      this.send(Buffer.concat([read, proto.existsRequest.encode({ path: '/', watch: false })]))
    );
  }
}

export class StallScenario {
  readonly checker: Checker;
  private readonly members: SimMember[] = [];
  private readonly clients: SimClient[];
  private readonly stall;
  private stalledAtMs: number | null = null;

  constructor(private readonly world: World) {
    const { random, seed } = world;
    this.stall = stalls[seed % stalls.length]!;
    world.network = new SimNetwork(world, {});
    const faults = new Faults(random, {});
    faults.isOn = false;
    faults.snapshotEvery = 30;
    faults.hasRoomyLogs = true;
    // With three, a stalled follower and an absent one would leave no quorum.
    const config = firstConfig(random, this.stall.role === 'follower' ? 7 : 3, 0);
    this.checker = new Checker(world, this.members, config);
    const off = { reconfigEnabled: false, standaloneEnabled: false, readOnlyModeEnabled: false };
    for (const serverId of config.voters) {
      const settings = { ...off, closeSessionTxnEnabled: true };
      const member = new SimMember(serverId, world, world.network, settings, faults, this.checker, 0);
      member.platter.config = config.toText();
      this.members.push(member);
      world.network.members.set(serverId, member);
    }
    this.clients = [1, 2, 3].map(
      (index) => new SimClient(`client.${index}`, world, this.members, this.checker, () => false, false),
    );
  }

  get answers(): number {
    return this.clients.reduce((sum, client) => sum + client.acknowledged, 0);
  }

  private async until(what: string, isDone: () => boolean, limitMs = 20_000): Promise<void> {
    const { world, stall } = this;
    if (!(await world.play(world.nowMs + limitMs, isDone)))
      world.fail(`${Object.values(stall).join(' ')}: this does not happen: ${what}`);
  }

  private serves = ({ pipeline }: SimMember): boolean => pipeline?.isServing === true;

  async run(): Promise<void> {
    const { world, members, stall } = this;
    for (const member of members) member.start();
    await this.until('all serve', () => members.every(this.serves));
    const leader = members.find(({ peer }) => peer!.state === 'LEADING')!;
    const [returning, follower] = members.filter((member) => member !== leader) as [SimMember, SimMember];
    const role = leader.peer!.leader;
    // A leader drops a follower whose log waits for longer than syncLimit, as Apache's does.
    const mayDrop =
      stall.kind === 'log'
        ? stall.operation !== 'remove'
        : stall.operation === 'sync' && stall.kind === 'folder';
    const readers = (stall.role === 'follower' && mayDrop ? [leader] : [leader, follower]).map(
      (one) => new Reader(one),
    );
    await this.until('the readers connect', () => readers.every(({ isOpen }) => isOpen));
    const probe = (): void => {
      if (leader.peer!.leader !== role) world.fail(`${Object.values(stall).join(' ')}: there is an election`);
      if (!readers.every((reader) => reader.isAnswered()))
        world.fail(`${Object.values(stall).join(' ')}: a read or a ping waits`);
      world.after(50, probe);
    };
    probe();
    for (const client of this.clients) client.start();
    this.arm({ leader, follower, returning }[stall.role]);
    for (let round = 0; this.stalledAtMs === null; round += 1) {
      if (round === 30) world.fail(`${Object.values(stall).join(' ')}: the operation does not occur`);
      await this.comeAndGo(returning);
    }
    await world.play(this.stalledAtMs + stallMs);
    await this.until('all serve again', () => members.every(this.serves));
    const count = this.checker.truth.length;
    await this.until('writes go on', () => this.checker.truth.length > count + 3);
  }

  private arm({ platter, name }: SimMember): void {
    const { world, stall } = this;
    let skips = world.random.int(0, 3);
    platter.files.stallMs = ([operation, file]: DiskCall) => {
      if (this.stalledAtMs !== null || operation !== stall.operation || kindOf(file) !== stall.kind) return 0;
      if (skips-- > 0) return 0;
      world.log(() => `${name} waits for ${operation} ${file}`);
      this.stalledAtMs = world.nowMs;
      return stallMs;
    };
  }

  /** The member misses some writes. Without its epochs, it must accept the leader's again. */
  private async comeAndGo(member: SimMember): Promise<void> {
    const { world, stall } = this;
    await world.play(world.nowMs + world.random.int(200, 2_000), () => this.stalledAtMs !== null);
    if (this.stalledAtMs !== null && stall.role === 'returning') return;
    member.crash('to return');
    if (stall.kind === 'epoch') {
      member.platter.wipe();
      if (this.stalledAtMs === null) this.arm(member);
    }
    await world.play(world.nowMs + world.random.int(100, 1_000));
    member.start();
    // Only its own disk may keep it waiting.
    const limitMs = stall.role === 'returning' ? 2 * stallMs : stallMs / 2;
    await this.until('the follower returns', () => this.serves(member), limitMs);
  }
}
