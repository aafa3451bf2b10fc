import {
  memberRole,
  type BlindSpot,
  type ClusterEvent,
  type MemberRole,
  type MemberView,
} from '@/lib/api/overview';
import { isInFuture } from '@/lib/base/clock-history';
import { epochOf } from '@/lib/protocol/zxid';
import { closes, type ProbeReading, startOf, unread, uptimeSlackMs } from './reading';
import type { TimeLag } from './zxid-clock';

/** Tracks a member over time: its row in the overview, and the events between two readings. */

interface LookingReply {
  readonly at: number;
  /** When the member last closed a probe's connection between two replies that it is not serving. */
  readonly closedAt: number | null;
}

export interface MemberRow {
  readonly name: string;
  readonly reading: ProbeReading | null;
  /** Since when it has been up or down, as observed by this console. */
  readonly since: number;
  /** The last role in which it served. Retained while it is down, to detect a return in another role. */
  readonly lastRole: string | null;
  /** Its newest zxid, retained while it is down. */
  readonly lastZxid: string | null;
  /** The last period in which it was up, retained while it does not answer. */
  readonly lastUp: { readonly since: number; readonly reading: ProbeReading } | null;
  /** The last reading with an uptime since the member came up. A member in an election reports no uptime. */
  readonly lastTimed: ProbeReading | null;
  /** The last reading with the counters of its process. */
  readonly lastCounted?: ProbeReading | null;
  /** When each restart was first seen, newest last. */
  readonly starts: readonly number[];
  /** Set while several members answer at this address, as behind a load balancer. It is the time of the last evidence. */
  readonly sharedAt: number | null;
  /** It closed the last two probes without an answer. A running member does so once when it loses its quorum. */
  readonly keepsClosing?: boolean;
  /** Its last reply that it does not serve, if all probes since were closed or timed out. See `isFlapping`. */
  readonly lastLooking?: LookingReply | null;
  /** While a jump host is failing: the last reading that reached the member. */
  readonly beforeHop?: ProbeReading | null;
}

const startsKeptMs = 900_000;

export function firstRow(name: string, now: number): MemberRow {
  return {
    name,
    reading: null,
    since: now,
    lastRole: null,
    lastZxid: null,
    lastUp: null,
    lastTimed: null,
    starts: [],
    sharedAt: null,
  };
}

/** A drop in uptime indicates a restart. An election also resets the uptime, but increments the election count. */
function restarted(before: ProbeReading, after: ProbeReading): boolean {
  if (before.uptimeMs === null || after.uptimeMs === null) return false;
  if (startOf(after)!.latest + uptimeSlackMs < before.at) return false;
  if (after.uptimeMs + uptimeSlackMs >= before.uptimeMs) return false;
  const counted = (reading: ProbeReading) => (reading.elections ?? 0) + (reading.observerSyncs ?? 0);
  return counted(after) <= counted(before);
}

/** Whether a member that answers again is still the same process, as after a pause or a network partition. */
export function isSameProcess(before: ProbeReading, after: ProbeReading): boolean {
  const start = startOf(after);
  if (start === null || before.uptimeMs === null) return false;
  if (start.earliest <= before.at) return true;
  // An election reset the uptime. A new process would have counted that election as its first.
  return before.elections !== null && (after.elections ?? 0) > before.elections;
}

export const isSameEpoch = (one: ProbeReading, other: ProbeReading): boolean =>
  one.zxid !== null && other.zxid !== null && epochOf(BigInt(one.zxid)) === epochOf(BigInt(other.zxid));

/** Whether the member restarted. Without an uptime, this relies on its counters and epoch, so an election counts too. */
export const isNewProcess = (before: ProbeReading, after: ProbeReading): boolean =>
  before.uptimeMs !== null && after.uptimeMs !== null
    ? !isSameProcess(before, after) || (after.connects ?? Infinity) < (before.connects ?? 0)
    : !isSameEpoch(before, after) || (after.packetsReceived ?? 0) <= (before.packetsReceived ?? 0);

/** Whether a new process answers for the first time. */
function isStart(row: MemberRow, reading: ProbeReading): boolean {
  const { reading: before, lastUp, lastTimed, lastCounted = null, starts } = row;
  if (before === null || reading.silence !== undefined) return false;
  const isNew = lastCounted === null || isNewProcess(lastCounted, reading);
  // A refused connection is not enough: a port-forward or a firewall causes one too, while the process keeps running.
  if (before.silence === 'refused') return isNew;
  // Behind a proxy, no connection is refused. But a standalone server has no elections, so reset counters mean a restart.
  if (reading.role === 'standalone' && lastCounted !== null && lastCounted !== before)
    return isNew && (starts.at(-1) ?? 0) <= lastCounted.at;
  if (lastTimed !== null) return (starts.at(-1) ?? 0) < lastTimed.at && restarted(lastTimed, reading);
  const last = before.up ? null : (lastUp?.reading ?? null);
  const isTimed = last !== null && last.uptimeMs !== null && reading.uptimeMs !== null;
  return isTimed && !isSameProcess(last, reading);
}

/** Resets when the member is down, so that its return is not also reported as a restart. */
function timed(last: ProbeReading | null, reading: ProbeReading): ProbeReading | null {
  if (!reading.up) return null;
  return reading.uptimeMs === null ? last : reading;
}

/** A member that cannot join closes about every second probe. Within this time, it almost certainly replies to one. */
const flapGapMaxMs = 180_000;

