import 'server-only';
import type { ClusterEvent } from '@/lib/api/overview';
import { memberName, type Member } from '@/lib/base/connection-string';
import { memberUrlOf } from '@/lib/config/member-url';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { futureFrom } from '@/lib/config/retention-clock';
import { loadMonitorOf } from '../clusters/load-monitor';
import { noteMemberVersion } from '../clusters/member-versions';
import { ownTraffic } from '../clusters/own-traffic';
import { clusterSession, type ClusterSession } from '../clusters/sessions';
import { impactRecordOf } from './impact/stored-record';
import { changeListeners } from './changed';
import { memberProbes } from '../latency/own-probes';
import { isLargeFleet } from '../meter/large-fleet';
import { Stopwatch } from '../meter/lateness';
import { asPurpose, meter } from '../meter/meter';
import { noteExhaustion } from '../meter/overload';
import { every, type Loop } from '../periodic/every';
import { metricsDatabase } from '../databases/database';
import { EventStore } from '../databases/events';
import { TermStore } from '../databases/terms';
import { AddressMonitor } from './shared-address/address-monitor';
import { EnsembleHistory } from './leaders/ensemble-history';
import { settleInheritedOutages } from './leaders/inherited-outages';
import { LastMinute } from './caches/last-minute';
import { listMonitor } from './membership/list-monitor';
import { advanceMemberRow, firstRow, type MemberRow } from './readings/member-row';
import { latestMonitors, type Monitor } from './sources/monitors';
import { OwnShare } from './readings/own-share';
import { probeMember, type ProbeTarget } from './sources/probe-member';
import { reportedConfigs } from './membership/read-config';
import { isShared, type ProbeReading } from './readings/reading';
import { readingListeners } from './reading-listeners';
import { lacksFollowers, SharedProbe } from './shared-address/shared-probe';
import { SharedElections } from './shared-address/shared-elections';
import { adminTarget } from './sources/admin-server';

/**
 * Probes one cluster's members and shares the readings with all consumers. At most one probe per member runs at a time,
 * and none while the last reading is fresh. Members are probed every few seconds while the overview is open; the
 * metrics sampler probes them continuously at a lower rate.
 */

export const probeEveryMs = 5_000;
/** Added to successive intervals. At a fixed rate, probes could meet a recurring pause always at the same point. */
const unevenMs = [0, 600, -300, -300];
/** How long a page counts as open after its last request. */
const viewedForMs = 15_000;
/** How long the first request waits for readings. */
const firstWaitMs = 2_500;
/** The delay of the extra probe after a change through the console. At most one runs in this time. */
const soonMs = 1_000;
/** Readings that arrive within this time cause a single notification. */
const notifyDelayMs = 100;
/** How long members are probed every `soonMs` after one has changed or lost its leader. */
const unsettledMaxMs = 60_000;

export interface ProberOptions {
  readonly cluster: string;
  readonly members: readonly Member[];
  readonly probe: (member: Member) => Promise<ProbeReading>;
  readonly onEvents: (events: readonly ClusterEvent[]) => void;
  /** Called for each reading, in order of arrival. */
  readonly onReading?: (member: string, reading: ProbeReading) => void;
  /** Called after new readings, so that pages can refresh. */
  readonly onRead?: (at: number) => void;
}

export class Prober {
  private readonly rows = new Map<string, MemberRow>();
  private readonly elections = new SharedElections();
  private readonly pending = new Map<string, Promise<ProbeReading>>();
  private readonly probes = new LastMinute();
  private viewedAt = 0;
  private ticks = 0;
  private loop: Loop | null = null;
  private earlyTimer: NodeJS.Timeout | null = null;
  private notifyTimer: NodeJS.Timeout | null = null;
  private unsettledSince: number | null = null;
  private stopped = false;

  constructor(private readonly options: ProberOptions) {
    const now = clock.now();
    for (const member of options.members)
      this.rows.set(memberName(member), firstRow(memberName(member), now));
  }

  /** Returns each member's latest row, in configured order. */
  list(): MemberRow[] {
    return [...this.rows.values()];
  }

  /** Whether a member that answered last time is being probed, so that its row is about to change. */
  get awaitsReading(): boolean {
    return this.pending.keys().some((name) => this.rows.get(name)?.reading?.up === true);
  }

  /** Returns the rows for a page, and keeps probing regularly until no page has called this for a while. */
  async listForViewer(): Promise<MemberRow[]> {
    this.viewedAt = clock.now();
    const unread = this.list().some((row) => row.reading === null);
    const round = this.loop === null ? this.refresh(probeEveryMs) : null;
    this.loop ??= every(
      'probing',
      () => probeEveryMs + unevenMs[this.ticks++ % unevenMs.length]!,
      () => this.tick(),
    );
    if (unread) await waitAtMost(firstWaitMs, round ?? this.refresh(probeEveryMs));
    return this.list();
  }

