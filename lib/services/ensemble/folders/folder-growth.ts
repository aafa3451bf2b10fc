import type { FolderSeries } from '@/lib/api/measures';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { FolderRow } from './folder-store';
import { totalBytes } from './reported-sizes';

/** Decides from a member's stored sizes whether its data folders only grow. Pure. */

export interface FolderGrowth {
  readonly member: string;
  /** The last reading before the first increase. */
  readonly since: number;
  /** The newest reading. */
  readonly seen: number;
  /** The size of both folders together. */
  readonly bytes: number;
  readonly bytesPerDay: number;
  /** The folder that grew more. */
  readonly folder: FolderSeries;
  /** False if the growth is slow, if the folders were small a day ago, or if earlier purges were this far apart. */
  readonly needsAction: boolean;
}

const mib = 1_048_576;
const logStepBytes = 64 * mib;
/** A longer gap could hide a purge and the growth that made up for it. */
export const evidenceGapMs = hourMs;
/** A daily purge needs another reading or two to show. */
export const growsMs = dayMs + 20 * minuteMs;
/** A daily cron job is an hour late when daylight saving time ends. */
const growsAfterPurgeMs = dayMs + 2 * hourMs;
/** Growth counts if it recurs in as many periods as a day has, so that one import or restart is not a trend. */
const period = { ms: 6 * hourMs, count: 4, bytesMin: mib };
/** ZooKeeper's default. A member that retains more, or writes very large logs, can be reported until its first purge removes a file. */
const retainedSnapshots = 3;
/** Slower growth needs no action until it adds up to `slow.bytes`. */
const slow = { bytesPerDay: 2 * logStepBytes, bytes: 1_024 * mib };
/** Purges that are further apart than a week are not taken for a schedule. */
const scheduleMaxMs = 8 * dayMs;

const shrank = (before: FolderRow, after: FolderRow): boolean =>
  after.dataDirSize < before.dataDirSize || after.dataLogSize < before.dataLogSize;

/** Returns the rows since the last purge or gap, and the times of all purges. */
function lastRun(rows: readonly FolderRow[]): { run: FolderRow[]; purges: number[] } {
  const purges: number[] = [];
  let start = 0;
  for (let index = 1; index < rows.length; index += 1) {
    const before = rows[index - 1]!;
    const after = rows[index]!;
    const isPurge = shrank(before, after);
    if (isPurge) purges.push(after.at);
    if (isPurge || after.at - before.seen > evidenceGapMs || after.isShared !== before.isShared)
      start = index;
  }
  return { run: rows.slice(start), purges };
}

/** Whether these rows have a purge or a gap. If the rows of the last `growsMs` do, older ones need not be read. */
export const isInterrupted = (rows: readonly FolderRow[]): boolean => lastRun(rows).run.length < rows.length;

function periodsWithGrowth(run: readonly FolderRow[]): number {
  const added = new Map<number, number>();
  for (let index = 1; index < run.length; index += 1) {
    const key = Math.floor((run[index]!.at - run[1]!.at) / period.ms);
    added.set(key, (added.get(key) ?? 0) + totalBytes(run[index]!) - totalBytes(run[index - 1]!));
  }
  return [...added.values()].filter((bytes) => bytes >= period.bytesMin).length;
}

/** Whether the next purge is not overdue, judging by the longest of the last intervals. */
function isOnSchedule(purges: readonly number[], now: number): boolean {
  const recent = purges.slice(-4);
  const intervals = recent.slice(1).map((at, index) => at - recent[index]!);
  const longest = Math.max(0, ...intervals.filter((ms) => ms <= scheduleMaxMs));
  return longest > 0 && now - recent.at(-1)! <= longest * 1.25;
}

/** `rows` are in time order. `snapshotBytes` estimates a snapshot of the current tree. */
export function folderGrowth(rows: readonly FolderRow[], snapshotBytes: number): FolderGrowth | null {
  const { run: whole, purges } = lastRun(rows);
  const firstIncrease = whole.findIndex((row) => totalBytes(row) > totalBytes(whole[0]!));
  if (firstIncrease < 0) return null;
  const run = whole.slice(firstIncrease - 1);
  const first = run[0]!;
  const last = run.at(-1)!;
  const elapsedMs = last.seen - first.seen;
  if (elapsedMs <= (purges.length > 0 ? growsAfterPurgeMs : growsMs)) return null;
  // A purge keeps this much, so a new ensemble or a growing tree gains it even if purging works.
  const retainedBytes = retainedSnapshots * snapshotBytes + (retainedSnapshots + 1) * logStepBytes;
  const grown = totalBytes(last) - totalBytes(first);
  if (grown <= retainedBytes || periodsWithGrowth(run) < period.count) return null;
  const bytesPerDay = Math.round((grown * dayMs) / elapsedMs);
  const isLog = last.dataLogSize - first.dataLogSize > last.dataDirSize - first.dataDirSize;
  // Until the folders exceeded that size, a daily purge may have run and found nothing to remove.
  const exceededAt = run.find((row) => totalBytes(row) > retainedBytes)!.at;
  const isNew = exceededAt > first.at && last.seen - exceededAt <= growsAfterPurgeMs;
  const isSlow = bytesPerDay < slow.bytesPerDay && grown < slow.bytes;
  return {
    member: last.member,
    since: first.seen,
    seen: last.seen,
    bytes: totalBytes(last),
    bytesPerDay,
    folder: isLog ? 'dataLogSize' : 'dataDirSize',
    needsAction: !isSlow && !isNew && !isOnSchedule(purges, last.seen),
  };
}
