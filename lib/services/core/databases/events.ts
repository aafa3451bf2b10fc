import 'server-only';
import type { ClusterEvent } from '@/lib/api/overview';
import { consoleHost } from '@/lib/config/host';
import type { Db } from '@/lib/store/sqlite/driver';
import { clustersIn, deleteStep } from './steps';
import { reportedWrite } from '../periodic/write-tasks';

/** Stores member and session events. A database error (a full disk) loses the event, but does not fail the caller. */

export const eventRetentionMs = 30 * 86_400_000;

interface EventRow {
  readonly at: number;
  readonly kind: ClusterEvent['kind'];
  readonly member: string | null;
  readonly before: string | null;
  readonly after: string | null;
}

export interface EventRange {
  readonly from: number;
  readonly to: number;
  readonly limit: number;
}

export class EventStore {
  constructor(
    private readonly db: Db,
    private readonly onError: (error: unknown) => void = logError,
  ) {}

  add(cluster: string, event: ClusterEvent): void {
    try {
      const sql = 'INSERT INTO events (cluster, at, kind, member, before, after) VALUES (?, ?, ?, ?, ?, ?)';
      reportedWrite('events', () =>
        this.db.prepare(sql).run(cluster, event.at, event.kind, event.member, event.from, event.to),
      );
    } catch (error) {
      this.onError(error);
    }
  }

  /** Newest first. Returns an empty list after a database error. */
  list(cluster: string, range: EventRange): ClusterEvent[] {
    try {
      const rows = this.db
        .prepare(
          `SELECT at, kind, member, before, after FROM events
           WHERE cluster = ? AND at >= ? AND at <= ? ORDER BY at DESC, rowid DESC LIMIT ?`,
        )
        .all(cluster, range.from, range.to, range.limit) as EventRow[];
      return rows.map(({ before, after, ...row }) => ({ ...row, from: before, to: after }));
    } catch (error) {
      this.onError(error);
      return [];
    }
  }

  /** Returns whether more rows may have expired. */
  prune(now: number): boolean {
    const where = `cluster IN (${clustersIn('events')}) AND at < ?`;
    return deleteStep(this.db, { table: 'events', key: 'rowid', where }, [now - eventRetentionMs]);
  }
}

function logError(error: unknown): void {
  consoleHost().log.error({ event: 'eventsFailed', err: error }, 'member events could not be stored or read');
}
