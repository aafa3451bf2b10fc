import type { Span } from '@/lib/api/availability';
import { type Measurement, probeKinds, type ProbeResults } from '../../latency/measurements';
import { isShared, type ProbeReading } from '../readings/reading';

/**
 * Recognises that a member reports a role, but completes no requests or no writes to its disk. Four-letter words bypass
 * the request queue, so they are answered all the same. Pure.
 */

export interface Stall {
  /** `requests`: they wait, and the zxid does not advance. `disk`: the zxid advances, but the member logs nothing. */
  readonly of: 'requests' | 'disk';
  /** The first reading that shows it. */
  readonly since: number;
  /** False while more readings are needed. */
  readonly isConfirmed: boolean;
  /** How long the latency probe has waited, if it has. */
  readonly waitedMs: number | null;
}

export interface RequestProgress {
  /** By member. */
  readonly stalls: ReadonlyMap<string, Stall>;
  /** Requests wait, and no member shows that writes still commit. */
  readonly isStalled: boolean;
  /** When the latency probe last proved that no write was stuck, or 0. */
  readonly syncedAt: number;
  /** When the latency probe last completed a sync, or 0. This includes members on which a sync overtakes waiting writes. */
  readonly answeredAt: number;
}

/** Longer than a slow disk or a usual garbage collection takes, and short enough to report a stall within 30 s. */
export const stallMs = 12_000;
/** The console may have been paused together with the member, so a gap between two readings counts as at most this. */
const gapMaxMs = stallMs / 2;
/** A stall is suspected after this time. A disk that is merely slow delays the zxid for less. */
const suspectedMs = 4_000;
/** The probe is sent a little after the reading of its sample. */
const probeLagMs = 2_000;
/** Under heavy reads some requests always wait, but they are a tiny share of those that arrive. */
const waitingShareMin = 0.05;
/** A queue counts as stuck while it keeps this share of its length. It varies, because other sessions' reads complete. */
const keptShare = 0.9;

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer', 'standalone']);
export const serves = ({ role }: ProbeReading): boolean => servingRoles.has(role);

const clientRequests = ({ packetsReceived, ownRequests }: ProbeReading): number =>
  (packetsReceived ?? 0) - (ownRequests ?? 0);

/** Whether a notable share of the requests that arrived between two readings is still waiting. */
function pilesUp(first: ProbeReading, last: ProbeReading): boolean {
  const added = (last.outstanding ?? 0) - (first.outstanding ?? 0);
  return added > 0 && added >= waitingShareMin * (clientRequests(last) - clientRequests(first));
}

/**
 * Returns when a sync last proved that no write was stuck, or 0. A leader of 3.6 or later, and a standalone server other
 * than Apache's, answer without waiting for the writes of other sessions. Behind a balancer, the probe may be on the leader.
 */
export function syncedAt(reading: ProbeReading, results: ProbeResults): number {
  const { role, product } = reading;
  const mayPass =
    role === 'leader' || reading.shared?.isSpread === true || (role === 'standalone' && product !== 'apache');
  return mayPass ? 0 : answeredAt(results);
}

/** Returns when the last sync that completed was sent, or 0. */
export const answeredAt = (results: ProbeResults): number =>
  results('sync').findLast(({ atLeast }) => !atLeast)?.from ?? 0;

/** Returns the probes that got no reply, and were followed by none that did. */
function unanswered(results: ProbeResults): Measurement[] {
  return probeKinds.flatMap((kind) => {
    const all = results(kind);
    return all.slice(all.findLastIndex(({ atLeast }) => !atLeast) + 1);
  });
}

/** Successive readings that show the same sign. */
interface Streak {
  readonly first: ProbeReading;
  watchedMs: number;
  /** The number of readings that confirm the sign: those since the queue grew, or those in which the zxid advanced. */
  proofs: number;
}

const streakFrom = (first: ProbeReading): Streak => ({ first, watchedMs: 0, proofs: 0 });

/**
 * Whether the member did no fsync between two readings. A count of zero proves nothing, as it stays so
 * with forceSync=no. The uptime and the packet count must have grown, because after `srst` the counters
 * may reach the same values again.
 */
const logsNothing = (before: ProbeReading, after: ProbeReading): boolean =>
  Boolean(after.fsyncCount) &&
  before.fsyncCount === after.fsyncCount &&
  before.fsyncSumMs === after.fsyncSumMs &&
  before.uptimeMs! < after.uptimeMs! &&
  before.packetsReceived! < after.packetsReceived!;

export class StallSigns {
  private last: ProbeReading | null = null;
  /** The first reading with the current zxid, after the last sync that completed. */
  private stillSince = 0;
  private probeWatchedMs = 0;
  private queue: (Streak & { readonly wasBacklogged: boolean }) | null = null;
  private disk: Streak | null = null;

