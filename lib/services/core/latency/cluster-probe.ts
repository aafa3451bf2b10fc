import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Span } from '@/lib/api/availability';
import type { MemberRole } from '@/lib/api/overview';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { onClusterChange } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { clusterSession } from '../clusters/sessions';
import { isLargeFleet } from '../meter/large-fleet';
import { meter } from '../meter/meter';
import type { ProbeKind } from './measurements';
import { type MemberProbe, overdueMs } from './member-probe';
import { memberProbes } from './own-probes';
import type { ProbeConnection } from './probe-connection';
import { ProbeSession } from './probe-session';

/** Runs the latency probe on a cluster's members, once per sample. */

/** A member whose role is unknown refuses the four-letter words, and may still serve clients. */
const probedRoles: ReadonlySet<MemberRole> = new Set([
  'leader',
  'follower',
  'observer',
  'standalone',
  'unknown',
]);
/** A member that needs longer for one step no longer holds up the others. */
const stepWaitMs = 1_000;
const syncGapMs = 300;
/** The syncs that are sent between two samples are spread over this part of the interval. */
const between = { from: 0.3, length: 0.5 };
/** The console's own delay is subtracted from a request's time, so wait a little longer before reporting it as overdue. */
const overdueSlackMs = 100;

/** A member's session, and the cluster whose credentials it has. */
interface Holding {
  readonly owner: ClusterProbe;
  readonly session: ProbeSession;
  /** Which cluster last timed each kind of request, and for which sample. */
  readonly turns: Partial<Record<ProbeKind, { readonly by: ClusterProbe; readonly at: number }>>;
  isOpening: boolean;
}

const holdings = singleton('probeHoldings', () => new WeakMap<MemberProbe, Holding>());

/** A member's state, as the four-letter words of this sample report it. */
interface MemberState {
  readonly up: boolean;
  readonly role: MemberRole;
  readonly wordMs: number | null;
  readonly zxid: string | null;
  readonly readCount: number | null;
}

interface Target {
  readonly probe: MemberProbe;
  readonly holding: Holding;
  readonly timesRead: boolean;
  connection: ProbeConnection | null;
}

export interface Turn {
  /** The scheduled time of the sample, and the interval of samples. */
  readonly at: number;
  readonly everyMs: number;
  /** Called when a request has had no reply for a second. */
  readonly onOverdue?: () => void;
  /** Called when a session loses its connection, and when it then finds its member's port closed. */
  readonly onLost?: (member: Member, what: 'connection' | 'port') => void;
}

class ClusterProbe {
  private isEnded = false;
  private zxids = '';
  private sampleAt = 0;
  /** The period in which the probe first opened its sessions, from one interval before. See `precedesSetUp`. */
  private setUp: Span | null = null;
  private sampling: Promise<void> = Promise.resolve();
  private extraRound: Promise<void> | null = null;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Resolves when the results are in, or after a bounded wait. Slow requests go on, and count for the next sample. */
  async run(readings: ReadonlyMap<string, MemberState>, turn: Turn): Promise<void> {
    if (this.isEnded || probeModeOf(this.cluster) === 'off') return;
    const targets = this.cluster.members.flatMap((member) => this.targetOf(member, readings, turn) ?? []);
    // Sessions on members that are not probed now may have lost their connection. A serving member can close them.
    const idle =
      targets.length === 0 ? [] : this.own().filter((one) => targets.every(({ holding }) => holding !== one));
    for (const { session } of idle) void session.rescue();
    const zxids = [...readings.values()].map(({ zxid }) => zxid).join();
    const isSpread = probeModeOf(this.cluster) === 'reads' && !isLargeFleet();
    const traffic = !isSpread ? 'unknown' : zxids === this.zxids ? 'reads' : 'writes';
    // If this sample comes early, the sync that was scheduled after the previous one may not have been sent yet.
    const isEarly = turn.at - this.sampleAt < turn.everyMs;
    this.zxids = zxids;
    this.sampleAt = turn.at;
    const timed = this.timeAll(targets, turn, traffic, isEarly);
    this.sampling = waitAtMost(Math.min(turn.everyMs / 2, 5 * stepWaitMs), timed);
    await this.sampling;
  }

  /**
   * Whether a reading at this time may be from before the probe had opened its first sessions. Members count each new
   * session as a write, so a mean write latency that starts at this reading would measure the console itself.
   */
  precedesSetUp(at: number): boolean {
    return this.setUp !== null && at >= this.setUp.from && at < this.setUp.to;
  }

