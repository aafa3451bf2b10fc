import type { LeaderTerm } from '@/lib/api/overview';
import { isInFuture } from '@/lib/base/clock-history';
import type { TermStore } from '@/lib/services/core/databases/terms';
import { DataLossMonitor } from './data-loss';
import { type Contact, contactAfter, departureOf, noContact } from './departure';
import { type LeadershipState, noLeadership, observe } from './leadership';
import { isShared, type ProbeReading } from '../readings/reading';
import { Trail } from '../readings/trail';
import { type TimeLag, ZxidClock } from '../readings/zxid-clock';

/** Derives a cluster's leader terms, which are stored across restarts, and each member's lag from its readings. */

/** How often an unchanged leader's last-seen time is stored. All clusters do it at the same time. */
const storeEveryMs = 30_000;

/** A former leader. It is tracked until it answers again, which shows why it stopped leading. */
interface FormerLeader {
  readonly leader: string;
  readonly led: ProbeReading;
  /** The start of the next term. */
  readonly from: number;
  readonly measured: number | null;
}

/** Removes the fields that are meaningless if it is unknown which member answered. */
const anonymous = (reading: ProbeReading): ProbeReading => ({
  ...reading,
  role: 'unknown',
  zxid: null,
  leaderlessCount: null,
});

export class EnsembleHistory {
  readonly data = new DataLossMonitor();
  private clock = new ZxidClock();
  private readonly trails = new Map<string, Trail>();
  private state: LeadershipState;
  private storedPeriod = 0;
  private readonly contacts = new Map<string, Contact>();
  /** The last reading of a leader. */
  private led: ProbeReading | null = null;
  private former: FormerLeader | null = null;
  /** Each member's leaderless-time counters at its last reading. */
  private readonly leaderless = new Map<string, { readonly count: number; readonly sumMs: number }>();

  constructor(
    private readonly cluster: string,
    private readonly store: TermStore,
    /** Returns the latest plausible time. Stored terms that began later come from a clock that was ahead, and are ignored. */
    private readonly until: () => number = () => Number.MAX_SAFE_INTEGER,
  ) {
    const [last] = store.list(cluster, 1, until());
    this.state = last ?? noLeadership;
  }

  add(member: string, read: ProbeReading): void {
    // The clock was set back.
    if (isInFuture(this.trailOf(member).list().at(-1)?.at ?? 0, read.at)) {
      this.contacts.delete(member);
      this.clock = new ZxidClock();
    }
    this.trailOf(member).add(read);
    const reading = isShared(read) ? anonymous(read) : read;
    const { loss } = this.data;
    this.data.add(member, reading);
    const before = this.state;
    const { state, closed } = observe(before, member, reading, this.newlyLeaderless(member, reading));
    this.state = state;
    // After a data loss, forget the old zxids, or every member would seem to lag behind the lost writes.
    const isEpochBack = (state.term?.epoch ?? Infinity) < (before.term?.epoch ?? 0);
    if (isEpochBack || this.data.loss !== loss) this.clock = new ZxidClock();
    if (reading.zxid !== null) this.clock.observe(BigInt(reading.zxid), reading.at);
    this.contacts.set(member, contactAfter(this.contactOf(member), reading));
    if (state.term !== before.term) this.noteLeader(before, reading);
    this.addDeparture(member);
    if (closed !== null) this.store.put(this.cluster, { term: closed, seenAt: before.seenAt });
    const { term } = this.state;
    if (term === null || term === before.term) return;
    const changed =
      before.term === null ||
      (['leader', 'from', 'epoch', 'to', 'departure'] as const).some(
        (field) => term[field] !== before.term![field],
      );
    const period = Math.floor(reading.at / storeEveryMs);
    if (changed) this.store.put(this.cluster, { term, seenAt: state.seenAt });
    else if (period !== this.storedPeriod) this.store.noteSeen(this.cluster, { term, seenAt: state.seenAt });
    this.storedPeriod = period;
  }

  private contactOf(member: string): Contact {
    return this.contacts.get(member) ?? noContact;
  }

  /** Records that the newest term has begun or continues. */
  private noteLeader({ term: last }: LeadershipState, reading: ProbeReading): void {
    const { term } = this.state;
    if (term === null || term.to !== null) return;
    const isNext = last !== null && (last.leader !== term.leader || last.from !== term.from);
    // The gap is unknown if terms were missed or the console was not probing.
    if (isNext && this.led !== null && term.withoutLeaderMs !== null) {
      const measured = term.withoutExact ? term.withoutLeaderMs : null;
      this.former = { leader: last.leader, led: this.led, from: term.from, measured };
    }
    this.led = reading;
  }

  private addDeparture(member: string): void {
    const { term } = this.state;
    if (this.former === null || term === null) return;
    const { leader, from, led } = this.former;
    if (member !== leader && term.departure !== null) return;
    const contact = this.contactOf(leader);
    const departure = departureOf(contact, this.former);
    if (term.from !== from) this.former = null;
    else if (departure !== null) {
      this.state = { ...this.state, term: { ...term, departure } };
      if (contact.now === null && (contact.last?.at ?? 0) > led.at) this.former = null;
    }
  }

  trailOf(member: string): Trail {
    return this.trails.getOrInsertComputed(member, () => new Trail());
  }

  /** Returns the length of the member's one new leaderless period, or null if there were none or several. */
  private newlyLeaderless(
    member: string,
    { leaderlessCount, leaderlessSumMs, elections }: ProbeReading,
  ): number | null {
    if (leaderlessCount === null || leaderlessSumMs === null) return null;
    const before = this.leaderless.get(member) ?? { count: 0, sumMs: 0 };
    this.leaderless.set(member, { count: leaderlessCount, sumMs: leaderlessSumMs });
    // If the process has seen only one election, its first leaderless period is just its startup time.
    if (leaderlessCount === 1 && (elections ?? 0) < 2) return null;
    return leaderlessCount === before.count + 1 ? leaderlessSumMs - before.sumMs : null;
  }

  /** Returns how far a reading lagged in time, or null if it did not lag or that is unknown. */
  lag(reading: Pick<ProbeReading, 'zxid' | 'at' | 'sharedAt'>): TimeLag | null {
    const { zxid, at } = reading;
    return zxid === null || isShared(reading) ? null : this.clock.lag(BigInt(zxid), at);
  }

  /** Newest first. */
  terms(limit: number): LeaderTerm[] {
    return this.store.list(this.cluster, limit, this.until()).map(({ term }) => term);
  }
}
