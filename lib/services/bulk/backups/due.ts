import type { BackupProblem, BackupRun } from '@/lib/api/backups';

/** When a backup is to be made, and when its absence is a problem. Pure. */

const minuteMs = 60_000;
const firstRetryMs = 10 * minuteMs;
const retryMaxMs = 6 * 60 * minuteMs;
/** A backup may take its time, or wait for another. */
const lateAfterMs = 60 * minuteMs;

export type NotedRun = BackupRun & {
  /** Null where it failed. */
  readonly file: string | null;
  /** The subtrees that it has; null where that was not noted. */
  readonly paths: readonly string[] | null;
};

export interface History {
  /** The last attempt, or null where there was none. */
  readonly last: NotedRun | null;
  /** Attempts in a row that failed, up to the last one. */
  readonly failures: number;
  /** The last that did not fail. */
  readonly lastGood: NotedRun | null;
}

export interface Times {
  after(at: number): number | null;
}

/**
 * The next attempt: the first at once, so that it is seen to work, and others at their time, which may have passed while the
 * console was down. One that failed is tried again sooner, less and less often, and at once after `correctedAt`.
 */
export function dueAt(
  times: Times,
  { last, failures }: History,
  changedAt: number,
  correctedAt = changedAt,
): number | null {
  if (last === null) return changedAt;
  const planned = times.after(Math.max(last.at, changedAt));
  if (failures === 0) return planned;
  if (correctedAt > last.at) return correctedAt;
  const again = last.endedAt + Math.min(retryMaxMs, firstRetryMs * 2 ** (failures - 1));
  return planned === null ? again : Math.min(planned, again);
}

export interface Seen {
  readonly now: number;
  /** When the schedule was last changed, or first seen. */
  readonly changedAt: number;
  /** Since when the console could make it: its start, or that of the backup that is being made. */
  readonly awakeSince: number;
  /** The files in the folder; null where it could not be read. */
  readonly files: readonly { readonly name: string }[] | null;
  readonly folderFault: { readonly message: string; readonly since: number } | null;
}

type Problem = Omit<BackupProblem, 'schedule' | 'name'>;

export function problemOf(times: Times, history: History, seen: Seen): Problem | null {
  const { last, lastGood } = history;
  const { now, files, folderFault } = seen;
  const problem = (kind: Problem['kind'], since: number, message: string | null): Problem => ({
    kind,
    since,
    message,
    lastGoodAt: lastGood?.at ?? null,
  });
  if (last !== null && last.fault !== null) return problem('failed', last.endedAt, last.fault);
  // What should have been made since the last good one; without any, since it was asked for.
  const due = lastGood === null ? seen.changedAt : times.after(Math.max(lastGood.at, seen.changedAt));
  if (due !== null && now - Math.max(due, seen.awakeSince) > lateAfterMs) return problem('late', due, null);
  if (lastGood === null) return null;
  if (folderFault !== null) return problem('gone', folderFault.since, folderFault.message);
  const isThere = files === null || files.some(({ name }) => name === lastGood.file);
  return isThere ? null : problem('gone', lastGood.at, null);
}
