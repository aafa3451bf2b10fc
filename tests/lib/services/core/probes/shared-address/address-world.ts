import { Duplex } from 'node:stream';
import type { Dialer } from '@/lib/client/dialer';
import { OwnTraffic } from '@/lib/services/core/clusters/own-traffic';
import type { Random } from '../../../../../sim/random';

/** A model of an ensemble behind one address. Only the sockets are fake: each reaches the member that `route` picks. */

/** `old` is ZooKeeper 3.4, whose mntr has no uptime. */
export type Words = 'all' | 'srvr' | 'old';

export interface ModelMember {
  isLeader: boolean;
  received: number;
  startedAt: number;
  zxid: bigint;
  /** The console's sessions. */
  sessions: Duplex[];
}

export class AddressWorld {
  now = 1_700_000_000_000;
  readonly members: ModelMember[];
  readonly traffic = new OwnTraffic();
  /** The four-letter words that the console has sent. */
  asked = 0;
  /** A member that is in an election. */
  looking: ModelMember | null = null;
  route: () => ModelMember = () => this.members[0]!;
  private epoch = 1n;

  constructor(
    private readonly random: Random,
    private readonly words: Words,
    size: number,
  ) {
    const leader = random.int(0, size - 1);
    this.members = Array.from({ length: size }, (_, index) => ({
      isLeader: index === leader,
      received: random.pick([0, 0, random.int(1, 40), random.int(10_000, 90_000)]),
      // Members begin to serve together, unless one has restarted since.
      startedAt: this.now - random.pick([600_000, 600_000, 90_000]),
      zxid: (1n << 32n) + 5n,
      sessions: [],
    }));
  }

  readonly dialer: Dialer = {
    connect: () =>
      this.traffic.dial(async () => {
        const member = this.route();
        const replyTo = (word: string) => this.replyOf(member, word);
        return new Duplex({
          read: () => undefined,
          write(word: Buffer, _, done) {
            this.push(replyTo(String(word)));
            this.push(null);
            done();
          },
        });
      }),
  };

  /** Opens the console's session if it has none. */
  async keepSession(): Promise<void> {
    if (this.members.some(({ sessions }) => sessions.length > 0)) return;
    const member = this.route();
    member.received += 1;
    member.sessions.push(await this.traffic.dial(async () => new Duplex()));
  }

  closeSessions(member: ModelMember): void {
    for (const session of member.sessions.splice(0)) session.destroy();
  }

  write(): void {
    const newest = this.members.find(({ isLeader }) => isLeader)!.zxid + 1n;
    for (const member of this.members) member.zxid = newest;
  }

  restart(member: ModelMember): void {
    if (member.isLeader) this.elect();
    else this.serveAgain(member);
  }

  /** Followers keep the zxid of the old epoch until the next write. */
  elect(): void {
    const leader = this.random.pick(this.members);
    for (const member of this.members) {
      this.serveAgain(member);
      member.isLeader = member === leader;
    }
    leader.zxid = (this.epoch += 1n) << 32n;
  }

  private serveAgain(member: ModelMember): void {
    this.closeSessions(member);
    Object.assign(member, { received: 0, startedAt: this.now });
  }

  private replyOf(member: ModelMember, word: string): string {
    this.asked += 1;
    if (member === this.looking) return 'This ZooKeeper instance is not currently serving requests\n';
    member.received += 1;
    const version = this.words === 'old' ? '3.4.14-abc' : '3.9.5-abc';
    const mode = member.isLeader ? 'leader' : 'follower';
    const connections = member.sessions.length + 1;
    if (word === 'srvr')
      return (
        `Zookeeper version: ${version}\nLatency min/avg/max: 0/0/9\nReceived: ${member.received}\n` +
        `Connections: ${connections}\nZxid: 0x${member.zxid.toString(16)}\nMode: ${mode}\nNode count: 5\n`
      );
    if (this.words === 'srvr') return `${word} is not executed because it is not in the whitelist.\n`;
    return (
      `zk_version\t${version}\nzk_server_state\t${mode}\nzk_packets_received\t${member.received}\n` +
      `zk_num_alive_connections\t${connections}\nzk_znode_count\t5\n` +
      (this.words === 'all' ? `zk_uptime\t${this.now - member.startedAt}\n` : '')
    );
  }
}
