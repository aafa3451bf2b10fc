import 'server-only';

import { groupBy } from '@/lib/base/group-by';
import { minuteMs } from '@/lib/base/duration';
import { mergeEvery, mergeMinutes, type SampleRow } from './fields';
import { storedSample, storedText } from './stored-sample';
import type { Db } from '@/lib/store/sqlite/open';

/**
 * Stores raw samples for a day, one row per minute for two days, and one per five minutes for a week. Coarser rows are
 * derived from stored ones after their interval ends, so a restart loses nothing. Each round does a bounded amount of
 * work, so catching up after an upgrade or a long pause takes several rounds.
 */

export const samplesKeptMs = 24 * 3_600_000;
export const minutesKeptMs = 2 * 86_400_000;
export const coarseKeptMs = 7 * 86_400_000;
export const coarseMs = 5 * minuteMs;

const rollUpBatchMs = 5 * minuteMs;
const coarsenBatchMs = 4 * coarseMs;
const pruneBatchMs = 15 * minuteMs;
/** Tolerates the small backward clock adjustments that happen all the time. */
const futureMs = 5 * minuteMs;

type Table = 'samples' | 'minutes';

interface StoredRow {
  readonly cluster: string;
  readonly member: string;
  readonly at: number;
  readonly fields: string;
}

function rowOf(stored: StoredRow): SampleRow {
  return { at: stored.at, member: stored.member, sample: storedSample(stored.fields) };
}

export class SampleStore {
  /** Rows before this time are already coarse. Null until it has been looked up. */
  private coarseTo: number | null = null;

  constructor(private readonly db: Db) {}

  add(cluster: string, rows: readonly SampleRow[]): void {
    if (rows.length > 0) this.db.transaction(() => this.insert('samples', cluster, rows))();
  }

  private insert(table: Table, cluster: string, rows: readonly SampleRow[]): void {
    const statement = this.db.prepare(
      `INSERT OR REPLACE INTO ${table} (cluster, member, at, fields) VALUES (?, ?, ?, ?)`,
    );
    for (const { member, at, sample } of rows) statement.run(cluster, member, at, storedText(sample));
  }

  /** Returns raw samples in time order. */
  samples(cluster: string, from: number, to: number): SampleRow[] {
    return this.select('samples', cluster, from, to);
  }

  /** Returns per-minute rows (coarser if old) in time order. The newest are computed from raw samples. */
  minutes(cluster: string, from: number, to: number): SampleRow[] {
    const unrolledFrom = this.rolledUpTo();
    const rolled = this.select('minutes', cluster, from, to);
    return [...rolled, ...mergeMinutes(this.samples(cluster, Math.max(from, unrolledFrom), to))];
  }

  private select(table: Table, cluster: string, from: number, to: number): SampleRow[] {
    const rows = this.db
      .prepare(
        `SELECT cluster, member, at, fields FROM ${table} WHERE cluster = ? AND at >= ? AND at <= ? ORDER BY at, member`,
      )
      .all(cluster, from, to) as StoredRow[];
    return rows.map(rowOf);
  }

  /** Returns all clusters' rows in time order. */
  private between(table: Table, from: number, until: number): Map<string, StoredRow[]> {
    const rows = this.db
      .prepare(`SELECT cluster, member, at, fields FROM ${table} WHERE at >= ? AND at < ? ORDER BY at`)
      .all(from, until) as StoredRow[];
    return groupBy(rows, (row) => row.cluster);
  }

  private firstAt(table: Table, from: number): number | null {
    const row = this.db.prepare(`SELECT MIN(at) AS at FROM ${table} WHERE at >= ?`).get(from);
    return (row as { at: number | null }).at;
  }

  /** Samples before this time have been rolled up into `minutes`. */
  private rolledUpTo(): number {
    const row = this.db.prepare('SELECT MAX(at) AS at FROM minutes').get() as { at: number | null };
    return row.at === null ? 0 : row.at + minuteMs;
  }

  rollUp(now: number): void {
    const cutoff = Math.floor(now / minuteMs) * minuteMs;
    const first = this.firstAt('samples', Math.max(this.rolledUpTo(), cutoff - samplesKeptMs));
    if (first === null) return;
    const from = Math.floor(first / minuteMs) * minuteMs;
    this.db.transaction(() => {
      for (const [cluster, rows] of this.between('samples', first, Math.min(cutoff, from + rollUpBatchMs)))
        this.insert('minutes', cluster, mergeMinutes(rows.map(rowOf)));
    })();
  }

  /** Merges every five old per-minute rows into one. */
  coarsen(now: number): void {
    const cutoff = Math.floor((now - minutesKeptMs) / coarseMs) * coarseMs;
    this.coarseTo ??= this.firstFine();
    const first = this.firstAt('minutes', this.coarseTo);
    if (first === null || first >= cutoff) return;
    const from = Math.floor(first / coarseMs) * coarseMs;
    const until = Math.min(cutoff, from + coarsenBatchMs);
    this.db.transaction(() => {
      const clusters = this.between('minutes', from, until);
      this.db.prepare('DELETE FROM minutes WHERE at >= ? AND at < ?').run(from, until);
      for (const [cluster, rows] of clusters)
        this.insert('minutes', cluster, mergeEvery(rows.map(rowOf), coarseMs));
    })();
    this.coarseTo = until;
  }

  /** Coarse rows are at multiples of `coarseMs`, so the first other row is where merging continues. */
  private firstFine(): number {
    const row = this.db.prepare('SELECT at FROM minutes WHERE at % ? != 0 ORDER BY at LIMIT 1').get(coarseMs);
    return Math.floor(((row as { at: number } | undefined)?.at ?? 0) / coarseMs) * coarseMs;
  }

  /** Deletes expired rows, and future rows from a clock that ran ahead, which would hide new samples. */
  prune(now: number): void {
    for (const [table, keptMs] of [
      ['samples', samplesKeptMs],
      ['minutes', coarseKeptMs],
    ] as const) {
      const oldest = this.firstAt(table, 0);
      if (oldest === null) continue;
      const until = Math.min(now - keptMs, oldest + pruneBatchMs);
      this.db.prepare(`DELETE FROM ${table} WHERE at < ?`).run(until);
      this.db.prepare(`DELETE FROM ${table} WHERE at > ?`).run(now + futureMs);
    }
  }

  oldest(cluster: string): number | null {
    const first = (table: Table) =>
      (
        this.db.prepare(`SELECT MIN(at) AS at FROM ${table} WHERE cluster = ?`).get(cluster) as {
          at: number | null;
        }
      ).at;
    const times = [first('samples'), first('minutes')].filter((at) => at !== null);
    return times.length === 0 ? null : Math.min(...times);
  }
}
