import 'server-only';
import { dayMs, hourMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { coarsen, loadSummary, type LoadPeriod, type TimeRange } from './periods';
import { clustersIn, deleteStep, inSteps } from '@/lib/services/core/databases/steps';

/** Stores summaries for a week, as long as the charts' samples. After six hours, adjacent ones are joined. */

export type LoadKind = 'clients' | 'paths';
const kinds: readonly LoadKind[] = ['clients', 'paths'];

const keptMs = 7 * dayMs;
const pageRows = 500;
const fineMs = 6 * hourMs;

type Row = [began: number, ended: number, summary: string];

const periodOf = ([from, to, summary]: Row): LoadPeriod => ({
  ...parseStored(loadSummary, summary, 'summary of the load'),
  from,
  to,
});

export class LoadStore {
  constructor(private readonly db: Db) {}

  /** Replaces the rows that it overlaps, which are from a clock that was ahead. */
  add(cluster: string, kind: LoadKind, period: LoadPeriod): void {
    this.db
      .prepare(
        'DELETE FROM loadPeriods WHERE cluster = ? AND kind = ? AND ended > ? AND (began < ? OR ended = ?)',
      )
      .run(cluster, kind, period.from, period.to, period.to);
    this.insert(cluster, kind, period);
  }

  private insert(cluster: string, kind: LoadKind, { from, to, ...summary }: LoadPeriod): void {
    this.db
      .prepare('INSERT INTO loadPeriods (cluster, kind, ended, began, summary) VALUES (?, ?, ?, ?, ?)')
      .run(cluster, kind, to, from, JSON.stringify(summary));
  }

  private remove(cluster: string, kind: LoadKind, { from, to }: TimeRange): void {
    this.db
      .prepare('DELETE FROM loadPeriods WHERE cluster = ? AND kind = ? AND ended > ? AND ended <= ?')
      .run(cluster, kind, from, to);
  }

  private rows(cluster: string, kind: LoadKind, { from, to }: TimeRange, limit = -1): Row[] {
    return this.db
      .prepare<Row>(
        `SELECT began, ended, summary FROM loadPeriods
         WHERE cluster = ? AND kind = ? AND ended > ? AND began < ? ORDER BY ended LIMIT ?`,
      )
      .raw()
      .all(cluster, kind, from, to, limit);
  }

  /** Returns the periods that overlap a range, in time order. */
  async list(cluster: string, kind: LoadKind, range: TimeRange): Promise<LoadPeriod[]> {
    const periods: LoadPeriod[] = [];
    await inSteps(this.db, () => {
      const rows = this.rows(
        cluster,
        kind,
        { from: periods.at(-1)?.to ?? range.from, to: range.to },
        pageRows,
      );
      periods.push(...rows.map(periodOf));
      return rows.length === pageRows;
    });
    return periods;
  }

  /** Joins the periods that have become old since the last call, at `since`. */
  coarsen(cluster: string, since: number, now: number): void {
    for (const kind of kinds) {
      const fine = this.rows(cluster, kind, { from: since - fineMs, to: now - fineMs }).map(periodOf);
      const coarse = coarsen(fine);
      if (coarse.length === fine.length) continue;
      this.db.transaction(() => {
        this.remove(cluster, kind, { from: fine[0]!.from, to: fine.at(-1)!.to });
        for (const period of coarse) this.insert(cluster, kind, period);
      })();
    }
  }

  /** The end of a cluster's newest period, or null. */
  newest(cluster: string): number | null {
    const sql = "SELECT MAX(ended) FROM loadPeriods WHERE cluster = ? AND kind = 'clients'";
    return this.db.prepare<[number | null]>(sql).raw().all(cluster)[0]![0];
  }

  /** Returns whether more rows may have expired. Naming the clusters lets SQLite visit only their oldest rows. */
  prune(now: number): boolean {
    const where = `cluster IN (${clustersIn('loadPeriods')}) AND kind IN ('clients', 'paths') AND ended < ?`;
    return deleteStep(this.db, { table: 'loadPeriods', key: 'rowid', where }, [now - keptMs]);
  }
}
