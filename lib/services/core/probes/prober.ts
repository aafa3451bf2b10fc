import 'server-only';
import type { ClusterEvent } from '@/lib/api/overview';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { noteMemberVersion } from '../clusters/member-versions';
import { clusterSession, type ClusterSession } from '../clusters/sessions';
import { withLateness } from '../meter/lateness';
import { asPurpose, meter } from '../meter/meter';
import { every, type Loop } from '../periodic/every';
import { consoleDatabase } from '../databases/database';
import { EventStore } from '../databases/events';
import { TermStore } from '../databases/terms';
import { EnsembleHistory } from './ensemble-history';
import { LastMinute } from './last-minute';
import { advance, firstRow, type MemberRow } from './member-row';
import { probeMember, type ProbeTarget } from './probe-member';
import type { Reading } from './reading';
import { readingListeners } from './reading-listeners';
import { adminTarget } from './admin-server';

/**
 * The readings of one cluster's members, shared by everything and everyone that looks: at most one probe a member at a
 * time, and none while the last is fresh. While someone looks at the overview members are read every few seconds; the
 * sampling of metrics reads them at its own, slower, pace all the time.
 */

export const probeEveryMs = 5_000;
/** How long after its last request a screen counts as looking. */
const lookingMs = 15_000;
/** What a first look waits for readings, when there is none yet. */
const firstLookMs = 2_500;
/** How soon after a change made through the console members are read again: at most one extra reading in this time. */
const soonMs = 1_000;
/** Members that answer within this time of each other are told of together. */
const tellMs = 100;
/** For how long a member that changed, or has no leader, is read every `soonMs`; after that at the regular pace. */
const unsettledMaxMs = 60_000;

export interface ProberOptions {
  readonly cluster: string;
  readonly members: readonly Member[];
  readonly probe: (member: Member) => Promise<Reading>;
  readonly onEvents: (events: readonly ClusterEvent[]) => void;
  /** Each reading, in the order they come in. */
  readonly onReading?: (member: string, reading: Reading) => void;
  /** Members were read: screens may show it. */
  readonly onRead?: (at: number) => void;
}

export class Prober {
  private readonly rows = new Map<string, MemberRow>();
  private readonly underWay = new Map<string, Promise<Reading>>();
  private readonly probes = new LastMinute();
  private lookedAt = 0;
  private loop: Loop | null = null;
  private early: NodeJS.Timeout | null = null;
  private telling: NodeJS.Timeout | null = null;
  private unsettledSince: number | null = null;
  private stopped = false;

  constructor(private readonly options: ProberOptions) {
    const now = clock.now();
    for (const member of options.members)
      this.rows.set(memberName(member), firstRow(memberName(member), now));
  }

  /** The members in configured order, each as last read. */
  list(): MemberRow[] {
    return [...this.rows.values()];
  }

  /** A screen looks: members are read regularly from now on, until none has looked for a while. */
  async look(): Promise<MemberRow[]> {
    this.lookedAt = clock.now();
    const unread = this.list().some((row) => row.reading === null);
    const round = this.loop === null ? this.refresh(probeEveryMs) : null;
    this.loop ??= every('probing', probeEveryMs, () => this.tick());
    if (unread) await Promise.race([round ?? this.refresh(probeEveryMs), delay(firstLookMs)]);
    return this.list();
  }

  private tick(): void {
    if (clock.now() - this.lookedAt <= lookingMs) return void this.refresh(probeEveryMs / 2);
    this.pause();
  }

  private pause(): void {
    this.loop?.stop();
    if (this.early !== null) clearTimeout(this.early);
    this.loop = this.early = null;
  }

  /** Something was changed: where a screen looks, members are read again before the next regular reading. */
  soon(): void {
    if (this.loop !== null) this.early ??= this.readEarly();
  }

  /** Something happened to members: they are read again soon, looked at or not, so that an election is timed well. */
  hurry(): void {
    if (!this.stopped) this.early ??= this.readEarly();
  }

  private readEarly(): NodeJS.Timeout {
    return setTimeout(() => {
      this.early = null;
      void this.refresh(soonMs / 2);
    }, soonMs).unref();
  }

  /** Takes in what no reading of a member shows. */
  note(event: ClusterEvent): void {
    if (!this.stopped) this.options.onEvents([event]);
  }

  /** Reads on quickly while something is going on, for a while at most. */
  private followUp(reading: Reading, happened: boolean): void {
    const looking = this.list().some((row) => row.reading?.role === 'looking');
    if (!happened && !looking) {
      this.unsettledSince = null;
      return;
    }
    this.unsettledSince ??= reading.at;
    if (reading.at - this.unsettledSince < unsettledMaxMs) this.hurry();
  }

  /** For the console's end: what a probe under way still finds is not told any more. */
  stop(): void {
    this.stopped = true;
    if (this.telling !== null) clearTimeout(this.telling);
    this.pause();
  }

