import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import type { Db } from '@/lib/store/sqlite/driver';
import { periodMs } from './sample-store';

/** Deletes old metrics to meet the disk budget. Raw samples go first, because the per-minute rows cover the same time. */

const stepRows = 2_000;

/** Deletes a few of the oldest periods that end before `keptFrom`. Returns null if there are none. */
export function dropOldestSamples(
  db: Db,
  keptFrom: number,
): { table: 'samples' | 'minutes'; rows: number } | null {
  for (const table of ['samples', 'minutes'] as const) {
    const [row] = db
      .prepare<{ period: number }>(`SELECT period FROM ${table} ORDER BY period LIMIT 1 OFFSET ${stepRows}`)
      .all();
    const last = Math.min(row?.period ?? Infinity, Math.floor(keptFrom / periodMs[table]) - 1);
    const rows = db.prepare(`DELETE FROM ${table} WHERE period <= ?`).run(last).changes;
    if (rows > 0) return { table, rows };
  }
  return null;
}

/** Whether the budget has deleted raw samples after this time, so that only the minutes have all of it. */
export function lacksSamplesAfter(db: Db, from: number): boolean {
  const { first } = db.prepare<{ first: number | null }>('SELECT MIN(period) AS first FROM samples').get()!;
  if (first === null) return false;
  const minutes = db.prepare('SELECT 1 FROM minutes WHERE period >= ? AND period < ? LIMIT 1');
  return (
    minutes.get(Math.floor(from / minuteMs), Math.floor((first * periodMs.samples) / minuteMs)) !== undefined
  );
}
