import { clock } from '@/lib/config/clock';
import { AddressMonitor } from '@/lib/services/core/probes/shared-address/address-monitor';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { SharedProbe } from '@/lib/services/core/probes/shared-address/shared-probe';
import { Random } from '../../../../../sim/random';
import { failureOf, replyOf } from './answers';
import { dialerOf } from './dialer';
import type { Word } from './recording';
import type { Member, World } from './world';

/** One address in front of all members of a simulated world, and the console's real probe of it. */

export const balancings = ['random', 'sticky'] as const;
export type Balancing = (typeof balancings)[number];
export const sharedName = 'zk:2181';

export class Balancer {
  private readonly random: Random;
  /** It takes the members whose process does not run out of its choice, as a readiness probe does. */
  private readonly checksHealth: boolean;
  /** It accepts a connection before it knows whether its member does. Otherwise it only rewrites packets. */
  private readonly isProxy: boolean;
  private stuckTo: Member | null = null;
  private readonly address = new AddressMonitor(true);
  private readonly shared = new SharedProbe(() => this.opensSession());
  /** Resolves with whether a new session was opened. */
  opensSession: () => Promise<boolean> = async () => this.world.actual().canCommit;
  /** Called for each word that a member receives. */
  onWord: (member: Member) => void = () => undefined;
  words = 0;

  constructor(
    private readonly world: World,
    readonly balancing: Balancing,
    seed: number,
  ) {
    this.random = new Random(seed);
    this.checksHealth = balancing === 'sticky' || this.random.chance(0.3);
    this.isProxy = this.random.chance(0.5);
  }

  /** Returns the member of the next connection. */
  route(): Member {
    const { members } = this.world;
    const running = members.filter(({ process }) => process === 'running');
    const choice = this.checksHealth && running.length > 0 ? running : members;
    if (this.balancing === 'random') return this.random.pick(choice);
    if (this.stuckTo === null || !choice.includes(this.stuckTo)) this.stuckTo = this.random.pick(choice);
    return this.stuckTo;
  }

  /** Returns the member on which a client gets its session in this second, if any. */
  connect(): Member | undefined {
    const member = this.route();
    return this.world.joined.has(member) && failureOf(member) === null ? member : undefined;
  }

  private open = () => {
    const member = this.route();
    const isUnlucky = this.random.chance(0.4);
    this.words += 1;
    if (failureOf(member) === null) this.onWord(member);
    const isClosed = this.isProxy && member.link === 'open' && member.process === 'stopped';
    return (word: string) =>
      isClosed ? ({ failure: 'closes' } as const) : replyOf(this.world, member, word as Word, isUnlucky);
  };

  async probe(at: number, holdsSession: boolean): Promise<ProbeReading> {
    const { address, shared } = this;
    const real = [clock.now, performance.now] as const;
    // A stall of the test's own process must not make a probe inconclusive, or cut it short.
    clock.now = () => at;
    performance.now = () => 0;
    try {
      const member = { host: 'zk', port: 2181 };
      const target = { member, adminServer: null, metricsProvider: null, holdsSession, address, shared };
      return await probeMember({ ...target, dialer: dialerOf(this.open) });
    } finally {
      [clock.now, performance.now] = real;
    }
  }
}
