import { criteriaIn } from '@/lib/api/health-criteria';
import type { Problem } from '@/lib/api/problems';
import { verdictOf } from '@/lib/api/verdict';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { withProgress } from '@/lib/services/core/probes/impact/progress';
import { ImpactRecord } from '@/lib/services/core/probes/impact/record';
import type { Measurement, ProbeResults } from '@/lib/services/core/latency/measurements';
import { servesInEnsemble } from '@/lib/services/core/probes/quorum/observations';
import { lacksFollowers } from '@/lib/services/core/probes/shared-address/shared-probe';
import { DataComparison } from '@/lib/services/ensemble/agreement/comparison';
import { compareMembers, pauseAfter, type RoundPorts } from '@/lib/services/ensemble/agreement/round';
import {
  advanceElections,
  noElections,
  withChanges,
} from '@/lib/services/ensemble/elections/election-record';
import { judgeCriteria } from '@/lib/services/health/diagnosis/criteria';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { replyOf } from '../answers';
import type { Balancer } from '../balancer';
import { Observer, timeOf } from '../observer';
import type { Member } from '../world';
import type { ServiceWorld } from './service-world';

/** Adds the latency probe, the comparison of data, and the records of impact and elections. Only their schedules are simplified. */

export interface Said {
  readonly tone: string;
  readonly calm: string | null;
  readonly text: string;
  readonly problems: readonly Problem[];
}

/** A client gives up on a member that has been silent for this long. */
const silentMs = 20_000;

export class ServiceObserver extends Observer {
  readonly record = new ImpactRecord((name) => (kind) => this.resultsOf(name)(kind));
  private readonly syncs = new Map<string, Measurement[]>();
  private readonly comparison = new DataComparison(this.watched.map(({ row }) => row.name));
  private readonly startedAt: number;
  private elections = noElections;
  private situation = '';
  private compareAt = 0;
  private undecided = 0;
  private facts!: Facts;
  private opening: {
    readonly member: Member | undefined;
    readonly at: number;
    readonly resolve: (isOpen: boolean) => void;
  }[] = [];

  constructor(
    private readonly service: ServiceWorld,
    private readonly hasProbe: boolean,
    balancer: Balancer | null = null,
    readsConfig = service.setup.product !== '3.4' && service.members.length > 1,
  ) {
    super(service, readsConfig, balancer);
    this.startedAt = timeOf(service);
    if (balancer === null) return;
    balancer.onWord = (member) => this.countPackets(member, 1);
    balancer.opensSession = () =>
      new Promise((resolve) => {
        const member = balancer.connect();
        if (member !== undefined && service.serverOf(member).hang !== 'pipeline') service.propose();
        this.opening.push({ member, at: service.now, resolve });
      });
  }

  private countPackets(member: Member, count: number): void {
    const { counters } = this.service.serverOf(member);
    counters.received += count;
    counters.sent += count;
  }

  /** The probe's session moves when it has lost its member, and new sessions open when their write has committed. */
  private followBalancer(balancer: Balancer): void {
    const { service } = this;
    const own = this.watched[0]!;
    const last = this.syncs.get(own.row.name)?.at(-1);
    const isSilent = last?.atLeast === true && last.ms >= silentMs;
    if (!service.joined.has(own.member) || own.member.link === 'reject' || isSilent) {
      own.member = balancer.connect() ?? own.member;
      if (last?.atLeast === true) this.syncs.get(own.row.name)!.pop();
    }
    this.opening = this.opening.filter(({ member, at, resolve }) => {
      const isOpen = member !== undefined && service.commits && !service.holdsSync(member);
      if (isOpen || (service.now - at) * 1_000 >= silentMs) resolve(isOpen);
      else return true;
      return false;
    });
  }

  /** The console looks at the leader's port when it loses its connection, so it sees even a brief restart. */
  override keepSession(): void {
    super.keepSession();
    const { service, elections, balancer } = this;
    if (balancer !== null) this.followBalancer(balancer);
    const leader = elections.leader === null ? undefined : this.memberOf(elections.leader);
    if (leader?.process === 'stopped' && leader.since === service.now)
      this.elections = withChanges(elections, [timeOf(service)]);
  }

