import type { LeaderTerm } from '@/lib/api/overview';
import { isSameProcess } from '../readings/member-row';
import type { ProbeReading } from '../readings/reading';
import type { Silence } from '../sources/silence';

/** Derives from the probes why a leader stopped leading, and for how long no write was acknowledged. */

export interface Contact {
  /** The last reading that it answered. */
  readonly last: ProbeReading | null;
  /** The current outage. `since` is the first unanswered probe. */
  readonly now: { readonly since: number; readonly silence: Silence } | null;
  /** The last finished outage. `until` is when the member answered again. */
  readonly past: {
    readonly since: number;
    readonly until: number;
    readonly silence: Silence;
    readonly before: ProbeReading | null;
  } | null;
}

export const noContact: Contact = { last: null, now: null, past: null };

export function contactAfter(contact: Contact, reading: ProbeReading): Contact {
  const { last, now, past } = contact;
  const { silence } = reading;
  if (silence !== undefined) return { last, past, now: now ?? { since: reading.at, silence } };
  if (now === null) return { last: reading, now, past };
  return { last: reading, now: null, past: { ...now, until: reading.at + reading.probeMs, before: last } };
}

type Departure = NonNullable<LeaderTerm['departure']>;
type Why = Pick<Departure, 'cause' | 'silence'>;

const causeOf = (silence: Silence): Why['cause'] =>
  silence === 'refused' ? 'ended' : silence === 'hangs' ? 'hung' : 'cutOff';

/** Whether the member has restarted, or null if it does not report its uptime. */
function isNewProcess(before: ProbeReading | null, after: ProbeReading | null): boolean | null {
  if (before === null || after === null || before.uptimeMs === null || after.uptimeMs === null) return null;
  return !isSameProcess(before, after);
}

/** `led` is the last reading in which the member was leader. Returns null until it has been probed again. */
function diagnose({ last, now, past }: Contact, led: ProbeReading): Why | null {
  if (now !== null) return { cause: causeOf(now.silence), silence: null };
  if (past !== null && past.since > led.at) {
    const isNew = isNewProcess(past.before, last) ?? past.silence === 'refused';
    const answered = past.before ?? led;
    const silence = { leastMs: past.until - past.since, mostMs: past.until - answered.at - answered.probeMs };
    return { cause: isNew ? 'restarted' : causeOf(past.silence), silence };
  }
  if (last === null || last.at <= led.at) return null;
  // A port-forward that moves from the leader to a follower without an uptime can look like this too.
  return { cause: isNewProcess(led, last) === true ? 'restarted' : 'lostQuorum', silence: null };
}

/**
 * The next leader measures from when the followers noticed the loss. They notice a hung leader late, so in that case
 * the gap starts between its last answered probe and the first unanswered one.
 */
function writeGap(
  { now, past }: Contact,
  { cause }: Why,
  {
    led,
    from,
    measured,
  }: { readonly led: ProbeReading; readonly from: number; readonly measured: number | null },
): Departure['withoutWrites'] {
  const most = Math.max(measured ?? 0, from - led.at - led.probeMs);
  if (cause === 'lostQuorum') return measured === null ? null : { leastMs: measured, mostMs: null };
  if (cause !== 'hung' && cause !== 'cutOff' && measured !== null)
    return { leastMs: measured, mostMs: measured };
  const since = now?.since ?? past?.since ?? from;
  return { leastMs: Math.min(most, Math.max(measured ?? 0, from - since)), mostMs: most };
}

/** `from` is when the next leader's term began, and `measured` is the leaderless time that it reports. */
export function departureOf(
  contact: Contact,
  next: { readonly led: ProbeReading; readonly from: number; readonly measured: number | null },
): Departure | null {
  const why = diagnose(contact, next.led);
  return why && { ...why, withoutWrites: writeGap(contact, why, next) };
}