  /**
   * Times one more request of each kind on the open sessions, for a new cluster's early samples. It never overlaps with
   * a regular sample, because their requests would delay each other on the members.
   */
  async runExtra(): Promise<void> {
    await this.sampling;
    if (this.isEnded || probeModeOf(this.cluster) === 'off') return;
    await (this.extraRound = this.timeExtras().finally(() => (this.extraRound = null)));
  }

  private async timeExtras(): Promise<void> {
    const time = async (kind: ProbeKind, probe: MemberProbe) => {
      const connection = holdings().get(probe)?.session.open ?? null;
      if (connection === null || probe.isWaiting || !this.allows(kind)) return;
      meter().request(this.cluster.id, 'probe');
      await waitAtMost(stepWaitMs, probe.timeExtra(kind, connection, this.sampleAt));
    };
    const probes = [...memberProbes(this.cluster).values()];
    await waitAtMost(stepWaitMs, Promise.all(probes.map(({ ending }) => ending)));
    for (const kind of ['sync', 'read'] as const) await Promise.all(probes.map((probe) => time(kind, probe)));
    for (const probe of probes) await time('write', probe);
  }

  /** Sends an extra sync to each member, to detect a stall. Fast results are discarded, so that samples stay comparable. */
  sendExtraSync(): void {
    if (this.isEnded || probeModeOf(this.cluster) === 'off') return;
    for (const probe of memberProbes(this.cluster).values()) {
      const connection = holdings().get(probe)?.session.open ?? null;
      if (connection === null || probe.isWaiting) continue;
      meter().request(this.cluster.id, 'probe');
      void probe.time('sync', connection, this.sampleAt, overdueMs);
    }
  }

  private targetOf(member: Member, readings: ReadonlyMap<string, MemberState>, turn: Turn): Target | null {
    const reading = readings.get(memberName(member));
    if (reading === undefined || !reading.up || !probedRoles.has(reading.role)) return null;
    const probe = memberProbes(this.cluster).get(memberName(member))!;
    let holding = holdings().get(probe);
    if (holding === undefined) {
      const others = this.cluster.members.filter((other) => other !== member);
      const route = () => clusterSession(this.cluster).route();
      const session = new ProbeSession(member, others, route, probe, (what) => turn.onLost?.(member, what));
      holdings().set(probe, (holding = { owner: this, session, turns: {}, isOpening: false }));
    }
    probe.roundTrip.beginSample(reading.wordMs);
    // If the member reports its own mean read latency, pages show that, so a large fleet skips the probe's read.
    const timesRead = reading.readCount === null || !isLargeFleet();
    return holding.isOpening ? null : { probe, holding, timesRead, connection: holding.session.open };
  }

  /** Opens the session. Its first sync is kept only if it stalls: it may wait for the login, and the round trip is unknown. */
  private async connect(target: Target, turn: Turn): Promise<void> {
    const { holding, probe } = target;
    holding.isOpening = true;
    probe.roundTrip.beginSession();
    target.connection = await holding.session.connected();
    holding.isOpening = false;
    if (target.connection !== null && this.allows('sync'))
      await this.watched(turn, probe.time('sync', target.connection, turn.at, overdueMs));
  }