  /** Readings of all members, none older than `ageMaxMs`. */
  async refresh(ageMaxMs: number): Promise<ReadonlyMap<string, Reading>> {
    const readings = await Promise.all(
      this.options.members.map(async (member) => {
        const name = memberName(member);
        const last = this.rows.get(name)?.reading ?? null;
        // One from the future is of before the clock was put back.
        const fresh = last !== null && Math.abs(clock.now() - last.at) < ageMaxMs;
        return [name, fresh ? last : await this.probe(name, member)] as const;
      }),
    );
    return new Map(readings);
  }

  private probe(name: string, member: Member): Promise<Reading> {
    let probe = this.underWay.get(name);
    if (probe === undefined) {
      this.probes.add(clock.now());
      probe = this.options.probe(member).then((reading) => this.keep(name, reading));
      this.underWay.set(name, probe);
      const forget = () => this.underWay.delete(name);
      probe.then(forget, forget);
    }
    return probe;
  }

  private keep(name: string, reading: Reading): Reading {
    const before = this.rows.get(name) ?? firstRow(name, reading.at);
    const { row, events } = advance(before, reading);
    this.rows.set(name, row);
    if (!this.stopped) {
      this.options.onReading?.(name, reading);
      if (events.length > 0) this.options.onEvents(events);
      this.followUp(reading, events.length > 0);
    }
    this.tell();
    return reading;
  }

  /** Screens hear of members read just now together, but not only after the one that hangs. */
  private tell(): void {
    if (this.stopped || this.telling !== null) return;
    this.telling = setTimeout(() => {
      this.telling = null;
      this.options.onRead?.(clock.now());
    }, tellMs).unref();
  }

  /** Probes started in the last minute. */
  probesPerMinute(): number {
    return this.probes.total(clock.now());
  }
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Words for the log; one line a transition. */
function logEvent(cluster: string, event: ClusterEvent): void {
  const { log } = consoleHost();
  const fields = { event: event.kind, cluster, member: event.member, from: event.from, to: event.to };
  if (event.kind === 'memberDown') log.warn(fields, 'a member is down');
  else log.info(fields, 'a member changed');
}

function makeProber(settings: ClusterSettings): Prober {
  const session = clusterSession(settings);
  const events = new EventStore(consoleDatabase());
  const record = (happened: readonly ClusterEvent[]) => {
    for (const event of happened) {
      events.add(settings.id, event);
      if (event.member !== null) logEvent(settings.id, event);
    }
  };
  const target = (member: Member): ProbeTarget => {
    const view = session.view();
    const standing = view.state === 'connected' || view.state === 'readOnly';
    const holdsSession = standing && view.member === memberName(member);
    const { metricsProvider } = settings;
    return { ...adminTarget(settings, member), metricsProvider, holdsSession };
  };
  const probe = async (member: Member) => {
    const startedAt = performance.now();
    const { answer, lateMs } = await withLateness(() =>
      asPurpose(settings.id, 'probe', () => probeMember(target(member))),
    );
    meter().probe(settings.id, memberName(member), (performance.now() - startedAt) / 1000);
    // In place: all readings have one layout.
    return Object.assign(answer, { lateMs });
  };
  const history = clusterHistory(settings);
  const prober = new Prober({
    cluster: settings.id,
    members: settings.members,
    probe,
    onEvents: record,
    onReading: (member, reading) => {
      noteMemberVersion(settings.id, member, reading.version);
      history.add(member, reading);
    },
    onRead: (at) => readingListeners(settings.id).forEach((listener) => listener(at)),
  });
  noteSession(session, prober);
  return prober;
}

/** Tells when the console loses its session, and when it has one again. */
function noteSession(session: ClusterSession, prober: Prober): void {
  let connected: boolean | null = null;
  session.onChange((view) => {
    const state = view.state === 'connected' || view.state === 'readOnly';
    const lost = connected === true && view.state === 'disconnected';
    const back = connected === false && state;
    const event = { at: clock.now(), member: null };
    if (lost) {
      prober.note({ ...event, kind: 'sessionLost', from: view.fault, to: null });
      // A session is often lost with the leader.
      prober.hurry();
    }
    if (back) prober.note({ ...event, kind: 'sessionBack', from: null, to: view.member });
    if (state) connected = true;
    else if (lost) connected = false;
  });
}

/** What a configured cluster's readings tell over time. */
export const clusterHistory = perCluster(
  'histories',
  ({ id }: ClusterSettings) => new EnsembleHistory(id, new TermStore(consoleDatabase())),
);

export const clusterProber = perCluster('probers', makeProber, (prober) => prober.stop());

/** Reads a cluster's members again soon, if any screen shows them. */
export function probeSoon(clusterId: string): void {
  clusterProber.made(clusterId)?.soon();
}
