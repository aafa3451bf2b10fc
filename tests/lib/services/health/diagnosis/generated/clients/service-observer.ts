import type { Criteria } from '@/lib/api/health-criteria';
import type { Problem } from '@/lib/api/problems';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { withProgress } from '@/lib/services/core/probes/harm/progress';
import { HarmRecord } from '@/lib/services/core/probes/harm/record';
import type { Measurement, ProbeResults } from '@/lib/services/core/latency/measurements';
import { servesInEnsemble } from '@/lib/services/core/probes/observations';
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
import { nameOf, Observer, timeOf } from '../observer';
import type { Member } from '../world';
import type { ServiceWorld } from './service-world';

/** Adds the latency probe, the comparison of data, and the records of harm and elections. Only their schedules are simplified. */

export class ServiceObserver extends Observer {
  readonly record = new HarmRecord((name) => (kind) => this.resultsOf(name)(kind));
  private readonly syncs = new Map<Member, Measurement[]>();
  private readonly comparison = new DataComparison(this.watched.map(({ row }) => row.name));
  private readonly startedAt: number;
  private elections = noElections;
  private situation = '';
  private compareAt = 0;
  private undecided = 0;
  private facts!: Facts;

  constructor(
    private readonly service: ServiceWorld,
    private readonly hasProbe: boolean,
  ) {
    super(service, service.setup.product !== '3.4' && service.members.length > 1);
    this.startedAt = timeOf(service);
  }

  /** The console looks at the leader's port when it loses its connection, so it sees even a brief restart. */
  override keepSession(): void {
    super.keepSession();
    const { service, elections } = this;
    const leader = elections.leader === null ? undefined : this.memberOf(elections.leader);
    if (leader?.process === 'stopped' && leader.since === service.now)
      this.elections = withChanges(elections, [timeOf(service)]);
  }

  /** Call it every second. Sends a sync to each member whose last one has been answered, if it is due or the console looks closely. */
  timeSyncs(isDue: boolean): void {
    const { service, record } = this;
    const now = timeOf(service);
    for (const { member } of this.hasProbe ? this.watched : []) {
      const all = this.syncs.get(member) ?? [];
      this.syncs.set(member, all);
      const waiting = all.at(-1)?.atLeast === true ? all.pop() : undefined;
      if (
        !service.joined.has(member) ||
        member.link === 'reject' ||
        (waiting === undefined && !isDue && !record.isSuspicious(now))
      )
        continue;
      const isLost = member.link !== 'open' || member.process === 'hostOff';
      const [from, atLeast] = [waiting?.from ?? now, isLost || service.holdsSync(member)];
      if (atLeast && !isLost && waiting === undefined) service.serverOf(member).waiting += 1;
      if (isDue || atLeast || now > from) all.push({ sample: from, from, to: now, ms: now - from, atLeast });
    }
    record.addProbes();
  }

  private resultsOf(name: string): ProbeResults {
    const all = this.syncs.get(this.memberOf(name)) ?? [];
    return (kind) => (kind === 'sync' ? all.filter(({ atLeast, ms }) => !atLeast || ms > 0) : []);
  }

  private memberOf(name: string): Member {
    return this.service.members.find((one) => nameOf(one) === name)!;
  }

  get needsCloserLook(): boolean {
    const { record, hasProbe } = this;
    const elects = this.watched.some(({ row }) => row.reading?.role === 'looking');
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

  /** Call it after each round of probes. */
  async follow(): Promise<void> {
    const { comparison } = this;
    const now = timeOf(this.service);
    const rows = this.watched.map(({ row }) => row);
    for (const { name, reading } of rows) this.record.addReading(name, reading!);
    // Members count the two words of a probe as packets.
    for (const { member } of this.watched.filter((one) => one.member.link === 'open')) {
      const { counters } = this.service.serverOf(member);
      counters.received += 2;
      counters.sent += 2;
    }
    this.elections = advanceElections(this.elections, { now, rows, configVersion: null, isWatching: true });
    const comparable = rows.filter(({ reading }) => reading?.zxid && servesInEnsemble(reading));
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
      harm: { episodes: record.episodes, observed: record.observed },
      agreement: this.comparison.view(),
      elections: this.elections.recent,
      ownSessions: { main: { state: 'connected', since: this.startedAt }, probes: [] },
    });
  }

  /** `problems` are those of the last statements. */
  criteria(problems: readonly Problem[]): Criteria {
    return judgeCriteria(this.facts, problems);
  }
}