  /**
   * Times the requests of one sample. Opening a session and the write probe are both writes that would delay other
   * requests, so they run separately. While clients write, each member gets a second sync, and the syncs are spread out
   * so that some coincide with a write. One sync is sent between two samples, because a pause that recurs at a multiple
   * of the interval could otherwise always be missed.
   */
  private async timeAll(
    targets: readonly Target[],
    turn: Turn,
    traffic: 'writes' | 'reads' | 'unknown',
    isEarly: boolean,
  ): Promise<void> {
    if (targets.length === 0) return;
    // The last member's write must begin well before the next sample.
    const stepMs = Math.min(stepWaitMs, turn.everyMs / (2 * targets.length + 2));
    const closed = targets.filter(({ connection }) => connection === null);
    const opening = new Map(closed.map((target) => [target, this.connect(target, turn)]));
    const isSettingUp = this.setUp === null && opening.size > 0;
    if (isSettingUp) this.setUp = { from: clock.now() - turn.everyMs, to: clock.now() + stepMs };
    if (opening.size > 0) await waitAtMost(stepMs, Promise.all(opening.values()));
    if (isSettingUp) this.setUp = { ...this.setUp!, to: clock.now() };
    const gapMs = Math.min(syncGapMs, stepMs / 3);
    // Spreads the members' later syncs evenly over `between`, with a random offset that changes with each sample.
    const shift = Math.random();
    const laterMs = (index: number) =>
      (between.from + ((shift + index / targets.length) % 1) * between.length) * turn.everyMs;
    // Without writes, the members share one timer.
    const middle = traffic === 'reads' && sleep(laterMs(0), undefined, { ref: false });
    const timed = targets.map(async (target, index) => {
      if (opening.has(target)) await opening.get(target);
      // Each sync has its own timer. One that followed a slow request would always arrive just after a disk write.
      const slotOf = (ms: number) => sleep(ms, undefined, { ref: false });
      // A write probe, perhaps that of another cluster with this member, takes the place of the second sync.
      const hasWrite = Math.abs(turn.at - (target.holding.turns.write?.at ?? -Infinity)) < 2 * turn.everyMs;
      const isFirst = target.probe.measurements('sync').length === 0;
      const later = traffic === 'writes' && !hasWrite ? slotOf(laterMs(index)) : !isFirst && middle;
      if (later !== false)
        void later.then(() =>
          this.time('sync', { ...target, connection: target.holding.session.open }, turn),
        );
      if (traffic === 'writes') await slotOf((index + Math.random()) * gapMs);
      if (traffic !== 'reads' || isFirst || isEarly) await this.time('sync', target, turn);
      if (target.timesRead) await this.time('read', target, turn);
    });
    if (probeModeOf(this.cluster) !== 'writes') return void (await Promise.all(timed));
    await waitAtMost(stepMs, Promise.all(timed));
    for (const [index, target] of targets.entries())
      await waitAtMost(
        stepMs,
        timed[index]!.then(() => this.time('write', target, turn)),
      );
  }

  private async time(kind: ProbeKind, { probe, holding, connection }: Target, turn: Turn): Promise<void> {
    if (this.extraRound !== null) await waitAtMost(stepWaitMs, this.extraRound);
    const last = holding.turns[kind];
    const isDone = last !== undefined && last.by !== this && Math.abs(turn.at - last.at) < turn.everyMs;
    if (connection === null || isDone || !this.allows(kind) || probe.isWaiting) return;
    holding.turns[kind] = { by: this, at: turn.at };
    await this.watched(turn, probe.time(kind, connection, turn.at));
  }

  /** Counts a request, and reports when it is overdue. */
  private async watched({ onOverdue }: Turn, request: Promise<unknown>): Promise<void> {
    meter().request(this.cluster.id, 'probe');
    const timer = onOverdue && setTimeout(onOverdue, overdueMs + overdueSlackMs).unref();
    await request;
    clearTimeout(timer);
  }

  private allows(kind: ProbeKind): boolean {
    return !this.isEnded && (kind !== 'write' || probeModeOf(this.cluster) === 'writes');
  }

  private own(): Holding[] {
    const all = [...memberProbes(this.cluster).values()].flatMap((probe) => holdings().get(probe) ?? []);
    return all.filter(({ owner }) => owner === this);
  }

  /** Closes this cluster's sessions. The next sample opens new ones, with the settings of that time. */
  async release(): Promise<void> {
    const own = this.own();
    for (const probe of memberProbes(this.cluster).values())
      if (holdings().get(probe)?.owner === this) holdings().delete(probe);
    await Promise.all(own.map(({ session }) => session.close()));
  }

  end(): Promise<void> {
    this.isEnded = true;
    return this.release();
  }
}

export const clusterProbe = perCluster(
  'latencyProbes',
  (cluster: ClusterSettings) => new ClusterProbe(cluster),
  (probe) => probe.end(),
);

/** Closes the probe's sessions when a cluster's credentials change, or its probe is turned off. */
export function followProbeSettings(): void {
  onClusterChange(
    ['credentials', 'sasl', 'kerberos', 'latencyProbe'],
    ({ id }) => void clusterProbe.made(id)?.release(),
  );
}

/** Returns the state of the probe's session on a member. */
export function probeSessionOf(probe: MemberProbe): Pick<ProbeSession, 'fault' | 'open' | 'failed'> {
  return holdings().get(probe)?.session ?? { fault: null, open: null, failed: null };
}
