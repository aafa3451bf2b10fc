import { type Measurement, probeKinds, type ProbeResults } from '../latency/measurements';
import type { MemberTrail } from './not-serving';
import type { ProbeReading } from './reading';

/**
 * Finds a member that reports a role, but completes no requests or no writes to its disk. Four-letter words bypass the
 * request queue, so they are answered all the same. Pure.
 */

export const noProbe: ProbeResults = () => [];

export interface Stall {
  /** `requests` wait while the zxid stands still. Or the zxid advances, and nothing reaches the member's `disk`. */
  readonly of: 'requests' | 'disk';
  /** The first reading that shows it. */
  readonly since: number;
  /** False while more readings are needed. */
  readonly isConfirmed: boolean;
  /** How long the latency probe has waited, if it has. */
  readonly waitedMs: number | null;
}

export interface Progress {
  /** By member. */
  readonly stalls: ReadonlyMap<string, Stall>;
  /** Requests wait, and no member shows that writes still commit. */
  readonly isStalled: boolean;
  /** When the latency probe last proved that no write was stuck, or 0. */
  readonly syncedAt: number;
}

/** Longer than a slow disk or a usual garbage collection takes, and short enough to report a stall within 30 s. */
export const stallMs = 12_000;
/** The console may have been paused together with the member, so a gap between two readings counts as at most this. */
const gapMaxMs = stallMs / 2;
/** A slow disk holds the zxid for less than this, and is no reason for more probes. */
const suspectedMs = 4_000;
/** The probe is sent a little after the reading of its sample. */
const probeLagMs = 2_000;
/** Under heavy reads some requests always wait, but they are a tiny share of those that arrive. */
const waitingShareMin = 0.05;
/** While some sessions are stuck, the reads of others come and go. */
const keptShare = 0.9;

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer', 'standalone']);

/** Returns the last readings, as far back as each two successive ones are alike. */
function lastRun(
  readings: readonly ProbeReading[],
  areAlike: (before: ProbeReading, after: ProbeReading) => boolean,
): readonly ProbeReading[] {
  const start = readings.findLastIndex(
    (after, index) =>
      index === 0 || readings[index - 1]!.role !== after.role || !areAlike(readings[index - 1]!, after),
  );
  return readings.slice(start);
}

const watchedMs = (run: readonly ProbeReading[]): number =>
  run.slice(1).reduce((sum, { at }, index) => sum + Math.min(gapMaxMs, at - run[index]!.at), 0);

const clientRequests = ({ packetsReceived, ownRequests }: ProbeReading): number =>
  (packetsReceived ?? 0) - (ownRequests ?? 0);

/** Whether a notable share of the requests that arrived between two readings is still waiting. */
function pilesUp(first: ProbeReading, last: ProbeReading): boolean {
  const added = last.outstanding! - first.outstanding!;
  return added > 0 && added >= waitingShareMin * (clientRequests(last) - clientRequests(first));
}

/** A constant number of outstanding requests proves nothing, because some releases miscount them. */
function backlogIn(still: readonly ProbeReading[]): Stall | null {
  if (!still.at(-1)!.outstanding) return null;
  const run = lastRun(
    still,
    ({ outstanding: was }, { outstanding: is }) => was !== null && was > 0 && is! >= was * keptShare,
  );
  const risen = run.findIndex((reading) => pilesUp(run[0]!, reading));
  if (risen < 0) return null;
  const isConfirmed = risen < run.length - 1 && watchedMs(run) >= stallMs;
  return { of: 'requests', since: run[0]!.at, isConfirmed, waitedMs: null };
}

/**
 * Returns when a sync last proved that no write was stuck, or 0. A leader of 3.6 or later, and a standalone server other
 * than Apache's, answer without waiting for the writes of other sessions.
 */
export function syncedAt({ role, product }: ProbeReading, results: ProbeResults): number {
  if (role === 'leader' || (role === 'standalone' && product !== 'apache')) return 0;
  return results('sync').findLast(({ atLeast }) => !atLeast)?.from ?? 0;
}

/** Returns the probes that got no reply, and were followed by none that did. */
function unanswered(results: ProbeResults): Measurement[] {
  return probeKinds.flatMap((kind) => {
    const all = results(kind);
    return all.slice(all.findLastIndex(({ atLeast }) => !atLeast) + 1);
  });
}

