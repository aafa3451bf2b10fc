import type { BackupPart, BackupProblem, BackupRun } from '@/lib/api/backups';
import { minuteMs } from '@/lib/base/duration';
import { isInFuture } from '@/lib/base/clock-history';
import { clock } from '@/lib/config/clock';

/** Decides when a backup is due, and when a missing or incomplete one is a problem. */

const firstRetryMs = 10 * minuteMs;
const retryMaxMs = 6 * 60 * minuteMs;
/** A backup may take a long time, or wait for another one. */
const lateAfterMs = 60 * minuteMs;
/** A backup that was already late when the console started gets less time, or frequent restarts would hide it. */
const catchUpMs = 10 * minuteMs;

export type StoredBackupRun = BackupRun & {
  /** Null if no file was written. A backup whose upload failed has a file. */
  readonly file: string | null;
  /** The subtrees in the backup, or null if they were not recorded. */
  readonly paths: readonly string[] | null;
  /** Set for a new run whose file is consistent at this zxid. */
  readonly zxid?: string | null;
  /** Set for a new run that could not reach its cluster. */
  readonly wasUnreachable?: boolean;
  /** Set for a new run with a file. */
  readonly missing?: readonly BackupPart[] | undefined;
};

export interface BackupRunHistory {
  readonly last: StoredBackupRun | null;
  /** The number of consecutive failures, up to the last attempt. */
  readonly failures: number;
  /** The last successful attempt. */
  readonly lastGood: StoredBackupRun | null;
  /** The last successful attempt that could read everything. */
  readonly lastComplete: StoredBackupRun | null;
}

export interface Times {
  after(at: number): number | null;
}

const unlessFuture = (at: number, now: number): number => (isInFuture(at, now) ? 0 : at);

/**
 * Returns the time of the next attempt. The first is due at once, to show that the schedule works. Later ones are due
 * at their planned time, which may have passed while the console was down. A failed backup is retried with exponential
 * backoff, or at once after `correctedAt`. If the last attempt is in the future, its age is unknown, so one is due at once.
 */
export function dueAt(
  times: Times,
  { last, failures }: BackupRunHistory,
  changedAt: number,
  correctedAt = changedAt,
  now = clock.now(),
): number | null {
  if (last === null) return isInFuture(changedAt, now) ? now : changedAt;
  const planned = times.after(Math.max(last.at, unlessFuture(changedAt, now)));
  if (planned === null && failures === 0) return null;
  if (isInFuture(Math.max(last.at, last.endedAt), now)) return now;
  if (failures === 0) return planned;
  if (unlessFuture(correctedAt, now) > last.at) return correctedAt;
  const retryAt = last.endedAt + Math.min(retryMaxMs, firstRetryMs * 2 ** (failures - 1));
  return planned === null ? retryAt : Math.min(planned, retryAt);
}

export interface ScheduleSnapshot {
  readonly now: number;
  /** When the schedule was last changed, or first seen. */
  readonly changedAt: number;
  /** The console's start time, or that of the running backup. */
  readonly awakeSince: number;
  /** The files in the folder, or null if it could not be read. */
  readonly files: readonly { readonly name: string; readonly at?: number }[] | null;
  readonly folderFault: { readonly message: string; readonly since: number } | null;
}

type Problem = Omit<BackupProblem, 'schedule' | 'name'>;

export function problemOf(times: Times, history: BackupRunHistory, seen: ScheduleSnapshot): Problem | null {
  const { last, lastGood, lastComplete } = history;
  const { now, files, folderFault } = seen;
  const problem = (kind: Problem['kind'], since: number, message: string | null): Problem => ({
    kind,
    since,
    message,
    lastGoodAt: lastComplete?.at ?? null,
  });
  if (last !== null && last.fault !== null) return problem('failed', last.endedAt, last.fault);
  // The first planned time after the last good backup. Without one, the time at which the schedule changed.
  const due =
    lastGood === null
      ? seen.changedAt
      : times.after(Math.max(lastGood.at, unlessFuture(seen.changedAt, now)));
  const awakeSince = unlessFuture(seen.awakeSince, now);
  const allowedMs = due !== null && awakeSince - due > lateAfterMs ? catchUpMs : lateAfterMs;
  if (due !== null && now - Math.max(due, awakeSince) > allowedMs) return problem('late', due, null);
  if (lastGood === null) return null;
  if (folderFault !== null && due !== null) return problem('gone', folderFault.since, folderFault.message);
  // Before a takeover, the other console may have replaced the file with newer ones.
  const exists =
    files?.some(({ name, at = 0 }) => name === lastGood.file || (at > lastGood.at && at <= now)) ?? true;
  // Nothing would replace the deleted file of a manual backup, so the problem would never end.
  if (!exists) return due === null ? null : problem('gone', lastGood.at, null);
  return lastGood.unread === 0 ? null : problem('incomplete', lastGood.endedAt, null);
}