  private tick(): void {
    if (Math.abs(clock.now() - this.viewedAt) <= viewedForMs) return void this.refresh(probeEveryMs / 2);
    this.pause();
  }

  private pause(): void {
    this.loop?.stop();
    if (this.earlyTimer !== null) clearTimeout(this.earlyTimer);
    this.loop = this.earlyTimer = null;
  }

  /** Schedules an early probe after a change. */
  probeIfViewed(): void {
    if (this.loop !== null) this.earlyTimer ??= this.scheduleEarly();
  }

  /** Schedules an early probe even if no page is open, so that an election is timed accurately. */
  probeEarly(): void {
    if (!this.stopped) this.earlyTimer ??= this.scheduleEarly();
  }

  private scheduleEarly(): NodeJS.Timeout {
    return setTimeout(() => {
      this.earlyTimer = null;
      void this.refresh(soonMs / 2);
    }, soonMs).unref();
  }

  /** Records an event that does not come from a probe. */
  note(event: ClusterEvent): void {
    if (!this.stopped) this.options.onEvents([event]);
  }

  /** Keeps probing quickly, for a limited time, while the ensemble is unsettled. */
  private followUp(reading: ProbeReading, happened: boolean): void {
    const isUnsettled = this.list().some(
      (row) => row.reading !== null && (row.reading.role === 'looking' || lacksFollowers(row.reading)),
    );
    if (!happened && !isUnsettled) {
      this.unsettledSince = null;
      return;
    }
    this.unsettledSince ??= reading.at;
    if (Math.abs(reading.at - this.unsettledSince) < unsettledMaxMs) this.probeEarly();
  }

  /** Stops probing. The results of pending probes are no longer reported. */
  stop(): void {
    this.stopped = true;
    if (this.notifyTimer !== null) clearTimeout(this.notifyTimer);
    this.pause();
  }

  /** Like `refresh`, but only for the members that answered last time, so that it does not wait for a known failure. */
  refreshAnswering(
    ageMaxMs: number,
    members = this.options.members,
  ): Promise<ReadonlyMap<string, ProbeReading>> {
    const answers = (member: Member) => this.rows.get(memberName(member))?.reading?.up === true;
    return this.refresh(ageMaxMs, members.filter(answers));
  }

  /** Returns a reading of each member that is no older than `ageMaxMs`. */
  async refresh(
    ageMaxMs: number,
    members = this.options.members,
  ): Promise<ReadonlyMap<string, ProbeReading>> {
    const readings = await Promise.all(
      members.map(async (member) => {
        const name = memberName(member);
        const last = this.rows.get(name)?.reading ?? null;
        // A reading from the future means that the clock was set back.
        const fresh = last !== null && Math.abs(clock.now() - last.at) < ageMaxMs;
        return [name, fresh ? last : await this.probe(name, member)] as const;
      }),
    );
    return new Map(readings);
  }

  private probe(name: string, member: Member): Promise<ProbeReading> {
    let probe = this.pending.get(name);
    if (probe === undefined) {
      this.probes.add(clock.now());
      probe = this.options.probe(member).then((reading) => this.record(name, reading));
      this.pending.set(name, probe);
      const forget = () => this.pending.delete(name);
      probe.then(forget, forget);
    }
    return probe;
  }

  private record(name: string, reading: ProbeReading): ProbeReading {
    if (reading.inconclusive !== undefined) return reading;
    const before = this.rows.get(name) ?? firstRow(name, reading.at);
    const { row, events } = advanceMemberRow(before, reading);
    this.rows.set(name, row);
    events.push(...this.elections.add(reading));
    if (!this.stopped) {
      this.options.onReading?.(name, reading);
      if (events.length > 0) this.options.onEvents(events);
      this.followUp(reading, events.length > 0);
    }
    this.scheduleNotification();
    return reading;
  }

  /** Batches notifications without waiting for a member that hangs. */
  private scheduleNotification(): void {
    if (this.stopped || this.notifyTimer !== null) return;
    this.notifyTimer = setTimeout(() => {
      this.notifyTimer = null;
      this.options.onRead?.(clock.now());
    }, notifyDelayMs).unref();
  }

  probesPerMinute(): number {
    return this.probes.total(clock.now());
  }
}

function logEvent(cluster: string, event: ClusterEvent): void {
  const { log } = consoleHost();
  const fields = { event: event.kind, cluster, member: event.member, from: event.from, to: event.to };
  if (event.kind === 'memberDown') log.warn(fields, 'a member is down');
  else log.info(fields, 'a member changed');
}

/** Returns what a probe of this member needs to leave out the console's share. */
function ownShareOf(settings: ClusterSettings, member: string): NonNullable<ProbeTarget['own']> {
  const share = new OwnShare();
  const probes = memberProbes(settings);
  return {
    traffic: ownTraffic(settings).get(member)!,
    correct: (reading, counted) =>
      share.without(reading, counted, {
        slowSyncs: probes.get(member)!.slowSyncs,
        lapsedSessions: probes.values().reduce((sum, { lapsed }) => sum + lapsed, 0),
      }),
  };
}

