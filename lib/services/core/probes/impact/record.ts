import { z } from 'zod';
import type { AvailabilityFigure, Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import type { ProbeResults } from '../../latency/measurements';
import type { Availability } from '../quorum/quorum';
import type { ProbeReading } from '../readings/reading';
import { ClientSigns } from './client-signs';
import { episode, type Episode, EpisodeLog } from './episodes';
import { MemberImpact } from './member-impact';
import { hasWritten, isWorking, serviceStateOf, sharedStall } from './service-state';
import { answeredAt, type Stall, syncedAt } from './stall-signs';
import { type ServiceObservation, Timeline } from './timeline';
import { storedUptime, Uptime } from './uptime';

/**
 * One cluster's impact record: the episodes in which its clients suffered, and its timeline. The problems of stalls,
 * slowness and vanished clients, the availability and the charts' bands all follow from it. Pure.
 */

export const storedImpact = storedUptime.extend({
  episodes: z.array(episode),
  lows: z.array(z.tuple([z.number(), z.number()])),
});
export type StoredImpact = z.infer<typeof storedImpact>;

/** What the diagnosis needs. */
export interface Impact {
  readonly episodes: readonly Episode[];
  readonly observed: readonly Span[];
  /** The members that the console reads have lost all their clients. */
  readonly hasLostAllClients?: boolean;
}

/** Stalls that are further apart are separate events. After each sign of trouble, probes are more frequent for this long. */
export const recurrenceMaxMs = 2.5 * minuteMs;
/** An open episode of the whole cluster continues after a restart of the console, if that took no longer than this. */
const resumedWithinMs = 15 * minuteMs;
/** After a period without answers, the console's own sessions reconnect within this time. */
const ownReturnMs = minuteMs;
/** A smaller step back is a correction of the clock. */
const clockSlackMs = 5_000;

export class ImpactRecord implements Impact {
  private readonly log: EpisodeLog;
  private readonly uptime: Uptime;
  private clients: ClientSigns;
  private readonly members = new Map<string, MemberImpact>();
  private readonly readings = new Map<string, ProbeReading>();
  private timeline: Timeline;
  private waveAt = -Infinity;

  constructor(
    private readonly resultsOf: (member: string) => ProbeResults,
    stored?: StoredImpact,
    now = 0,
  ) {
    const resumes = ({ member, to }: Episode) => member === null && Math.abs(now - to) <= resumedWithinMs;
    this.log = new EpisodeLog(
      stored?.episodes.map((one) => (resumes(one) ? one : { ...one, isOpen: false })),
    );
    this.uptime = new Uptime(stored);
    this.timeline = new Timeline(this.log, this.uptime);
    this.clients = new ClientSigns(this.log, stored?.lows);
    this.waveAt = Math.max(...this.log.all.map(({ kind, to }) => (kind === 'stall' ? to : -Infinity)));
  }

  get episodes(): readonly Episode[] {
    return this.log.all;
  }

  get observed(): readonly Span[] {
    return this.uptime.observed;
  }

  get hasLostAllClients(): boolean {
    return this.clients.areInDoubt && !this.clients.haveRemained;
  }

  /** False until this process has added something to the stored record. */
  get isConcluded(): boolean {
    return this.timeline.last !== null;
  }

  addReading(name: string, reading: ProbeReading): void {
    const member = this.members.get(name) ?? new MemberImpact(name, this.log, this.resultsOf(name));
    this.members.set(name, member);
    const before = this.readings.get(name);
    this.readings.set(name, reading);
    member.add(reading);
    if (before === undefined || before.at > reading.at) return;
    member.addCounted(before, reading, () => this.addProbes());
    this.clients.addReading(before, reading);
  }

  /** Notes that a member has closed a connection, which dates a failure that the next readings show. */
  noteLoss(at: number): void {
    this.timeline.lostAt = at;
  }

  /** Takes the results of the latency probe that have arrived since the last readings. */
  addProbes(): void {
    for (const member of this.members.values()) member.addProbes();
  }

  /** Concludes what the readings so far mean for the whole cluster. After more than `gapMaxMs`, the time between is unknown. */
  conclude(at: number, found: Availability, gapMaxMs: number, hasOwnSession: boolean): void {
    const { log, uptime } = this;
    if (at < uptime.end - clockSlackMs) {
      uptime.sumUp(log.all, at, true);
      log.all = [];
      this.clients = new ClientSigns(log);
      this.timeline = new Timeline(log, uptime);
    }
    const { timeline, clients } = this;
    const state = serviceStateOf(found);
    if (state === 'silent' || at - (timeline.last?.at ?? at) > gapMaxMs)
      clients.ownReturnUntil = at + ownReturnMs;
    if (state === 'silent') for (const member of this.members.values()) member.forgetLateAnswers();
    if (state === 'up' && clients.add(at, found, this.readings)) this.waveAt = at;
    const hasWorked =
      state === 'up' &&
      (clients.areInDoubt ? clients.haveRemained && hasWritten(found) : isWorking(found, hasOwnSession));
    const finding: ServiceObservation = state !== 'up' ? state : hasWorked ? 'worked' : 'serves';
    timeline.add(at, finding, found, gapMaxMs);
    const isStated = (stall: Episode) => this.members.get(stall.member!)?.hasStated(stall) === true;
    for (const { fresh } of this.members.values())
      for (const stall of fresh.splice(0)) {
        const shared = sharedStall(stall, log.all, found, isStated);
        if (shared !== null) timeline.addStall(shared);
      }
    if (state === 'stall') timeline.addStall({ from: Math.min(at, ...this.stalledSince()), to: at });
    uptime.sumUp(log.all, at);
    log.prune(at);
  }

  private stalledSince(): number[] {
    return [...this.stalls.values()].flatMap(({ of, isConfirmed, since }) =>
      of === 'requests' && isConfirmed ? [since] : [],
    );
  }

  /** The stalls that last, or are suspected, by member. */
  get stalls(): ReadonlyMap<string, Stall> {
    return new Map([...this.members].flatMap(([name, { stall }]) => (stall === null ? [] : [[name, stall]])));
  }

  /** When the member's latency probe last proved that no write was stuck, or 0. */
  syncedAt(name: string): number {
    const reading = this.readings.get(name);
    return reading === undefined ? 0 : syncedAt(reading, this.resultsOf(name));
  }

  /** When the member's latency probe last completed a sync, or 0. */
  answeredAt(name: string): number {
    return answeredAt(this.resultsOf(name));
  }

  /** Whether clients have suffered so recently that it may happen again. */
  isSuspicious(now: number): boolean {
    const isRecent = (at: number) => Math.abs(now - at) <= recurrenceMaxMs;
    return isRecent(this.waveAt) || this.members.values().some(({ signAt }) => isRecent(signAt));
  }

  /** Whether a few more readings would soon confirm or refute a stall. */
  needsReadings(hasProbe: boolean): boolean {
    return this.members.values().some((member) => member.needsReading(hasProbe));
  }

  /** The figure changes only with a reading, so that all callers get the same one. */
  figure(now: number): AvailabilityFigure {
    return this.uptime.figure(this.log.all, this.timeline.last?.at ?? now);
  }

  toJSON(): StoredImpact {
    return { ...this.uptime.toJSON(), episodes: [...this.log.all], lows: [...this.clients.lows] };
  }
}
