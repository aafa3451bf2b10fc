import type { Db } from '@/lib/store/sqlite/driver';
import { countWithin } from '../databases/within-bytes';

/** Chooses the entries that the journal deletes next, in batches that do not block the console. */

const batchEntriesMax = 200;
/** The entries of a job are next to each other, so deleting them touches fewer pages. */
const batchItemsMax = 1_000;
/** The size limit for a batch of entries. */
export const batchBytesMax = 16 * 1_048_576;

interface SizedEntry {
  readonly id: number;
  readonly bytes: number;
}

const withinBatch = (rows: SizedEntry[]): SizedEntry[] => rows.slice(0, countWithin(rows, batchBytesMax));

/** Returns the oldest listed entries, until they add up to both amounts or fill a batch. */
export function oldestListed(
  db: Db,
  wanted: { readonly bytes: number; readonly entries: number },
): SizedEntry[] {
  const select = db.prepare<SizedEntry>('SELECT id, bytes FROM changes WHERE head = 1 ORDER BY id LIMIT ?');
  // Always keep the newest entry, because its change is in progress.
  const rows = withinBatch(select.all(batchEntriesMax + 1).slice(0, -1));
  let bytes = 0;
  const last = rows.findIndex(
    (row, index) => (bytes += row.bytes) >= wanted.bytes && index + 1 >= wanted.entries,
  );
  return last < 0 ? rows : rows.slice(0, last + 1);
}

/** Returns the ids of a batch of a job's per-znode entries. */
export function oldestOfJob(db: Db, job: string): number[] {
  const select = db.prepare<SizedEntry>(
    'SELECT id, bytes FROM changes WHERE head = 0 AND job = ? ORDER BY id LIMIT ?',
  );
  return withinBatch(select.all(job, batchItemsMax)).map(({ id }) => id);
}

/** Returns the oldest other job with per-znode entries. A resumed job may be the oldest itself, with too many to step over. */
export function oldestJobBut(db: Db, job: string): string | undefined {
  const first = db.prepare<{ job: string }>(
    'SELECT job FROM changes WHERE head = 0 AND id > ? ORDER BY id LIMIT 1',
  );
  const jobAfter = (id: number): string | undefined => first.get(id)?.job;
  const oldest = jobAfter(0);
  if (oldest !== job) return oldest;
  return jobAfter(db.prepare<SizedEntry>('SELECT max(id) AS id FROM changes WHERE job = ?').get(job)!.id);
}
