import type { LeaderTerm } from '@/lib/api/overview';
import type { TermStore } from '../databases/terms';
import { type Contact, contactAfter, departureOf, noContact } from './departure';
import { type LeadershipState, noLeadership, observe } from './leadership';
import type { Reading } from './reading';
import { Trail } from './trail';
import { type TimeLag, ZxidClock } from './zxid-clock';

/** What one cluster's readings tell over time: its leaders, kept over restarts of the console, and who is behind. */

/** How often the sighting of a leader that goes on leading is written. */
const keepEveryMs = 30_000;

/** A leader that stopped leading. It is watched until it answers again, which shows why. */
interface Leaving {
  readonly leader: string;
  readonly led: Reading;
  /** Of the next term. */
  readonly from: number;
  readonly measured: number | null;
}

export class EnsembleHistory {
  private readonly clock = new ZxidClock();
  private readonly trails = new Map<string, Trail>();
  private state: LeadershipState;
  private keptAt = 0;
  private readonly contacts = new Map<string, Contact>();
  /** The last reading in which a member led. */
  private led: Reading | null = null;
  private leaving: Leaving | null = null;
  /** What each member counted of its times without a leader, when it was last read. */
  private readonly leaderless = new Map<string, { readonly count: number; readonly sumMs: number }>();

  constructor(
    private readonly cluster: string,
    private readonly store: TermStore,
  ) {
    const [last] = store.list(cluster, 1);
    this.state = last ?? noLeadership;
  }

  add(member: string, reading: Reading): void {
    this.trailOf(member).add(reading);
    if (reading.zxid !== null) this.clock.see(BigInt(reading.zxid), reading.at);
    const before = this.state;
    const { state, closed } = observe(before, member, reading, this.newlyLeaderless(member, reading));
    this.state = state;
    this.contacts.set(member, contactAfter(this.contactOf(member), reading));
    if (state.term !== before.term) this.noteLeader(before, reading);
    this.explain(member);
    if (closed !== null) this.store.put(this.cluster, { term: closed, seenAt: before.seenAt });
    const { term } = this.state;
    if (term === null || term === before.term) return;
    const changed =
      before.term === null ||
      (['leader', 'from', 'epoch', 'to', 'departure'] as const).some(
        (field) => term[field] !== before.term![field],
      );
    if (!changed && reading.at - this.keptAt < keepEveryMs) return;
    this.keptAt = reading.at;
    this.store.put(this.cluster, { term, seenAt: state.seenAt });
  }

  private contactOf(member: string): Contact {
    return this.contacts.get(member) ?? noContact;
  }

  /** Takes in that the newest term began or goes on. */
  private noteLeader({ term: last }: LeadershipState, reading: Reading): void {
    const { term } = this.state;
    if (term === null || term.to !== null) return;
    const isNext = last !== null && (last.leader !== term.leader || last.from !== term.from);
    // Without a time in between, terms were missed, or nobody looked.
    if (isNext && this.led !== null && term.withoutLeaderMs !== null) {
      const measured = term.withoutExact ? term.withoutLeaderMs : null;
      this.leaving = { leader: last.leader, led: this.led, from: term.from, measured };
    }
    this.led = reading;
  }

  private explain(member: string): void {
    const { term } = this.state;
    if (this.leaving === null || term === null) return;
    const { leader, from, led } = this.leaving;
    if (member !== leader && term.departure !== null) return;
    const contact = this.contactOf(leader);
    const departure = departureOf(contact, this.leaving);
    if (term.from !== from) this.leaving = null;
    else if (departure !== null) {
      this.state = { ...this.state, term: { ...term, departure } };
      if (contact.now === null && (contact.last?.at ?? 0) > led.at) this.leaving = null;
    }
  }

  /** The last minutes of a member. */
  trailOf(member: string): Trail {
    let trail = this.trails.get(member);
    if (trail === undefined) {
      trail = new Trail();
      this.trails.set(member, trail);
    }
    return trail;
  }

  /** The time without a leader that a member added since it was last read; null where it added none, or several. */
  private newlyLeaderless(
    member: string,
    { leaderlessCount, leaderlessSumMs, elections }: Reading,
  ): number | null {
    if (leaderlessCount === null || leaderlessSumMs === null) return null;
    const before = this.leaderless.get(member) ?? { count: 0, sumMs: 0 };
    this.leaderless.set(member, { count: leaderlessCount, sumMs: leaderlessSumMs });
    // The first time of a process that took part in one election only is the time its own start took.
    if (leaderlessCount === 1 && (elections ?? 0) < 2) return null;
    return leaderlessCount === before.count + 1 ? leaderlessSumMs - before.sumMs : null;
  }

  /** How long behind a reading was; null where it was not, or cannot be known. */
  lag({ zxid, at }: Pick<Reading, 'zxid' | 'at'>): TimeLag | null {
    return zxid === null ? null : this.clock.lag(BigInt(zxid), at);
  }

  /** Newest first. */
  terms(limit: number): LeaderTerm[] {
    return this.store.list(this.cluster, limit).map(({ term }) => term);
  }
}
