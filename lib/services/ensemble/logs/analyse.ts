import type { LogMessage, LogReport } from '@/lib/api/member-logs';
import { localizeKey } from '@/lib/i18n/localize';
import { entriesOf, type LogEntry } from './entries';
import type { KnownMessage, LogCause } from './known-message';
import { logClock, type TimeHints } from './log-time';
import { recognise } from './messages';
import { isLater, isServing, isStart, newestOf } from './runs';

/** Groups the well-known messages of a log, and says which causes they point to. Pure. */

export interface LogClue extends Pick<KnownMessage, 'needs'> {
  readonly at: number;
  readonly cause: LogCause;
  readonly proves: boolean;
  readonly line: string;
  readonly isFatal: boolean;
  /** The member has started again or served since. */
  readonly isPast: boolean;
  /** It is fatal, and the log ends with it or soon after. */
  readonly endsLog: boolean;
  /** Set if a refusal was still being repeated when the log was read. */
  readonly series: { readonly since: number; readonly count: number } | null;
}

export interface LogAnalysis extends Pick<LogReport, 'lines' | 'assumesZone'> {
  readonly messages: readonly (LogMessage & Pick<KnownMessage, 'needs'>)[];
  /** Newest first. */
  readonly clues: readonly LogClue[];
  /** The id in the last line that names its writer. */
  readonly serverId: string | null;
}

interface Found {
  readonly entry: LogEntry;
  readonly known: KnownMessage;
  readonly detail: string | undefined;
}

interface ReadLog extends ReturnType<typeof logClock> {
  readonly readAt: number;
  readonly modifiedAt: number | null;
  readonly starts: readonly LogEntry[];
  readonly lastStart: LogEntry | undefined;
  readonly lastServing: LogEntry | undefined;
  readonly lastDated: LogEntry | undefined;
}

const linesMax = 3;
const lineMax = 600;
const severity = { danger: 0, warn: 1, note: 2 } as const;
/** The lines of one failure are at most this far apart. */
const sameFailureMs = 120_000;
/** A start that is younger may still fail as the earlier ones did. */
const startingMs = 30_000;
/** A longer pause ends a series of one message. */
const seriesGapMs = 30_000;

const shortened = (line: string): string => (line.length > lineMax ? `${line.slice(0, lineMax)}…` : line);

/** Zoodeck's server limits its lines, and the next one counts the events that it left out. */
const eventsOf = ({ message }: LogEntry): number =>
  1 + Number(/ \((\d{1,9}) more like it since the last line\.\)/.exec(message)?.[1] ?? 0);

/** Apache's layout has the id in each line. Zoodeck's server has it in each change of its state. */
const writerOf = ({ line, message }: LogEntry): string | undefined =>
  (/\[myid[:=](\d{1,19})\]/.exec(line) ?? /^server\.(\d{1,19}) [A-Z]+ -> [A-Z]+/.exec(message))?.[1];

const lineOf = ({ entry, detail }: Found): string =>
  [entry.line, ...(detail === undefined ? [] : [detail])].map(shortened).join('\n');

/** An exception that is only a warning elsewhere, such as an unknown host, is fatal below this message. */
const endsProcess = ({ entry, known }: Found): boolean =>
  known.tone === 'danger' || /^[\w ]+, exiting abnormally/.test(entry.message);

/** `all` are the lines of one message, newest first. */
function isOver(all: readonly Found[], log: ReadLog): boolean {
  const { entry, known } = all[0]!;
  const oldest = all.at(-1)!.entry;
  const { lastStart, lastServing } = log;
  if (known.whileServing !== true && lastServing !== undefined && isLater(lastServing, entry)) return true;
  if (!endsProcess(all[0]!) || lastStart === undefined || !isLater(lastStart, entry)) return false;
  const isYoung = Math.abs(log.readAt - (log.timeOf(lastStart) ?? 0)) < startingMs;
  return !(isYoung && log.starts.some((start) => isLater(start, oldest) && isLater(entry, start)));
}

/** Output after the last timestamp may be much newer, as when a container fails at its next start. */
function writtenAt(entry: LogEntry, log: ReadLog): { readonly at: number; readonly isDated: boolean } {
  const { readAt, modifiedAt, lastDated } = log;
  const at = log.timeOf(entry);
  const isTrailing = entry.index > (lastDated?.index ?? -1);
  if (at !== null && (!isTrailing || Math.abs(readAt - at) <= sameFailureMs))
    return { at: Math.min(at, readAt), isDated: entry.time!.hasZone || !log.assumesZone };
  return { at: Math.min(modifiedAt ?? readAt, readAt), isDated: modifiedAt !== null };
}