  /** Call it every second. Sends a sync to each member whose last one has been answered, if it is due or the console looks closely. */
  timeSyncs(isDue: boolean): void {
    const { service, record } = this;
    const now = timeOf(service);
    for (const { member, row } of this.hasProbe ? this.watched : []) {
      const all = this.syncs.get(row.name) ?? [];
      this.syncs.set(row.name, all);
      const waiting = all.at(-1)?.atLeast === true ? all.pop() : undefined;
      if (
        !service.joined.has(member) ||
        member.link === 'reject' ||
        (waiting === undefined && !isDue && !record.isSuspicious(now))
      )
        continue;
      const isLost = member.link !== 'open' || member.process === 'hostOff';
      const from = waiting?.from ?? now;
      const atLeast = isLost || service.holdsSync(member);
      if (atLeast && !isLost && waiting === undefined) service.serverOf(member).waiting += 1;
      if (isDue || atLeast || now > from) all.push({ sample: from, from, to: now, ms: now - from, atLeast });
    }
    record.addProbes();
  }

  private resultsOf(name: string): ProbeResults {
    const all = this.syncs.get(name) ?? [];
    return (kind) => (kind === 'sync' ? all.filter(({ atLeast, ms }) => !atLeast || ms > 0) : []);
  }

  private memberOf(name: string): Member {
    return this.watched.find(({ row }) => row.name === name)!.member;
  }

  get readsOnlyLeader(): boolean {
    return this.watched.every(
      ({ row: { reading } }) => reading?.role === 'leader' && reading.shared?.isSpread !== true,
    );
  }

  get needsCloserLook(): boolean {
    const { record, hasProbe } = this;
    const elects = this.watched.some(
      ({ row: { reading } }) => reading !== null && (reading.role === 'looking' || lacksFollowers(reading)),
    );
    // Without a session of the probe, the console looks closely with four-letter words.
    const isProbing = hasProbe && this.hasSession;
    return (
      elects || record.needsReadings(hasProbe) || (!isProbing && record.isSuspicious(timeOf(this.service)))
    );
  }

  private readonly ports: RoundPorts = {
    state: async (name) => {
      const reply = replyOf(this.service, this.memberOf(name), 'srvr', false);
      const { zxid, nodeCount } = parseSrvr('text' in reply ? reply.text : '');
      return zxid === null ? null : { zxid, znodes: nodeCount };
    },
    monitor: async () => null,
    digests: async () => null,
    transact: async () => this.service.propose(),
  };

  private async follow(): Promise<void> {
    const { comparison } = this;
    const now = timeOf(this.service);
    const rows = this.watched.map(({ row }) => row);
    for (const { name, reading } of rows) this.record.addReading(name, reading!);
    // Members count the two words of a probe as packets.
    for (const { member } of this.balancer === null ? this.watched : [])
      if (member.link === 'open') this.countPackets(member, 2);
    this.elections = advanceElections(this.elections, { now, rows, configVersion: null, isWatching: true });
    const comparable = rows.filter(
      ({ reading, sharedAt }) => sharedAt === null && reading?.zxid && servesInEnsemble(reading),
    );
    const serving = new Map(comparable.map(({ name, reading }) => [name, reading!]));
    for (const { name } of rows) if (!serving.has(name)) comparison.forgetEqual(name);
    comparison.addProbes(serving, rows.length, now);
    const situation = [...serving.keys()].join();
    const isDue = situation !== this.situation || (this.undecided === 0 && comparison.isSuspicious);
    if (!isDue && now < this.compareAt) return;
    this.situation = situation;
    await compareMembers(comparison, serving, this.ports, now);
    this.undecided =
      comparison.isSuspicious || comparison.view().result === 'pending' ? this.undecided + 1 : 0;
    this.compareAt = now + pauseAfter(comparison, this.undecided);
  }

  protected override complete(facts: Facts): Facts {
    const { record } = this;
    const availability = withProgress(facts.availability, record);
    record.conclude(facts.now, availability, 30_000, this.hasSession);
    return (this.facts = {
      ...facts,
      availability,
      impact: record,
      agreement: this.comparison.view(),
      elections: this.elections.recent,
      ownSessions: { main: { state: 'connected', since: this.startedAt }, probes: [] },
    });
  }

  /** Probes the members, and returns what the Overview then says. */
  async look(): Promise<Said> {
    await this.probe(
      () => true,
      () => false,
    );
    await this.follow();
    const statements = this.statements(false);
    const criteria = judgeCriteria(this.facts, statements.problems);
    const problems = statements.problems.filter(({ tone }) => tone !== 'note');
    const notes = statements.problems.filter(({ tone }) => tone === 'note');
    const { title, tone, line } = verdictOf({ ...statements, problems, notes, criteria });
    const open = criteriaIn('unchecked', criteria).map((one) => criteria[one].because);
    const text = [title, ...problems.map(({ kind }) => kind), ...open].join();
    return { tone, calm: line.calm ?? null, problems, text };
  }
}
