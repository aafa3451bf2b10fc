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

/** `isEndUnknown` is set on the start of an outage whose end the console did not observe. */
export type StoredEvent = ClusterEvent & { readonly isEndUnknown?: boolean };

/** Stored as `after`, which the start of an outage does not use otherwise. */
const endUnknown = 'endUnknown';
const scannedMax = 2_000;
const outageKinds: readonly string[] = ['memberDown', 'memberUp', 'sessionLost', 'sessionBack'];

const eventOf = ({ before, after, ...row }: EventRow): StoredEvent =>
  after === endUnknown
    ? { ...row, from: before, to: null, isEndUnknown: true }
    : { ...row, from: before, to: after };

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

  /** Returns the outages without an end: their row by member, or by null for the console's session. */
  openOutages(cluster: string): Map<string | null, number> {
    const rows = this.select<EventRow & { readonly id: number }>(
      `SELECT rowid AS id, kind, member, after FROM events
       WHERE cluster = ? ORDER BY at DESC, rowid DESC LIMIT ?`,
      [cluster, scannedMax],
    );
    const edges = rows.filter(({ kind }) => outageKinds.includes(kind));
    const newest = new Map(edges.reverse().map((row) => [row.member, row]));
    const open = [...newest.values()].filter(
      ({ kind, after }) => (kind === 'memberDown' || kind === 'sessionLost') && after !== endUnknown,
    );
    return new Map(open.map(({ member, id }) => [member, id]));
  }

  /** Closes one of `openOutages` without giving it an end. */
  markEndUnknown(row: number): void {
    try {
      reportedWrite('events', () =>
        this.db.prepare('UPDATE events SET after = ? WHERE rowid = ?').run(endUnknown, row),
      );
    } catch (error) {
      this.onError(error);
    }
  }

  /** Newest first. Returns an empty list after a database error. */
  list(cluster: string, range: EventRange): ClusterEvent[] {
    return this.listStored(cluster, range).map(({ isEndUnknown: _, ...event }) => event);
  }

  /** Like `list`, with `isEndUnknown`. */
  listStored(cluster: string, { from, to, limit }: EventRange): StoredEvent[] {
    return this.select<EventRow>(
      `SELECT at, kind, member, before, after FROM events
       WHERE cluster = ? AND at >= ? AND at <= ? ORDER BY at DESC, rowid DESC LIMIT ?`,
      [cluster, from, to, limit],
    ).map(eventOf);
  }

  /** Returns the first events after `from`, oldest first. */
  listAfter(cluster: string, from: number, to: number): StoredEvent[] {
    return this.select<EventRow>(
      `SELECT at, kind, member, before, after FROM events
       WHERE cluster = ? AND at > ? AND at <= ? ORDER BY at, rowid LIMIT ?`,
      [cluster, from, to, scannedMax],
    ).map(eventOf);
  }

  private select<Row>(sql: string, values: readonly (string | number)[]): Row[] {
    try {
      return this.db.prepare<Row>(sql).all(...values);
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
