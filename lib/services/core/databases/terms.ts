import { leaderDeparture, type LeaderTerm } from '@/lib/api/overview';
import { parseStoredOrNull } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import type { Db } from '@/lib/store/sqlite/driver';
import { writeLater } from './write-batch';
import { reportedWrite } from '../periodic/write-tasks';

/** Stores leader terms, limited by age and by count per cluster. A database error loses only the record. */

export const termRetentionMs = 90 * 86_400_000;
export const termsKeptMax = 500;

interface TermRow {
  readonly leader: string;
  readonly epoch: number | null;
  readonly started: number;
  readonly startedExact: number;
  readonly ended: number | null;
  readonly seen: number;
  readonly gap: number | null;
  readonly gapExact: number;
  readonly departure: string | null;
}

export interface StoredTerm {
  readonly term: LeaderTerm;
  readonly seenAt: number;
}

export class TermStore {
  constructor(
    private readonly db: Db,
    private readonly onError: (error: unknown) => void = logError,
  ) {}

  /** Adds a term, or updates the one with the same start and leader. */
  put(cluster: string, { term, seenAt }: StoredTerm): void {
    try {
      reportedWrite('terms', () =>
        this.db
          .prepare(
            `INSERT INTO terms (cluster, leader, epoch, started, startedExact, ended, seen, gap, gapExact, departure)
           VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
           ON CONFLICT (cluster, started, leader) DO UPDATE SET
             epoch = excluded.epoch, ended = excluded.ended, seen = excluded.seen, departure = excluded.departure`,
          )
          .run(
            cluster,
            term.leader,
            term.epoch,
            term.from,
            Number(term.fromExact),
            term.to,
            seenAt,
            term.withoutLeaderMs,
            Number(term.withoutExact),
            term.departure && JSON.stringify(term.departure),
          ),
      );
    } catch (error) {
      this.onError(error);
    }
  }

  /** Updates when the leader of a stored term was last seen, together with those of other clusters. */
  noteSeen(cluster: string, { term, seenAt }: StoredTerm): void {
    const sql = 'UPDATE terms SET seen = max(seen, ?) WHERE cluster = ? AND started = ? AND leader = ?';
    writeLater(this.db, `term ${cluster}`, () =>
      this.db.prepare(sql).run(seenAt, cluster, term.from, term.leader),
    );
  }

  /** Newest first, without those that began after `until`. Returns an empty list after a database error. */
  list(cluster: string, limit: number, until = Number.MAX_SAFE_INTEGER): StoredTerm[] {
    try {
      const rows = this.db
        .prepare<TermRow>(
          `SELECT leader, epoch, started, startedExact, ended, seen, gap, gapExact, departure FROM terms
           WHERE cluster = ? AND started <= ? ORDER BY started DESC LIMIT ?`,
        )
        .all(cluster, until, limit);
      return rows.map(storedTermOf);
    } catch (error) {
      this.onError(error);
      return [];
    }
  }

  prune(now: number): void {
    this.db.prepare('DELETE FROM terms WHERE seen < ?').run(now - termRetentionMs);
    const clusters = this.db
      .prepare<{ cluster: string }>('SELECT cluster FROM terms GROUP BY cluster HAVING COUNT(*) > ?')
      .all(termsKeptMax);
    const surplus = this.db.prepare(
      `DELETE FROM terms WHERE cluster = ? AND started <= (
         SELECT started FROM terms WHERE cluster = ? ORDER BY started DESC LIMIT 1 OFFSET ?)`,
    );
    for (const { cluster } of clusters) surplus.run(cluster, cluster, termsKeptMax);
  }
}

function storedTermOf({ leader, epoch, started, ended, seen, gap, departure, ...row }: TermRow): StoredTerm {
  const term: LeaderTerm = {
    leader,
    epoch,
    from: started,
    fromExact: row.startedExact === 1,
    to: ended,
    withoutLeaderMs: gap,
    withoutExact: row.gapExact === 1,
    departure: parseStoredOrNull(leaderDeparture, departure, 'leader term'),
  };
  return { term, seenAt: seen };
}

function logError(error: unknown): void {
  consoleHost().log.error({ event: 'termsFailed', err: error }, 'leader terms could not be stored or read');
}