function waitingRequests(readings: readonly ProbeReading[], results: ProbeResults): Stall | null {
  const last = readings.at(-1)!;
  const waiting = unanswered(results);
  if (!last.outstanding && waiting.length === 0) return null;
  const after = syncedAt(last, results);
  if (last.at < after) return null;
  const still = lastRun(readings, (before, { zxid }) => before.zxid === zxid && before.at >= after);
  const backlog = backlogIn(still);
  const since = still[0]!.at;
  const waitedMs = Math.max(0, ...waiting.map(({ from, to }) => to - Math.max(from, since)));
  if (!waiting.some(({ to }) => to > since)) return backlog;
  const first = Math.min(...waiting.map(({ from }) => from));
  const run = still.filter(({ at }) => at >= first - probeLagMs);
  const isConfirmed = waitedMs >= stallMs - probeLagMs && watchedMs(run) >= stallMs;
  return {
    of: 'requests',
    since: backlog?.since ?? Math.max(since, first),
    isConfirmed: isConfirmed || backlog?.isConfirmed === true,
    waitedMs: Math.max(...waiting.map(({ ms }) => ms)),
  };
}

/** The others form a quorum without this member's disk, so it applies writes that it has not logged. Needs 3.6. */
function idleDisk(readings: readonly ProbeReading[]): Stall | null {
  // The count stays zero with forceSync=no.
  if (!readings.at(-1)!.fsyncCount) return null;
  const run = lastRun(
    readings,
    (before, after) =>
      before.fsyncCount === after.fsyncCount &&
      before.fsyncSumMs === after.fsyncSumMs &&
      before.uptimeMs! < after.uptimeMs! &&
      // `srst` resets the counters, which may then reach the same values again.
      before.packetsReceived! < after.packetsReceived!,
  );
  const advances = run.filter(
    ({ zxid }, index) => index > 0 && zxid !== null && zxid !== (run[index - 1]!.zxid ?? zxid),
  );
  if (advances.length === 0) return null;
  const from = run.indexOf(advances[0]!) - 1;
  // A write is logged before it is applied, and a reading can fall between the two.
  const isConfirmed = advances.length > 1 && watchedMs(run.slice(from)) >= stallMs;
  return { of: 'disk', since: run[from]!.at, isConfirmed, waitedMs: null };
}

/** Behind a load balancer no two readings can be compared. The probe is sent again after a reconnect. */
function stallBehindBalancer({ at, stalledSince = null }: ProbeReading, results: ProbeResults): Stall | null {
  if (stalledSince !== null)
    return { of: 'requests', since: stalledSince, isConfirmed: true, waitedMs: null };
  const waiting = unanswered(results);
  const waitedMs = Math.max(0, ...waiting.map(({ ms }) => ms));
  if (waitedMs < suspectedMs || !waiting.some(({ to }) => at - to <= 2 * stallMs)) return null;
  const since = Math.min(...waiting.map(({ from }) => from));
  return { of: 'requests', since, isConfirmed: waitedMs >= stallMs, waitedMs };
}

export function stallOf(readings: readonly ProbeReading[], results: ProbeResults): Stall | null {
  const last = readings.at(-1);
  if (last === undefined || !servingRoles.has(last.role)) return null;
  if (last.zxid === null) return stallBehindBalancer(last, results);
  const requests = waitingRequests(readings, results);
  if (requests?.isConfirmed === true) return requests;
  const disk = idleDisk(readings);
  const isSuspected = requests !== null && last.at - requests.since >= suspectedMs;
  return isSuspected && disk?.isConfirmed !== true ? requests : disk;
}

/** Whether a few more readings would soon confirm or refute a stall. */
export function needsCloserLook(readings: readonly ProbeReading[], results: ProbeResults): boolean {
  const stall = stallOf(readings, results);
  if (stall === null || stall.isConfirmed || readings.at(-1)!.at - stall.since > 2 * stallMs) return false;
  // A single write that is applied between two readings is usual.
  return stall.of === 'requests' || readings.at(-1)!.zxid !== readings.at(-2)!.zxid;
}

/** Returns the time of the last reading in which requests had piled up on any member. */
export function lastBacklogAt(trails: readonly MemberTrail[]): number {
  const times = trails.map(
    ({ readings }) =>
      readings.findLast(
        ({ outstanding }, index) =>
          Boolean(outstanding) &&
          waitingRequests(readings.slice(0, index + 1), noProbe)?.isConfirmed === true,
      )?.at ?? -Infinity,
  );
  return Math.max(...times);
}