function seriesOf(all: readonly Found[], { readAt, timeOf }: ReadLog): LogClue['series'] {
  let since = readAt;
  let count = 0;
  for (const { entry } of all) {
    const at = timeOf(entry);
    if (at === null || Math.abs(since - at) > seriesGapMs) break;
    since = at;
    count = count + eventsOf(entry);
  }
  return count === 0 ? null : { since, count };
}

function clueOf(all: readonly Found[], log: ReadLog): LogClue | null {
  const { entry, known } = all[0]!;
  const cause = known.proves ?? known.suggests;
  const isFatal = endsProcess(all[0]!);
  const isPast = isOver(all, log);
  if (cause === undefined || (isPast && !isFatal)) return null;
  const { at, isDated } = writtenAt(entry, log);
  const lastAt = (log.lastDated && log.timeOf(log.lastDated)) ?? at;
  return {
    at,
    cause,
    // A line of unknown age may belong to an earlier incident.
    proves: known.proves !== undefined && isDated && !isPast,
    line: lineOf(all[0]!),
    ...(known.needs !== undefined && { needs: known.needs }),
    isFatal,
    isPast,
    endsLog: isFatal && !isPast && lastAt - (log.timeOf(entry) ?? lastAt) <= sameFailureMs,
    series: known.isRefusal === true ? seriesOf(all, log) : null,
  };
}

/** Leaves out a general message if the same failure has a specific one, or an earlier one that is nearer to its cause. */
function cluesOf(found: readonly Found[], log: ReadLog): LogClue[] {
  const all = [...Map.groupBy(found, ({ known }) => known).values()].flatMap((lines) => {
    const clue = clueOf(lines, log);
    return clue === null ? [] : [{ ...lines[0]!, clue }];
  });
  type Weighed = (typeof all)[number];
  const explains = (other: Weighed, general: Weighed): boolean =>
    other.clue.isFatal &&
    (general.clue.isPast || !other.clue.isPast) &&
    Math.abs(other.clue.at - general.clue.at) <= sameFailureMs &&
    (other.known.isGeneral !== true || isLater(general.entry, other.entry));
  return all
    .filter((one) => one.known.isGeneral !== true || !all.some((other) => explains(other, one)))
    .map(({ clue }) => clue);
}

function messageOf(all: readonly Found[], log: ReadLog): LogAnalysis['messages'][number] {
  const { kind, tone } = all[0]!.known;
  return {
    kind,
    tone,
    needs: all.find(({ known }) => known.needs !== undefined)?.known.needs,
    title: localizeKey(`logs.messages.${kind}.title`),
    meaning: localizeKey(`logs.messages.${kind}.meaning`),
    count: all.reduce((sum, { entry }) => sum + eventsOf(entry), 0),
    lastAt: log.timeOf(all[0]!.entry),
    isPast: isOver(all, log),
    lines: all.slice(0, linesMax).map(lineOf),
  };
}

/** `readAt` is used for lines without a timestamp. */
export function analyseLog(text: string, readAt: number, hints: TimeHints = {}): LogAnalysis {
  const entries = entriesOf(text, readAt);
  const starts = entries.filter(isStart);
  const log: ReadLog = {
    ...logClock(entries, hints),
    readAt,
    modifiedAt: hints.modifiedAt ?? null,
    starts,
    lastStart: newestOf(starts),
    lastServing: newestOf(entries.filter(isServing)),
    lastDated: entries.findLast(({ hasOwnTime }) => hasOwnTime),
  };
  const found = entries
    .flatMap((entry): Found[] => {
      const match = recognise(entry);
      return match === null ? [] : [{ entry, ...match }];
    })
    .sort((one, other) => (isLater(one.entry, other.entry) ? -1 : 1));
  const messages = [...Map.groupBy(found, ({ known }) => known.kind).values()]
    .map((all) => messageOf(all, log))
    .sort(
      (one, other) => Number(one.isPast) - Number(other.isPast) || severity[one.tone] - severity[other.tone],
    );
  const serverId = entries.map(writerOf).findLast(Boolean) ?? null;
  const lines = text.match(/[^\r\n]+/g)?.length ?? 0;
  return { lines, assumesZone: log.assumesZone, messages, clues: cluesOf(found, log), serverId };
}