  /** Returns the time in which requests piled up, if this reading shows that they have been served since. */
  add(after: ProbeReading, results: ProbeResults): Span | null {
    const before = this.last;
    const { queue } = this;
    this.last = after;
    const isComparable = before !== null && before.role === after.role && after.zxid !== null;
    const stepMs = isComparable ? Math.min(gapMaxMs, after.at - before.at) : 0;
    const hasMoved = isComparable && before.zxid !== null && before.zxid !== after.zxid;
    const isStill = isComparable && before.zxid === after.zxid && before.at >= syncedAt(after, results);
    if (!isStill) this.stillSince = after.at;
    const sentAt = Math.min(...unanswered(results).map(({ from }) => from));
    this.probeWatchedMs = isStill && before.at >= sentAt - probeLagMs ? this.probeWatchedMs + stepMs : 0;
    // A constant number of outstanding requests proves nothing, because some releases miscount them.
    if (isStill && queue !== null && (after.outstanding ?? 0) >= before.outstanding! * keptShare) {
      queue.watchedMs += stepMs;
      if (queue.proofs > 0 || pilesUp(queue.first, after)) queue.proofs += 1;
    } else {
      const wasBacklogged = isComparable && pilesUp(before, after);
      this.queue = after.outstanding ? { ...streakFrom(after), wasBacklogged } : null;
    }
    // A member with a hung disk still applies the writes that the others commit. Its fsync count shows that from 3.6 on.
    if (!isComparable || !logsNothing(before, after)) this.disk = null;
    else if (hasMoved) (this.disk ??= streakFrom(before)).proofs += 1;
    if (this.disk !== null) this.disk.watchedMs += stepMs;
    const hasDrained = hasMoved && queue !== null && (after.outstanding ?? 0) < before.outstanding!;
    if (!hasDrained || queue.first === before || !(queue.wasBacklogged || queue.proofs > 0)) return null;
    return { from: before.at - queue.watchedMs, to: before.at + Math.min(stepMs, probeLagMs) / 2 };
  }

  /** Whether requests may have begun to pile up, so that the next reading should come soon. */
  get isQueueing(): boolean {
    const { queue } = this;
    return queue !== null && (queue.wasBacklogged || queue.proofs > 0) && queue.watchedMs <= stallMs;
  }

  current(results: ProbeResults): Stall | null {
    const { last, disk } = this;
    if (last === null || !serves(last)) return null;
    if (last.zxid === null || isShared(last)) return behindBalancer(last, results);
    const requests = last.at < syncedAt(last, results) ? null : this.waitingRequests(results);
    if (requests?.isConfirmed === true) return requests;
    // A write is logged before it is applied, and a reading can fall between the two.
    const isConfirmed = disk !== null && disk.proofs > 1 && disk.watchedMs >= stallMs;
    if (requests !== null && last.at - requests.since >= suspectedMs && !isConfirmed) return requests;
    return disk && { of: 'disk', since: disk.first.at, isConfirmed, waitedMs: null };
  }

  private waitingRequests(results: ProbeResults): Stall | null {
    const { stillSince } = this;
    const queue = this.queue !== null && this.queue.proofs > 0 ? this.queue : null;
    const isBacklogged = queue !== null && queue.proofs > 1 && queue.watchedMs >= stallMs;
    const waiting = unanswered(results);
    if (!waiting.some(({ to }) => to > stillSince))
      return queue && { of: 'requests', since: queue.first.at, isConfirmed: isBacklogged, waitedMs: null };
    const stillMs = Math.max(...waiting.map(({ from, to }) => to - Math.max(from, stillSince)));
    return {
      of: 'requests',
      since: queue?.first.at ?? Math.max(stillSince, Math.min(...waiting.map(({ from }) => from))),
      isConfirmed: isBacklogged || (stillMs >= stallMs - probeLagMs && this.probeWatchedMs >= stallMs),
      waitedMs: Math.max(...waiting.map(({ ms }) => ms)),
    };
  }
}

/** Finds a stall behind a load balancer. Readings cannot be compared there, so it uses `SharedStall` and the latency probe. */
function behindBalancer({ at, shared }: ProbeReading, results: ProbeResults): Stall | null {
  const { stalledSince = null, waitingSince = null } = shared ?? {};
  if (stalledSince !== null)
    return { of: 'requests', since: stalledSince, isConfirmed: true, waitedMs: null };
  const waiting = unanswered(results);
  const waitedMs = Math.max(0, ...waiting.map(({ ms }) => ms));
  if (waitedMs < suspectedMs || !waiting.some(({ to }) => at - to <= 2 * stallMs))
    return waitingSince === null
      ? null
      : { of: 'requests', since: waitingSince, isConfirmed: false, waitedMs: null };
  const since = Math.min(...waiting.map(({ from }) => from));
  return { of: 'requests', since, isConfirmed: waitedMs >= stallMs, waitedMs };
}
