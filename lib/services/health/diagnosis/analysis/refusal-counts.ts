import { minuteMs } from '@/lib/base/duration';
import {
  intervalsBetween,
  recurringCondition,
  type Interval,
} from '@/lib/services/core/probes/readings/intervals';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** No counter shows that a member refuses clients that have seen a newer zxid. This derives a lower bound. Pure. */

type Counter = 'connects' | 'reconnects' | 'updateCount' | 'readCount' | 'packetsReceived' | 'packetsSent';

/** On a busier member, replies that are on their way may explain the difference. */
const unansweredShare = 0.1;
const countMin = 5;
/** A member that lags behind the others refuses their clients only for a moment. */
const lastingMs = 20_000;

/** NaN if a value is missing, or the counter was reset. */
function rise(before: ProbeReading, after: ProbeReading, counter: Counter): number {
  const count = (after[counter] ?? NaN) - (before[counter] ?? NaN);
  return count < 0 ? NaN : count;
}

/** Each new session is a transaction. */
function transactions({ zxid: from }: ProbeReading, { zxid: to }: ProbeReading): number {
  if (from === null || to === null || BigInt(to) < BigInt(from)) return NaN;
  return Math.min(Number(BigInt(to) - BigInt(from)), Number.MAX_SAFE_INTEGER);
}

/** Connect requests that neither resumed nor opened a session. */
function unaccepted(before: ProbeReading, after: ProbeReading): number {
  const opened = Math.min(transactions(before, after), rise(before, after, 'updateCount'));
  const count = rise(before, after, 'connects') - rise(before, after, 'reconnects') - opened;
  // A local session is no transaction, but it counts as a read when it opens and when it closes.
  const local = after.role === 'standalone' ? 0 : Math.floor(rise(before, after, 'readCount') / 2);
  return Math.max(count - local, Math.min(count, 0));
}

/** Packets without a reply. Some clients do not wait for the reply when they close a session, which is a transaction. */
function unanswered(before: ProbeReading, after: ProbeReading): number {
  const received = rise(before, after, 'packetsReceived');
  const count = received - rise(before, after, 'packetsSent') - transactions(before, after);
  return count < received * unansweredShare ? Math.min(count, 0) : count;
}

/** Returns null if the readings cannot show it. A member that has waiting requests may still answer them. */
export function refusedBetween(before: ProbeReading, after: ProbeReading): number | null {
  const isComparable =
    before.role === after.role &&
    after.role !== 'readOnly' &&
    after.productName !== 'ClickHouse Keeper' &&
    before.outstanding === 0 &&
    after.outstanding === 0;
  if (!isComparable) return null;
  const count = after.connects === null ? unanswered(before, after) : unaccepted(before, after);
  return Number.isNaN(count) ? null : count;
}

export interface CountedRefusals {
  readonly since: number;
  /** In the last minute. */
  readonly count: number;
  /** They have gone on for long enough to be a problem. */
  readonly isLasting: boolean;
  /** The member counts connect requests, so nothing else explains them. */
  readonly isCertain: boolean;
}

/** Returns the refusals in the readings after `from`, or null if there is no sign of any. */
export function countedRefusals(
  readings: readonly ProbeReading[],
  from: number,
  least = countMin,
): CountedRefusals | null {
  const last = readings.at(-1);
  if (last === undefined) return null;
  const after = (at: number): Interval[] =>
    intervalsBetween(readings.slice(readings.findLastIndex((one) => one.at < at) + 1), refusedBetween);
  const recent = after(Math.max(from, last.at - minuteMs));
  const first = recent.findIndex(({ value }) => value > 0);
  // The counters are not read at one instant, so the next interval may take a surplus back.
  const count = recent.slice(first).reduce((sum, { value }) => sum + value, 0);
  if (first < 0 || count < least) return null;
  // Without a count of connect requests, the replies of the last interval may still be on their way.
  if (last.connects === null && first === recent.length - 1) return null;
  const all = after(from);
  const ongoing = recurringCondition(all, (value) => value > 0, last.at, 1);
  if (ongoing === null) return null;
  const seen = all.filter(({ from: at, value }) => value > 0 && at >= ongoing.since);
  const isLasting = seen.length >= 3 && seen.at(-1)!.to - ongoing.since >= lastingMs;
  return { since: ongoing.since, count, isLasting, isCertain: last.connects !== null };
}