function lastLookingAfter(
  { lastLooking = null, reading: before }: MemberRow,
  reading: ProbeReading,
): LookingReply | null {
  const isRecent = lastLooking !== null && Math.abs(reading.at - lastLooking.at) <= flapGapMaxMs;
  const isUnanswered = closes(reading) || reading.silence === 'hangs' || reading.silence === 'unreachable';
  if (reading.role !== 'looking') return isRecent && isUnanswered ? lastLooking : null;
  if (!isRecent) return { at: reading.at, closedAt: null };
  return { at: reading.at, closedAt: closes(before!) ? before!.at : lastLooking.closedAt };
}

/**
 * Whether the member closed the last probe because another attempt to join failed. Such a member alternates between
 * closing connections and replying that it is not serving, and both mean that it has no leader.
 */
export const isFlapping = ({ lastLooking, reading }: MemberRow): boolean =>
  (lastLooking?.closedAt ?? null) !== null && closes(reading!);

export const roleOf = (row: MemberRow): MemberRole =>
  isFlapping(row) ? 'looking' : (row.reading ?? unread).role;

/**
 * An epoch that rises by this much means that the data was rebuilt. `zkData recover build` adds at least
 * 10,000 to the epoch of its source. The rise can be smaller if the member had a later epoch than that
 * source, as after an earlier build.
 */
const rebuiltStepMin = 1_000;

export const isRebuiltBetween = (from: string | null, to: string | null): boolean =>
  from !== null && to !== null && epochOf(BigInt(to)) - epochOf(BigInt(from)) >= rebuiltStepMin;

export function advanceMemberRow(
  row: MemberRow,
  reading: ProbeReading,
): { row: MemberRow; events: ClusterEvent[] } {
  const events: ClusterEvent[] = [];
  const { reading: before, name: member } = row;
  const event = (kind: ClusterEvent['kind'], from: string | null, to: string | null, agoMs = 0) =>
    // A new leader reports when it was elected. Backdate the event, but not beyond the previous reading.
    events.push({
      at: Math.min(reading.at, Math.max(reading.at - agoMs, before?.at ?? 0)),
      kind,
      member,
      from,
      to,
    });
  const { sharedAt = null } = reading;
  const isSingleMember = sharedAt === null && row.sharedAt === null;
  // A standalone server that is starting replies as a member without a leader does.
  const isStarting = reading.role === 'looking' && row.lastRole === 'standalone';
  const named = reading.role === 'unknown' || reading.role === 'down' || isStarting ? null : reading.role;
  const known = before?.silence === 'hop' ? (row.beforeHop ?? null) : before;
  const isHopDown = reading.silence === 'hop';
  if (!isHopDown && known?.up === true && !reading.up) event('memberDown', known.role, null);
  if (!isHopDown && known?.up === false && reading.up) event('memberUp', null, reading.role);
  if (isSingleMember && row.lastTimed !== null && restarted(row.lastTimed, reading)) {
    event('memberRestarted', row.lastTimed.role, reading.role);
  }
  if (isSingleMember && named !== null && row.lastRole !== null && named !== row.lastRole)
    event('roleChanged', row.lastRole, named, reading.leaderUptimeMs ?? 0);
  const changed = before === null || before.up !== reading.up;
  const { lastUp } = row;
  const recent = row.starts.filter((at) => Math.abs(reading.at - at) <= startsKeptMs);
  const starts = isSingleMember && isStart(row, reading) ? [...recent, reading.at] : recent;
  const survived = reading.up && lastUp !== null && isSameProcess(lastUp.reading, reading);
  const since = changed
    ? survived
      ? lastUp.since
      : reading.at
    : isInFuture(row.since, reading.at)
      ? reading.at
      : row.since;
  return {
    row: {
      name: member,
      reading,
      since,
      lastRole: named ?? row.lastRole,
      lastZxid: sharedAt === null ? (reading.zxid ?? row.lastZxid) : null,
      lastUp: reading.up ? { since, reading } : lastUp,
      lastCounted: reading.packetsReceived === null ? (row.lastCounted ?? null) : reading,
      lastTimed: timed(row.lastTimed, reading),
      // Restarts from before the data was rebuilt must not count toward a restart loop.
      starts: isRebuiltBetween(row.lastZxid, reading.zxid) ? starts.slice(-1) : starts,
      sharedAt,
      keepsClosing: before !== null && closes(before) && closes(reading),
      lastLooking: lastLookingAfter(row, reading),
      beforeHop: isHopDown ? known : null,
    },
    events,
  };
}

/** Facts about a member that do not come from its own replies. */
export interface MemberContext {
  /** N of `server.N`. */
  readonly serverId: string | null;
  readonly lag: TimeLag | null;
}

function sharedAddress(name: string): BlindSpot {
  const message =
    `Several members answer at ${name} in turn, as behind a load balancer or a Kubernetes Service. ` +
    'List the address of each member in the connection string instead.';
  return { what: 'sharedAddress', message, enableWith: null };
}

export const blindSpotsOf = ({ name, sharedAt, reading }: MemberRow): BlindSpot[] => [
  ...(sharedAt === null ? [] : [sharedAddress(name)]),
  ...(reading?.blindSpots ?? []),
];

export function memberView(row: MemberRow, now: number, { serverId, lag }: MemberContext): MemberView {
  const { name, since } = row;
  const reading = row.reading ?? { ...unread, at: now };
  const { latencyMin: min, latencyAvg: avg, latencyMax: max } = reading;
  const latencyMs = min === null || avg === null || max === null ? null : { min, avg, max };
  const { at, ...read } = reading;
  const role = roleOf(row);
  const lastSeen = { role: memberRole.safeParse(row.lastRole).data ?? null, zxid: row.lastZxid };
  // Spreading an object of this size takes five times as long.
  return Object.assign(read, {
    role,
    latencyMs,
    blindSpots: blindSpotsOf(row),
    name,
    since,
    lastSeen,
    probedAt: at,
    serverId,
    lag,
    answers: reading.shared?.answers.map((one) => ({ ...one })),
  });
}
