import { stripVTControlCharacters } from 'node:util';
import { dayMs } from '@/lib/base/duration';

/** Splits a log into entries, in the layouts of ZooKeeper, Kafka, journalctl, dmesg, kubectl, Docker and JSON loggers. Pure. */

export type Level = 'DEBUG' | 'INFO' | 'WARN' | 'ERROR';

export interface Timestamp {
  /** Milliseconds since 1970. Without a zone, as if the clock showed UTC. */
  readonly ms: number;
  readonly hasZone: boolean;
}

export interface LogEntry {
  readonly index: number;
  /** The first line, as written. */
  readonly line: string;
  /** Its own, or else that of the entry before it. */
  readonly time: Timestamp | null;
  readonly hasOwnTime: boolean;
  /** Null for output without a level, such as a fatal error on stderr. */
  readonly level: Level | null;
  /** The first line without timestamp, level, thread and logger. */
  readonly message: string;
  /** The following lines without stack frames, mostly exceptions and their causes. */
  readonly details: string[];
}

const lineMax = 2_000;
const detailsMax = 10;

const timestamp = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(Z| UTC|[+-]\d\d:?\d\d)?/;
const syslogTime = /^\[?(?:[A-Z][a-z]{2} )?([A-Z][a-z]{2}) +(\d\d?) (\d\d:\d\d:\d\d)(?: (\d{4})\])?/;
const months = 'JanFebMarAprMayJunJulAugSepOctNovDec';
/** What kubectl, a container runtime, Compose, syslog or the kernel put before each line, also before those of a stack trace. */
const wrapper = new RegExp(
  [
    String.raw`^(?:\[pod/\S+\] |[\w.-]+ +\| )?(?:`,
    String.raw`(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\S+|[A-Z][a-z]{2} \d{4}-\S+ \S+ \S+) \S+ `,
    String.raw`(?:\(?[\w./-]+\)?\[\d+\]|kernel|systemd|[\w.-]+\.sh|java|zookeeper): `,
    String.raw`|\d{4}-\S+[.,]\d{6,9}(?:Z|[+-]\d\d:\d\d) (?:std(?:out|err) [FP] )?)?`,
    String.raw`(?:\[(?: *\d+\.\d{6}|[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d [\d:]{8} \d{4})\] )?`,
  ].join(''),
);
const header =
  /^(.{0,200}?)(?<![\w./])\[?(TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL) *\]?:?\s+(?:\[.{0,400}?\] +- |[\w.$:@]+ +- |[a-z]\w*\.[\w.$]+: )?/;
/** A frame, or the count of frames that were left out. */
const stackFrame = /^\s+(at |\.\.\. \d+ )/;
const exception = /^(Caused by: |Suppressed: )?([a-z]\w*\.)+[\w$]*(Exception|Error)\b/;

const levels: Readonly<Record<string, Level>> = {
  TRACE: 'DEBUG',
  DEBUG: 'DEBUG',
  INFO: 'INFO',
  WARN: 'WARN',
  WARNING: 'WARN',
  ERROR: 'ERROR',
  FATAL: 'ERROR',
};

function timeIn(text: string): Timestamp | null {
  const [, day, time, fraction = '0', zone] = timestamp.exec(text) ?? [];
  if (day === undefined) return null;
  const offset = zone?.replace(' UTC', 'Z').replace(/^([+-]\d\d)(\d\d)$/, '$1:$2') ?? 'Z';
  const ms = Date.parse(`${day}T${time}.${fraction.padEnd(3, '0').slice(0, 3)}${offset}`);
  return ms > 0 ? { ms, hasZone: zone !== undefined } : null;
}

/** Syslog names no year, so the time is in the latest year in which it has passed in some zone. */
function syslogTimeIn(text: string, readAt: number): Timestamp | null {
  const [, month = '?', day, time, year] = syslogTime.exec(text) ?? [];
  if (!months.includes(month)) return null;
  const inYear = (one: number): number =>
    Date.UTC(one, months.indexOf(month) / 3, Number(day)) + Date.parse(`1970-01-01T${time}Z`);
  const latest = new Date(readAt + dayMs).getUTCFullYear();
  const ms = inYear(year === undefined ? latest - Number(inYear(latest) > readAt + dayMs) : Number(year));
  return ms > 0 ? { ms, hasZone: false } : null;
}

/** Returns the time as a container runtime writes it before each line. */
const runtimeTime = (ms: number | undefined): string =>
  ms === undefined ? '' : new Date(ms).toISOString().replace('Z', '000000Z ');

/** Rewrites a line of a JSON logger, of journalctl, or of Docker's log files, as plain lines. */
function fromJson(line: string): string[] | null {
  let record: unknown;
  try {
    record = JSON.parse(line) as unknown;
  } catch {
    return null;
  }
  const field = (...names: string[]): string =>
    names
      .map((name): unknown => Reflect.get(Object(record), name))
      .find((value) => typeof value === 'string') ?? '';
  const time = field('@timestamp', 'timestamp', 'time');
  if (field('log') !== '') return [runtimeTime(timeIn(time)?.ms) + field('log').trimEnd()];
  const journalAt = new Date(Number(field('__REALTIME_TIMESTAMP').slice(0, -3)));
  if (journalAt.getTime() > 0)
    return field('MESSAGE')
      .split('\n')
      .map((part) => runtimeTime(journalAt.getTime()) + part);
  const first = [time, field('level', 'log.level', 'severity').toUpperCase(), field('message', 'msg')];
  return [first.join(' '), ...field('stack_trace', 'error.stack_trace', 'exception').split('\n')];
}

function* linesOf(text: string): Generator<string> {
  for (const line of text.replaceAll('\ufeff', '').split(/\r\n?|\n/)) {
    for (const plain of (line.trimStart().startsWith('{') ? fromJson(line) : null) ?? [line])
      yield stripVTControlCharacters(plain.slice(0, lineMax));
  }
}

export function entriesOf(text: string, readAt: number): LogEntry[] {
  const entries: LogEntry[] = [];
  for (const line of linesOf(text)) {
    const [outer = ''] = wrapper.exec(line) ?? [];
    const own = line.slice(outer.length);
    if (own.trim() === '' || stackFrame.test(own)) continue;
    const last = entries.at(-1);
    if (last !== undefined && exception.test(own.trimStart())) {
      if (last.details.length < detailsMax) last.details.push(own.trim());
      continue;
    }
    // Zoodeck's server names the invalid setting on the next line.
    if (last?.line.endsWith(' cannot be used:') === true && own.startsWith('  ')) {
      entries[last.index] = { ...last, line: `${last.line} ${own.trim()}` };
      continue;
    }
    const [head = '', before = '', level = ''] = header.exec(own) ?? [];
    const times = [timeIn(before), timeIn(outer), syslogTimeIn(outer, readAt)];
    const time = times.find((one) => one?.hasZone) ?? times.find((one) => one !== null) ?? null;
    entries.push({
      index: entries.length,
      line,
      time: time ?? last?.time ?? null,
      hasOwnTime: time !== null,
      level: levels[level] ?? null,
      message: own.slice(head.length).trimEnd(),
      details: [],
    });
  }
  return entries;
}
