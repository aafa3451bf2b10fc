import type { LogEntry } from './entries';
import { jobOfUnit } from './process-messages';

/** Finds the lines with which a member starts or serves. They show which failures are over. Pure. */

const serving =
  /^(Peer state changed: (leading|following|observing) - broadcast|Have quorum of supporters|Leading epoch \d|(Following|Observing) server \d|Established session 0x|Using checkIntervalMs=)/;

/** None of these is written to stderr, which a command may print out of order. */
const starting =
  /^(Reading configuration from: |binding to port |bound to port |Starting (server|quorum peer)\b|Serving clients at |The data folder is loaded)/;
const started = new RegExp(String.raw`^(Started ${jobOfUnit}|(Starting zookeeper \.\.\. )?STARTED$)`);

export const isServing = ({ message }: LogEntry): boolean => serving.test(message);

export const isStart = ({ message, level }: LogEntry): boolean =>
  starting.test(message) || (level === null && started.test(message));

/** Some sources round their timestamps to seconds. */
const sameTimeMs = 1_000;

/** Timestamps decide if they can, because a journal may be reversed, and two streams may be joined. */
export function isLater(one: LogEntry, other: LogEntry): boolean {
  const left = one.time;
  const right = other.time;
  const areDated = one.hasOwnTime && other.hasOwnTime && left!.hasZone === right!.hasZone;
  return areDated && Math.abs(left!.ms - right!.ms) >= sameTimeMs
    ? left!.ms > right!.ms
    : one.index > other.index;
}

export const newestOf = (entries: readonly LogEntry[]): LogEntry | undefined =>
  entries.length === 0 ? undefined : entries.reduce((newest, one) => (isLater(one, newest) ? one : newest));
