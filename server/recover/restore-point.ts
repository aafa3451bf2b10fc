import { existsSync } from 'node:fs';
import path from 'node:path';
import {
  describeSpan,
  offsetAt,
  readSpan,
  readSpans,
  spanFileName,
  spansWith,
  type HistorySpan,
  type SpanPoint,
} from '@/lib/data/history/spans';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import { rebuiltEpochsMin } from '@/server/source/epoch-end';
import { readLogs } from '@/server/source/logs';
import { SourceError, timeText, type Point, type ServerFiles } from '@/server/source/source';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import { skippedBetween } from '@/server/storage/jumps';

/** Finds the snapshots and logs of a recorder that have a point in time. Times are by the console's clock. */

export interface RecordedPoint {
  readonly source: ServerFiles;
  /** Undefined for the end of the logs. */
  readonly at: Point | undefined;
  /** The highest zxid in any span. */
  readonly newestZxid: bigint;
  /** The end of the newest span. */
  readonly newestMs: number;
  /** This span and those after it, whose transactions are lost too. */
  readonly spans: readonly HistorySpan[];
}

/** The recorder does not have exactly one state at the requested point. */
export class RecordingGapError extends SourceError {
  constructor(
    message: string,
    readonly lastReachableZxid: bigint | null = null,
  ) {
    super(message);
  }
}

/** The root, and /zookeeper with its two children. */
const reservedZnodes = 4;

/** Returns the last transaction at `point`, which must be in the span, and its time. */
export function transactionAt(span: HistorySpan, point: Point): SpanPoint {
  const isReached = ({ zxid, atMs }: SpanPoint): boolean =>
    'zxid' in point ? zxid <= point.zxid : atMs <= point.timeMs;
  let last: SpanPoint = span.bases.findLast(isReached) ?? span.bases[0]!;
  readLogs(listLogs(span.folder), last.zxid, ({ zxid, timeMs }) => {
    const next = { zxid, atMs: timeMs + offsetAt(span.offsets, zxid) };
    if (!isReached(next) || (span.ending !== null && zxid > span.end.zxid)) return false;
    last = next;
    return true;
  });
  return { zxid: last.zxid, atMs: last.atMs };
}

/** Leaves out the snapshots that may have traces of transactions after `zxid`. */
function filesUpTo(span: HistorySpan, zxid: bigint | null, name: string): ServerFiles {
  const snapshots = listSnapshots(span.folder).filter(
    (file) => zxid === null || span.bases.some((base) => base.snapshot === file.zxid && base.zxid <= zxid),
  );
  return { kind: 'folder', path: name, snapshots, logs: listLogs(span.folder) };
}

/** Accepts the recorder's folder, its `tree`, or the folder of one span. */
function spansIn(given: string): HistorySpan[] {
  if (existsSync(path.join(given, spanFileName))) return [readSpan(given) ?? []].flat();
  return readSpans(existsSync(path.join(given, 'tree')) ? path.join(given, 'tree') : given);
}

const listOf = (spans: readonly HistorySpan[]): string =>
  spans
    .map((span) => `\n  ${describeSpan(span)}, ${span.end.znodes ?? '?'} znodes, in ${span.folder}`)
    .join('');

function newestSpan(given: string, spans: readonly HistorySpan[]): HistorySpan {
  const newest = spans.at(-1)!;
  const isRebuiltFrom = ({ end }: HistorySpan): boolean =>
    epochOf(newest.end.zxid) - epochOf(end.zxid) >= rebuiltEpochsMin &&
    (newest.end.znodes ?? 0) > reservedZnodes;
  const replaced = spans.slice(0, -1).findLast((span) => span.ending === 'replaced' && !isRebuiltFrom(span));
  if (replaced === undefined) return newest;
  const time = timeText(replaced.end.atMs);
  throw new RecordingGapError(
    `The tree recorded in ${given} was replaced by another or an older one after ${time}, as when empty members elect a leader. ` +
      `Choose a point with --at, such as --at ${time} for the last state before that, or name one of these folders:${listOf(spans)}`,
  );
}

function spanAt(given: string, spans: readonly HistorySpan[], at: Point): HistorySpan {
  const asked = 'zxid' in at ? formatZxid(at.zxid) : timeText(at.timeMs);
  const found = spansWith(spans, at);
  const isSameHistory = found.slice(0, -1).every(({ ending }) => ending === 'gap');
  if (found.length > 0 && isSameHistory) return found.at(-1)!;
  if (found.length > 0)
    throw new RecordingGapError(
      `${given} has ${found.length} different histories with ${asked}. Name the folder of one of them:${listOf(found)}`,
    );
  const before = spans.findLast(({ end }) => ('zxid' in at ? end.zxid < at.zxid : end.atMs < at.timeMs));
  // The logs of the current span may be longer than its stored end. The loader checks that.
  if (before?.ending === null) return before;
  const last =
    before === undefined ? '' : ` The last reachable zxid before it is ${formatZxid(before.end.zxid)}.`;
  throw new RecordingGapError(
    `${given} does not have the state at ${asked}.${last} It has:${listOf(spans)}`,
    before?.end.zxid,
  );
}

/** A span has no gap unless its files were damaged. Then a time after the last readable transaction is unknown. */
function zxidAtTime(span: HistorySpan, timeMs: number): bigint {
  const { zxid, atMs } = transactionAt(span, { timeMs });
  let isFollowed = false;
  readLogs(listLogs(span.folder), zxid, (_, jump) => {
    isFollowed = jump === null || (!jump.isAfterDamage && skippedBetween(jump.last, jump.next) <= 1n);
    return false;
  });
  if (isFollowed || atMs >= timeMs || zxid >= span.end.zxid) return zxid;
  throw new RecordingGapError(
    `The logs in ${span.folder} are missing or damaged before ${timeText(timeMs)}. The last reachable zxid is ${formatZxid(zxid)}.`,
    zxid,
  );
}

/** Returns null if `given` is not a recorder's folder, or is from a release before 0.5. */
export function findRecordedPoint(given: string, at: Point | undefined): RecordedPoint | null {
  const spans = spansIn(given);
  if (spans.length === 0) return null;
  const span = at === undefined ? newestSpan(given, spans) : spanAt(given, spans, at);
  const others = {
    newestZxid: spans.reduce((newest, { end }) => (end.zxid > newest ? end.zxid : newest), 0n),
    newestMs: spans.at(-1)!.end.atMs,
    spans: spans.slice(spans.indexOf(span)),
  };
  if (at === undefined && span.ending === null)
    return { source: filesUpTo(span, null, given), at, ...others };
  if (at !== undefined && 'timeMs' in at && at.timeMs > span.end.atMs) {
    const timeMs = at.timeMs - offsetAt(span.offsets, span.end.zxid);
    const hasLogs = transactionAt(span, at).zxid > span.bases[0]!.snapshot;
    if (hasLogs) return { source: filesUpTo(span, null, given), at: { timeMs }, ...others };
  }
  const zxid = at === undefined ? span.end.zxid : 'zxid' in at ? at.zxid : zxidAtTime(span, at.timeMs);
  return { source: filesUpTo(span, zxid, given), at: { zxid }, ...others };
}
