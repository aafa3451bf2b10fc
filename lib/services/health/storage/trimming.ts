import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { hourMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { waitForLongReaders } from '@/lib/services/core/databases/steps';
import { consoleFolder, fullDisk } from '@/lib/services/core/disk/disk-state';
import { dropOldestSamples } from '@/lib/services/ensemble/metrics/oldest-samples';
import { volumeOf } from '@/lib/store/files/reserve';
import type { Db } from '@/lib/store/sqlite/driver';
import { canShrink, emptyLog, pagesOf, rebuild, shrinkStep } from '@/lib/store/sqlite/pages';
import { logDeletion } from './deletion-log';
import { oldestHistory, type DeletedHistory } from './oldest-history';

/** Deletes the oldest metrics and history in short steps, and returns the freed pages to the file system. */

/** Trimming goes a little below the allowance, so that it does not run in every round. */
const trimTo = 0.95;
const mebibyte = 2 ** 20;
/** A database's log grows to several megabytes between two checkpoints. */
const logRoomBytes = 16 * mebibyte;

/** Deleting writes to the log first, and a full disk has only the reserve for that. */
export async function betweenSteps(db: Db): Promise<void> {
  if (fullDisk() !== null || (volumeOf(consoleFolder())?.freeBytes ?? Infinity) < logRoomBytes) emptyLog(db);
  await setImmediate();
  await waitForLongReaders(db);
}

/** Each of the `units` is deleted as a whole. Returns false if the database is still too large after the last one. */
async function trim(db: Db, bytes: number, units: Iterable<Iterable<void>>): Promise<boolean> {
  if (pagesOf(db).usedBytes <= bytes) return true;
  for (const unit of units) {
    for (const _step of unit) await betweenSteps(db);
    if (pagesOf(db).usedBytes <= bytes * trimTo) return true;
  }
  return pagesOf(db).usedBytes <= bytes;
}

/** The last hour always stays, because the diagnosis and the Overview need it. */
function* oldestMetrics(db: Db, deleted: { samples: number; minutes: number }): Generator<Iterable<void>> {
  for (;;) {
    const step = dropOldestSamples(db, clock.now() - hourMs);
    if (step === null) return;
    deleted[step.table] += step.rows;
    yield [undefined];
  }
}

export function trimMetrics(allowedBytes: number): Promise<boolean> {
  const db = metricsDatabase();
  const deleted = { samples: 0, minutes: 0 };
  return trim(db, allowedBytes, oldestMetrics(db, deleted)).finally(() => {
    if (deleted.samples + deleted.minutes > 0) logDeletion('metrics', { ...deleted, allowedBytes });
  });
}

export function trimHistory(allowedBytes: number): Promise<boolean> {
  const deleted: DeletedHistory = { jobs: [], changes: 0, clientsBefore: null };
  return trim(journalDatabase(), allowedBytes, oldestHistory(deleted)).finally(() => {
    if (deleted.jobs.length + deleted.changes > 0 || deleted.clientsBefore !== null)
      logDeletion('history', { ...deleted, allowedBytes });
  });
}

/** Without `isNeeded`, free pages that new rows will soon reuse stay in the file. */
export async function shrink(db: Db, isNeeded: boolean): Promise<void> {
  const { usedBytes, freeBytes } = pagesOf(db);
  if (freeBytes < (isNeeded ? mebibyte / 4 : Math.max(usedBytes / 4, 16 * mebibyte))) return;
  if (!canShrink(db)) return isNeeded ? rebuildIfSmall(db, 16 * mebibyte) : undefined;
  for (let left = Math.ceil(freeBytes / mebibyte); left > 0 && db.open; left -= 1) {
    shrinkStep(db);
    await betweenSteps(db);
  }
  if (db.open) emptyLog(db);
}

/** A file of an earlier release shrinks only by a rebuild, which blocks. After that it shrinks in steps. */
export function rebuildIfSmall(db: Db, usedBytesMax: number): void {
  const { usedBytes, freeBytes } = pagesOf(db);
  if (canShrink(db) || usedBytes > usedBytesMax || freeBytes < Math.max(usedBytes / 4, mebibyte)) return;
  if ((volumeOf(consoleFolder())?.freeBytes ?? 0) < 2 * usedBytes) return;
  rebuild(db);
  emptyLog(db);
}
