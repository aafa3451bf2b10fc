import 'server-only';
import { metricRanges } from '@/lib/api/metrics';
import { hourMs, minuteMs } from '@/lib/base/duration';
import type { Db } from '@/lib/store/sqlite/driver';
import type { FolderSizes } from './reported-sizes';
import { clustersIn, deleteStep } from '@/lib/services/core/databases/steps';

/** Stores the sizes of data folders. Equal readings in succession share a row, so an idle member needs only one. */

export interface FolderRow extends FolderSizes {
  readonly member: string;
  /** The first and the last reading with these sizes. */
  readonly at: number;
  readonly seen: number;
}

/** Readings are ten minutes apart, and somewhat more in a large fleet. A longer pause is a gap. */
export const readingGapMs = 15 * minuteMs;
export const foldersKeptMs = metricRanges['30d'];

type Stored = Omit<FolderRow, 'isShared'> & { readonly isShared: number };

export class FolderStore {
  private prunedAt = 0;

  constructor(private readonly db: Db) {}

  add(cluster: string, at: number, readings: ReadonlyMap<string, FolderSizes>): void {
    if (readings.size === 0) return;
    const extend = this.db.prepare(
      `UPDATE folderSizes SET seen = max(seen, ?3)
       WHERE cluster = ?1 AND member = ?2 AND seen >= ?3 - ${readingGapMs}
         AND dataDirSize = ?4 AND dataLogSize = ?5 AND isShared = ?6
         AND at = (SELECT at FROM folderSizes WHERE cluster = ?1 AND member = ?2 AND at <= ?3 ORDER BY at DESC LIMIT 1)`,
    );
    const insert = this.db.prepare(
      `INSERT OR REPLACE INTO folderSizes (cluster, member, at, seen, dataDirSize, dataLogSize, isShared)
       VALUES (?1, ?2, ?3, ?3, ?4, ?5, ?6)`,
    );
    this.db.transaction(() => {
      for (const [member, { dataDirSize, dataLogSize, isShared }] of readings) {
        const values = [cluster, member, at, dataDirSize, dataLogSize, Number(isShared)];
        if (extend.run(...values).changes === 0) insert.run(...values);
      }
    })();
  }

  /** Returns the rows that overlap a range, in time order. `beganFrom` spares reading the older ones. */
  list(cluster: string, from: number, to: number, beganFrom = 0): FolderRow[] {
    return this.db
      .prepare<Stored>(
        `SELECT member, at, seen, dataDirSize, dataLogSize, isShared FROM folderSizes
         WHERE cluster = ? AND seen >= ? AND at <= ? AND at >= ? ORDER BY at`,
      )
      .all(cluster, from, to, beganFrom)
      .map((row) => ({ ...row, isShared: row.isShared === 1 }));
  }

  /** Returns whether more rows may have expired. Naming the clusters lets SQLite visit only their oldest rows. */
  prune(now: number): boolean {
    if (Math.abs(now - this.prunedAt) < hourMs) return false;
    const where = `cluster IN (${clustersIn('folderSizes')}) AND at < ?1 AND seen < ?1`;
    const expired = { table: 'folderSizes', key: 'cluster, at, member', where };
    if (deleteStep(this.db, expired, [now - foldersKeptMs])) return true;
    this.prunedAt = now;
    return false;
  }
}
