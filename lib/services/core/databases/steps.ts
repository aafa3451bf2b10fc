import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { Db } from '@/lib/store/sqlite/driver';

/** A statement blocks the whole console, so work on a large table is divided into steps. */

/** The number of small rows that one step reads or deletes. */
export const stepRows = 2_000;
/** For rows that are spread over a table or an index, so that each is on a page of its own. */
export const scatteredStepRows = 250;

/** Repeats a step while it returns true, and serves requests in between. It ends early if the database closes. */
export async function inSteps(db: Db, step: () => boolean | void): Promise<void> {
  const slice = new TimeSlice();
  for (let hasMore = true; hasMore && db.open;) {
    hasMore = step() === true;
    await slice.yieldIfDue();
  }
}

/** A little more than the size to which a write-ahead log shrinks. */
const logBytesMax = 10 * 2 ** 20;
const logPollMs = 200;

function isLogHeldBack(db: Db): boolean {
  const [main] = db.prepare<{ file: string }>('PRAGMA database_list').all();
  if (main!.file === '') return false;
  const log = statSync(/*turbopackIgnore: true*/ `${main!.file}-wal`, { throwIfNoEntry: false });
  if ((log?.size ?? 0) <= logBytesMax) return false;
  const [row] = db.prepare<{ log: number; checkpointed: number }>('PRAGMA wal_checkpoint(PASSIVE)').all();
  return row!.checkpointed < row!.log;
}

/**
 * While another process reads the database, as the integrity check and archives do, its write-ahead log only grows. Mass
 * deletions would add gigabytes, and the checkpoint afterwards would block for seconds.
 */
export async function waitForLongReaders(db: Db): Promise<void> {
  while (db.open && isLogHeldBack(db)) await sleep(logPollMs, undefined, { ref: false });
}

/** Like `inSteps`, for steps that write. */
export async function writeInSteps(db: Db, step: () => boolean | void): Promise<void> {
  const slice = new TimeSlice();
  for (let hasMore = true; hasMore && db.open;) {
    hasMore = step() === true;
    await slice.yieldIfDue();
    await waitForLongReaders(db);
  }
}

/**
 * Deletes at most `limit` matching rows, and returns whether there may be more. `key` lists the columns that identify
 * a row.
 */
export function deleteStep(
  db: Db,
  { table, key, where }: { readonly table: string; readonly key: string; readonly where: string },
  values: readonly (string | number)[],
  limit = stepRows,
): boolean {
  const sql = `DELETE FROM ${table} WHERE (${key}) IN (SELECT ${key} FROM ${table} WHERE ${where} LIMIT ${limit})`;
  return db.prepare(sql).run(...values).changes === limit;
}

/** Lists the clusters in a table, including removed ones. It skips through an index that begins with `cluster`. */
export const clustersIn = (table: string): string => `WITH RECURSIVE stored (name) AS (
    SELECT min(cluster) FROM ${table}
    UNION ALL SELECT (SELECT min(cluster) FROM ${table} WHERE cluster > name) FROM stored WHERE name IS NOT NULL)
  SELECT name FROM stored WHERE name IS NOT NULL`;
