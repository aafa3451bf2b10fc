import { memberRole, type BlindSpot, type ClusterEvent, type MemberView } from '@/lib/api/overview';
import { type Reading, unread } from './reading';
import type { TimeLag } from './zxid-clock';

/** A member over time: the row the overview shows, and what happened between two readings of it. Pure. */

export interface MemberRow {
  readonly name: string;
  readonly reading: Reading | null;
  /** Since when it is up, or down, as far as this console saw. */
  readonly since: number;
  /** The last role a serving member had, kept while it is down, so that its return in another role is seen. */
  readonly lastRole: string | null;
  /** Its newest zxid, kept while it is down. */
  readonly lastZxid: string | null;
  /** The last time it was up, kept while it does not answer. */
  readonly lastUp: { readonly since: number; readonly reading: Reading } | null;
  /** The last reading that told an uptime, since the member was down: one in an election tells none. */
  readonly lastTimed: Reading | null;
  /** When new processes of it were first seen, the newest last. */
  readonly starts: readonly number[];
  /** When several members were last seen to answer at this one address, behind a proxy or a Kubernetes service. */
  readonly sharedAt: number | null;
  /** While a jump host fails: the last reading that said something about the member. */
  readonly beforeHop?: Reading | null;
}

/** For so long after that, roles and restarts seen here say nothing of any one member. */
const sharedMs = 600_000;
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

/**
 * A restart is seen where the time since start fell; the slack covers clocks and the duration of probes. A member that
 * went through an election begins that time anew without having been restarted, and then counts one more of them.
 */
const uptimeSlackMs = 2_000;

/**
 * When it began to serve, by the console's clock. It tells its uptime at some moment of the probe, which is long where the member
 * pauses.
 */
function startOf({ at, probeMs, uptimeMs }: Reading): { earliest: number; latest: number } | null {
  return uptimeMs === null ? null : { earliest: at - uptimeMs, latest: at + probeMs - uptimeMs };
}

/** Whether another process answers than before: one that ran already when the last one did. No restart looks like that. */
function isAnother(before: Reading, after: Reading): boolean {
  const [was, is] = [startOf(before), startOf(after)];
  return was !== null && is !== null && is.latest + uptimeSlackMs < was.earliest;
}

function restarted(before: Reading, after: Reading): boolean {
  if (before.uptimeMs === null || after.uptimeMs === null) return false;
  if (startOf(after)!.latest + uptimeSlackMs < before.at) return false;
  if (after.uptimeMs + uptimeSlackMs >= before.uptimeMs) return false;
  const counted = (reading: Reading) => (reading.elections ?? 0) + (reading.observerSyncs ?? 0);
  return counted(after) <= counted(before);
}

/** Whether a member that answers again is the process it was: a pause, or a network that was cut, ends no process. */
export function isSameProcess(before: Reading, after: Reading): boolean {
  const start = startOf(after);
  if (start === null || before.uptimeMs === null) return false;
  if (start.earliest <= before.at) return true;
  // It served anew after an election, which a new process would have counted as its first.
  return before.elections !== null && (after.elections ?? 0) > before.elections;
}

/** Whether a new process answers for the first time. */
function isStart({ reading: before, lastUp, lastTimed, starts }: MemberRow, reading: Reading): boolean {
  if (before === null || reading.silence !== undefined) return false;
  // No process listened there.
  if (before.silence === 'refused') return true;
  if (lastTimed !== null) return (starts.at(-1) ?? 0) < lastTimed.at && restarted(lastTimed, reading);
  const last = before.up ? null : (lastUp?.reading ?? null);
  const isTimed = last !== null && last.uptimeMs !== null && reading.uptimeMs !== null;
  return isTimed && !isSameProcess(last, reading);
}

/** A member that was down is told as back, and not as restarted once more. */
function timed(last: Reading | null, reading: Reading): Reading | null {
  if (!reading.up) return null;
  return reading.uptimeMs === null ? last : reading;
}

/** Takes a reading into a row, and tells what happened since the last one. */
export function advance(row: MemberRow, reading: Reading): { row: MemberRow; events: ClusterEvent[] } {
  const events: ClusterEvent[] = [];
  const { reading: before, name: member } = row;
  const event = (kind: ClusterEvent['kind'], from: string | null, to: string | null, agoMs = 0) =>
    // A new leader says when it was elected, which is before it was asked; never before the last look at it.
    events.push({ at: Math.max(reading.at - agoMs, before?.at ?? 0), kind, member, from, to });
  const isShared = row.lastTimed !== null && isAnother(row.lastTimed, reading);
  const sharedAt = isShared ? reading.at : row.sharedAt;
  const isOne = sharedAt === null || reading.at - sharedAt > sharedMs;
  const named = reading.role === 'unknown' || reading.role === 'down' ? null : reading.role;
  const known = before?.silence === 'hop' ? (row.beforeHop ?? null) : before;
  const isBlind = reading.silence === 'hop';
  if (!isBlind && known?.up === true && !reading.up) event('memberDown', known.role, null);
  if (!isBlind && known?.up === false && reading.up) event('memberUp', null, reading.role);
  if (isOne && row.lastTimed !== null && restarted(row.lastTimed, reading)) {
    event('memberRestarted', row.lastTimed.role, reading.role);
  }
  if (isOne && named !== null && row.lastRole !== null && named !== row.lastRole)
    event('roleChanged', row.lastRole, named, reading.leaderUptimeMs ?? 0);
  const changed = before === null || before.up !== reading.up;
  const { lastUp } = row;
  const starts = row.starts.filter((at) => reading.at - at <= startsKeptMs);
  const wentOn = reading.up && lastUp !== null && isSameProcess(lastUp.reading, reading);
  const since = changed ? (wentOn ? lastUp.since : reading.at) : row.since;
  return {
    row: {
      name: member,
      reading,
      since,
      lastRole: named ?? row.lastRole,
      lastZxid: reading.zxid ?? row.lastZxid,
      lastUp: reading.up ? { since, reading } : lastUp,
      lastTimed: timed(row.lastTimed, reading),
      starts: isOne && isStart(row, reading) ? [...starts, reading.at] : starts,
      sharedAt: isOne ? null : sharedAt,
      beforeHop: isBlind ? known : null,
    },
    events,
  };
}

/** What is known of a member beside its own answers. */
export interface Placed {
  /** N of `server.N`. */
  readonly serverId: string | null;
  readonly lag: TimeLag | null;
}

function sharedAddress(name: string): BlindSpot {
  const message =
    `Several members answer at ${name} in turn, as behind a proxy or a Kubernetes service. ` +
    'List the address of each member in the connection string instead.';
  return { what: 'sharedAddress', message, enableWith: null };
}

/** The row as browsers see it. */
export function memberView(row: MemberRow, now: number, { serverId, lag }: Placed): MemberView {
  const { name, since } = row;
  const reading = row.reading ?? { ...unread, at: now };
  const { latencyMin: min, latencyAvg: avg, latencyMax: max } = reading;
  const latencyMs = min === null || avg === null || max === null ? null : { min, avg, max };
  const blindSpots = [...(row.sharedAt === null ? [] : [sharedAddress(name)]), ...reading.blindSpots];
  const { at, ...read } = { ...reading, latencyMs, blindSpots };
  const role = memberRole.safeParse(row.lastRole).data ?? null;
  return { ...read, name, since, lastSeen: { role, zxid: row.lastZxid }, probedAt: at, serverId, lag };
}