function makeProber(settings: ClusterSettings): Prober {
  const session = clusterSession(settings);
  const events = new EventStore(metricsDatabase());
  const record = (happened: readonly ClusterEvent[]) => {
    for (const event of happened) {
      events.add(settings.id, event);
      if (event.member !== null) logEvent(settings.id, event);
    }
  };
  // If this cluster has been removed, the events stored under its id may belong to the cluster that replaced it.
  const settleOutage = hasEnded(settings)
    ? null
    : settleInheritedOutages(events, settings.id, settings.members.map(memberName));
  const monitors = latestMonitors(settings);
  const history = ensembleHistoryOf(settings);
  const impact = impactRecordOf(settings);
  const shares = new Map(
    settings.members.map((member) => [member, ownShareOf(settings, memberName(member))]),
  );
  // A list of several addresses rarely has a load balancer, so a large fleet checks for one only after an odd reading.
  const checksFirst = settings.members.length === 1 || !isLargeFleet();
  const addresses = new Map(settings.members.map((member) => [member, new AddressMonitor(checksFirst)]));
  const sharedProbes = new Map(
    settings.members.map((one) => [one, new SharedProbe(() => session.causeTransactions())]),
  );
  const target = (member: Member): ProbeTarget => {
    const view = session.view();
    const isConnected = view.state === 'connected' || view.state === 'readOnly';
    const holdsSession = isConnected && view.member === memberName(member);
    const metricsProvider = memberUrlOf(settings.metricsProvider, settings.members, member);
    const onMonitor = (monitor: Monitor) => void monitors.set(memberName(member), monitor);
    const last = history.trailOf(memberName(member)).list().at(-1);
    const lastMs = last?.fault === null ? last.probeMs : undefined;
    // V8 would create new object shapes for each probe if fields were added after the spread.
    return {
      metricsProvider,
      holdsSession,
      onMonitor,
      lastMs,
      own: shares.get(member)!,
      address: addresses.get(member)!,
      shared: sharedProbes.get(member)!,
      ...adminTarget(settings, member),
    };
  };
  const probe = async (member: Member): Promise<ProbeReading> => {
    const startedAt = performance.now();
    const stopwatch = new Stopwatch();
    let reading: ProbeReading;
    try {
      reading = await asPurpose(settings.id, 'probe', () => probeMember(target(member)));
    } finally {
      stopwatch.stop();
    }
    if (reading.inconclusive === 'exhausted') noteExhaustion();
    meter().probe(settings.id, memberName(member), (performance.now() - startedAt) / 1000);
    await listMonitor(settings).follow(member, reading, prober.list());
    const scannedBytes = loadMonitorOf.made(settings.id)?.bytesFrom(memberName(member)) ?? 0;
    const ownWatches = session.view().member === memberName(member) ? session.cost().watches : 0;
    // Assign in place, so that all readings keep the same V8 object shape.
    return Object.assign(reading, { lateMs: stopwatch.lateMs, scannedBytes, ownWatches });
  };
  const prober: Prober = new Prober({
    cluster: settings.id,
    members: settings.members,
    probe,
    onEvents: record,
    onReading: (member, reading) => {
      settleOutage?.(member, reading);
      noteMemberVersion(settings.id, member, reading.version);
      history.add(member, reading);
      impact.addReading(member, reading);
      if (!isShared(reading)) return;
      monitors.delete(member);
      reportedConfigs(settings).delete(member);
    },
    onRead: (at) => readingListeners(settings.id).notify(at),
  });
  changeListeners(settings).subscribe(() => prober.probeIfViewed());
  noteSession(session, prober, () => {
    const row = hasEnded(settings) ? undefined : events.openOutages(settings.id).get(null);
    if (row !== undefined) events.markEndUnknown(row);
  });
  return prober;
}

/** `onGivenUp` is called when a lost session is closed, so that nothing observes the end of that outage. */
function noteSession(session: ClusterSession, prober: Prober, onGivenUp: () => void): void {
  let connected: boolean | null = null;
  session.onChange((view) => {
    const state = view.state === 'connected' || view.state === 'readOnly';
    const lost = connected === true && view.state === 'disconnected';
    const regained = connected === false && state;
    const event = { at: clock.now(), member: null };
    if (lost) {
      prober.note({ ...event, kind: 'sessionLost', from: view.fault, to: null });
      // A session is often lost with the leader.
      prober.probeEarly();
    }
    if (regained) prober.note({ ...event, kind: 'sessionBack', from: null, to: view.member });
    if (connected === false && view.state === 'idle') onGivenUp();
    if (state) connected = true;
    else if (lost) connected = false;
  });
}

export const ensembleHistoryOf = perCluster(
  'histories',
  ({ id }: ClusterSettings) => new EnsembleHistory(id, new TermStore(metricsDatabase()), futureFrom),
);

export const clusterProber = perCluster('probers', makeProber, (prober) => prober.stop());
