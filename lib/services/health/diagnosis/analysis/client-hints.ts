import { minuteMs } from '@/lib/base/duration';
import type { ClientCounts, ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import {
  intervalsBetween,
  type Interval,
  type OngoingCondition,
} from '@/lib/services/core/probes/readings/intervals';
import { refusedBetween } from './refusal-counts';

/** Finds signs in the regular readings of a client that is expensive or cannot keep its connection. Pure. */

export interface Hint extends OngoingCondition {
  /** Empty for all members together. */
  readonly member: string;
}

export interface ClientHints {
  /** Members that send a lot of data. The value is bytes per second. */
  readonly heavy: readonly Hint[];
  /** Members with many short-lived sessions. The value is sessions per second. */
  readonly shortLived: readonly Hint[];
  /** Members to which sessions keep reconnecting. The value is the count in the last minute. */
  readonly reconnecting: readonly Hint[];
  /** Members at which TLS handshakes keep failing, counted over the last minute. No details are available. */
  readonly unencrypted: readonly Hint[];
  /** The same for failed logins. */
  readonly refused: readonly Hint[];
}

const heavyBytesPerSecond = 3_000_000;
const shortPerSecond = 5;
/** The clients of a restarting member reconnect in less time than this. */
const reconnectMs = 25_000;

function rise(before: ProbeReading, after: ProbeReading, figure: keyof ClientCounts): number | null {
  const was = before[figure];
  const is = after[figure];
  return was === null || is === null || is < was ? null : is - was;
}

const perSecond = (before: ProbeReading, after: ProbeReading, count: number | null): number | null =>
  count === null ? null : (count * 1_000) / Math.max(1, after.at - before.at);

/** A search or a backup by the console is paced and ends by itself, so its reads do not count. */
const sent = (readings: readonly ProbeReading[]): Interval[] =>
  intervalsBetween(readings, (before, after) => {
    const bytes = rise(before, after, 'answerBytes');
    const own = Math.max(0, (after.scannedBytes ?? 0) - (before.scannedBytes ?? 0));
    return perSecond(before, after, bytes === null ? null : Math.max(0, bytes - own));
  });

/** Sessions that stay open belong to clients that are starting, and do not count. */
const shortLived = (readings: readonly ProbeReading[]): Interval[] =>
  intervalsBetween(readings, (before, after) => {
    const opened = rise(before, after, 'connects');
    if (opened === null) return null;
    const stay = Math.max(0, (after.connections ?? 0) - (before.connections ?? 0));
    const refused = Math.max(0, refusedBetween(before, after) ?? 0);
    const brief = opened - (rise(before, after, 'reconnects') ?? 0) - stay - refused;
    return perSecond(before, after, Math.max(0, brief));
  });

/** A rate below this share of the threshold counts as a pause. */
const pauseShare = 0.25;
const sustainedMs = 8_000;
const meanOverMs = 20_000;

/** Returns since when the average rate has reached the threshold. Single intervals fluctuate on a busy machine. */
function sustained(intervals: readonly Interval[], bound: number, now: number): OngoingCondition | null {
  const last = intervals.at(-1);
  if (last === undefined || now - last.to > minuteMs) return null;
  const high = intervals.slice(intervals.findLastIndex(({ value }) => value < bound * pauseShare) + 1);
  if (high.length === 0 || last.to - high[0]!.from < sustainedMs) return null;
  const recent = high.filter(({ to }) => last.to - to < meanOverMs);
  const lengths = recent.reduce((sum, { from, to }) => sum + to - from, 0);
  const value = recent.reduce((sum, one) => sum + one.value * (one.to - one.from), 0) / lengths;
  return value >= bound ? { since: high[0]!.from, value } : null;
}

/** Returns since when something happens in at least every second interval: a client waits between attempts. */
function keepsHappening(intervals: readonly Interval[], now: number): OngoingCondition | null {
  const recent = intervals.filter(({ from }) => now - from <= minuteMs);
  const quiet = recent.findLastIndex(({ value }, index) => value === 0 && recent[index - 1]?.value === 0);
  const [first, ...rest] = recent.slice(quiet + 1);
  if (first === undefined || (rest.at(-1) ?? first).to - first.from < reconnectMs) return null;
  return { since: first.from, value: [first, ...rest].reduce((sum, { value }) => sum + value, 0) };
}

const counted = (readings: readonly ProbeReading[], figure: keyof ClientCounts): Interval[] =>
  intervalsBetween(readings, (before, after) => rise(before, after, figure));

const logins = (readings: readonly ProbeReading[]): Interval[] =>
  intervalsBetween(readings, (before, after) => {
    const failed = rise(before, after, 'failedLogins');
    return failed === null ? null : Math.max(0, failed - (rise(before, after, 'failedHandshakes') ?? 0));
  });

/** Returns the intervals after `from` in which a counter rose on any member, in time order. */
export function recentRises(
  trails: readonly MemberTrail[],
  figure: keyof ClientCounts,
  from: number,
): Interval[] {
  return trails
    .flatMap(({ readings }) => (readings.some((one) => one[figure]) ? counted(readings, figure) : []))
    .filter(({ to, value }) => value > 0 && to > from)
    .sort((left, right) => left.to - right.to);
}

const overdueMs = 30_000;

/** Something that recurs has ended once it is absent for twice its longest recent pause. */
export function isStillRecurring(rises: readonly Interval[], now: number): boolean {
  const last = rises.slice(-4);
  const pauses = last.slice(1).map(({ to }, index) => to - last[index]!.to);
  return last.length > 1 && now - last.at(-1)!.to <= 2 * Math.max(...pauses) + overdueMs;
}

/** Returns since when no reconnect can be due to a member that failed, restarted or changed its role. */
export function steadySince(trails: readonly MemberTrail[]): number {
  const isChange = (before: ProbeReading, after: ProbeReading) =>
    before.role !== after.role ||
    before.elections !== after.elections ||
    (after.uptimeMs ?? Infinity) < (before.uptimeMs ?? 0);
  const changes = trails.flatMap(
    ({ readings }) =>
      readings.findLast((one, index) => index > 0 && isChange(readings[index - 1]!, one))?.at ?? [],
  );
  return Math.max(...changes) + reconnectMs;
}

const rarelyWindowMs = 3 * minuteMs;
const rarelyMin = 3;

/** Finds reconnects that are too rare for `keepsHappening`, for example because the client tries each member in turn. */
function rareReconnects(trails: readonly MemberTrail[], now: number): Hint[] {
  const all = recentRises(trails, 'reconnects', now - rarelyWindowMs);
  if (all.length < rarelyMin) return [];
  const steadyAt = steadySince(trails);
  const rises = all.filter(({ from }) => from >= steadyAt);
  if (rises.length < rarelyMin || rises.at(-1)!.from - rises[0]!.to < reconnectMs / 2) return [];
  const value = rises.reduce((sum, one) => sum + (now - one.to <= minuteMs ? one.value : 0), 0);
  const longestMs = Math.max(...rises.slice(1).map(({ to }, index) => to - rises[index]!.to));
  const isOver = value === 0 || now - rises.at(-1)!.to > longestMs * 1.5;
  return isOver ? [] : [{ member: '', since: rises[0]!.from, value }];
}

const lastMinute = (readings: readonly ProbeReading[], now: number): readonly ProbeReading[] =>
  readings.slice(Math.max(0, readings.findLastIndex(({ at }) => now - at > minuteMs) - 1));

export function clientHints(trails: readonly MemberTrail[], now: number): ClientHints {
  const hints = (find: (readings: readonly ProbeReading[]) => OngoingCondition | null): Hint[] =>
    trails.flatMap(({ name, readings }) => {
      // The last minute decides. Older readings only show since when it has been so.
      const found = find(lastMinute(readings, now)) && find(readings);
      return found === null ? [] : [{ member: name, ...found }];
    });
  const often = hints((readings) => keepsHappening(counted(readings, 'reconnects'), now));
  return {
    heavy: hints((readings) => sustained(sent(readings), heavyBytesPerSecond, now)),
    shortLived: hints((readings) => sustained(shortLived(readings), shortPerSecond, now)),
    reconnecting: often.length > 0 ? often : rareReconnects(trails, now),
    refused: hints((readings) => keepsHappening(logins(readings), now)),
    unencrypted: hints((readings) => keepsHappening(counted(readings, 'failedHandshakes'), now)),
  };
}

/** Returns the keys of the hints that members can give details about. */
export const keysOf = ({ heavy, shortLived: come, reconnecting }: ClientHints): string[] =>
  Object.entries({ heavy, come, returning: reconnecting }).flatMap(([kind, hints]) =>
    hints.map(({ member }) => `${kind} ${member}`),
  );
