import 'server-only';

import { minuteMs } from '@/lib/base/duration';
import { singleton } from '@/lib/config/singleton';
import { writeLater } from '@/lib/services/core/databases/write-batch';
import { mergeEvery, mergeMinutes, type SampleRow } from './fields';
import { storedSample, storedText } from './stored-sample';
import type { Db } from '@/lib/store/sqlite/driver';
import { deleteStep, inSteps } from '@/lib/services/core/databases/steps';

/**
 * Stores raw samples for a day, one row per minute for two days, and one per five minutes for a week. Coarser rows are
 * derived from stored ones after their interval ends, so a restart loses nothing. Each round does a bounded amount of
 * work, so catching up after an upgrade or a long pause takes several rounds.
 *
 * Rows are ordered by a short period first, and by cluster within it. So all clusters write to the same few pages at
 * the end of a table, and reading one cluster takes a lookup per period.
 */

export const samplesKeptMs = 24 * 3_600_000;
export const minutesKeptMs = 2 * 86_400_000;
export const coarseKeptMs = 7 * 86_400_000;
export const coarseMs = 5 * minuteMs;

const rollUpBatchMs = 5 * minuteMs;
const coarsenBatchMs = 4 * coarseMs;
/** A multiple of `coarseMs`, so that no row is read twice or missed if `coarsen` runs between two batches. */
const readBatchMs = 48 * coarseMs;
const pruneBatchMs = 15 * minuteMs;
/** Tolerates the small backward clock adjustments that happen all the time. */
const futureMs = 5 * minuteMs;

/** Part of the stored format. */
export const periodMs = { samples: 10_000, minutes: minuteMs } as const;
type Table = keyof typeof periodMs;

const periodOf = (table: Table, at: number): number => Math.floor(at / periodMs[table]);

/** Lists the periods from ?1 to ?2 that have rows. */
const periodsOf = (table: Table): string => `WITH RECURSIVE periods (number) AS (
  SELECT MIN(period) FROM ${table} WHERE period >= ?1
  UNION ALL SELECT (SELECT MIN(period) FROM ${table} WHERE period > number) FROM periods WHERE number < ?2)`;

type StoredRow = [source: number, at: number, member: string, fields: string];

const rowOf = ([, at, member, fields]: StoredRow): SampleRow => ({
  at,
  member,
  sample: storedSample(fields),
});

const storedRow = (source: number, { at, member, sample }: SampleRow): StoredRow => [
  source,
  at,
  member,
  storedText(sample),
];

/** The rows that wait for the next transaction, by cluster. Their source ids are filled in then. */
type Queue = Map<string, StoredRow[]>;
/** While the disk is full, charts show the newest samples from memory, up to this number for all clusters. */
const queuedRowsMax = 30_000;
const queues = singleton('queuedSamples', () => new WeakMap<Db, Queue>());

export class SampleStore {
  /** Rows before this time are already coarse. Null until it has been looked up. */
  private coarseTo: number | null = null;

  /** The time of the last pruning. Unlike a sample's own time, it is protected against a clock that jumps ahead. */
  private prunedAt = 0;

  constructor(readonly db: Db) {}

  add(cluster: string, rows: readonly SampleRow[]): void {
    const stored = rows.map((row) => storedRow(0, row));
    if (rows.length > 0) this.db.transaction(() => this.insertSamples(new Map([[cluster, stored]])))();
  }

  /** Adds rows in the next shared transaction. Reads include them at once. */
  addLater(cluster: string, rows: readonly SampleRow[]): void {
    if (rows.length === 0) return;
    const queue: Queue = queues().get(this.db) ?? new Map();
    queues().set(this.db, queue);
    const rowsMax = Math.max(Math.ceil(queuedRowsMax / (queue.size + 1)), 10 * rows.length);
    queue.set(
      cluster,
      [...(queue.get(cluster) ?? []), ...rows.map((row) => storedRow(0, row))].slice(-rowsMax),
    );
    writeLater(this.db, 'samples', () => {
      queues().delete(this.db);
      this.makeRoom(rows[0]!.at);
      this.insertSamples(queue);
    });
  }

  /** Deletes expired samples in the transaction that inserts new ones, which reuse their pages. That saves disk writes. */
  private makeRoom(now: number): void {
    this.db
      .prepare('DELETE FROM samples WHERE period <= min(?, (SELECT MIN(period) FROM samples) + 1)')
      .run(periodOf('samples', Math.min(now, this.prunedAt + 2 * minuteMs) - samplesKeptMs));
  }

  private queued(cluster: string): readonly StoredRow[] {
    return queues().get(this.db)?.get(cluster) ?? [];
  }

  private insertSamples(queue: Queue): void {
    const noteSource = this.db.prepare(
      `INSERT INTO sources (cluster, first)
       SELECT ?1, ?2 WHERE NOT EXISTS (SELECT 1 FROM sources WHERE cluster = ?1 AND first <= ?2)
       ON CONFLICT (cluster) DO UPDATE SET first = excluded.first`,
    );
    const source = this.db.prepare<{ id: number }>('SELECT id FROM sources WHERE cluster = ?');
    for (const [cluster, rows] of queue) {
      noteSource.run(
        cluster,
        rows.reduce((first, [, at]) => Math.min(first, at), Infinity),
      );
      const { id } = source.get(cluster)!;
      for (const row of rows) row[0] = id;
    }
    this.insert('samples', [...queue.values()].flat());
  }

  /** Call it in a transaction. Rows in the order of the key leave the pages full. */
  private insert(table: Table, rows: StoredRow[]): void {
    const insert = this.db.prepare(
      `INSERT OR REPLACE INTO ${table} (period, source, at, member, fields) VALUES (?, ?, ?, ?, ?)`,
    );
    const sorted = inOrder(rows).sort(
      (one, other) => periodOf(table, one[1]) - periodOf(table, other[1]) || one[0] - other[0],
    );
    for (const row of sorted) insert.run(periodOf(table, row[1]), ...row);
  }

  private rows(sql: string, ...values: (string | number)[]): StoredRow[] {
    return this.db
      .prepare<StoredRow>(sql)
      .raw()
      .all(...values);
  }

  /** Returns raw samples in time order. */
  samples(cluster: string, from: number, to: number): SampleRow[] {
    const queued = this.queued(cluster).filter(([, at]) => at >= from && at <= to);
    return inOrder([...this.select('samples', cluster, from, to), ...queued]).map(rowOf);
  }

  /** Returns per-minute rows (coarser if old) in time order. The newest are computed from raw samples. */
  minutes(cluster: string, from: number, to: number): SampleRow[] {
    const unrolledFrom = this.rolledUpTo(to);
    const rolled = inOrder(this.select('minutes', cluster, from, to)).map(rowOf);
    if (unrolledFrom > to) return rolled;
    return [...rolled, ...mergeMinutes(this.samples(cluster, Math.max(from, unrolledFrom), to))];
  }

  /** Like `samples` or `minutes`, but serves other requests while it reads a long range. */
  async read(table: Table, cluster: string, from: number, to: number): Promise<SampleRow[]> {
    const parts: SampleRow[][] = [];
    let start = from;
    await inSteps(this.db, () => {
      const next = (Math.floor(start / readBatchMs) + 1) * readBatchMs;
      parts.push(this[table](cluster, start, next > to ? to : next - 1));
      start = next;
      return start <= to;
    });
    return parts.flat();
  }

  private select(table: Table, cluster: string, from: number, to: number): StoredRow[] {
    return this.rows(
      `${periodsOf(table)} SELECT source, at, member, fields
       FROM periods CROSS JOIN ${table} ON period = number AND source = (SELECT id FROM sources WHERE cluster = ?3)
       WHERE at >= ?4 AND at <= ?5`,
      periodOf(table, from),
      periodOf(table, to),
      cluster,
      from,
      to,
    );
  }

  /** Merges all clusters' rows between two multiples of a minute. */
  private merged(table: Table, from: number, until: number, everyMs: number): StoredRow[] {
    const rows = this.rows(
      `SELECT source, at, member, fields FROM ${table} WHERE period >= ? AND period < ?`,
      periodOf(table, from),
      periodOf(table, until),
    );
    return [...Map.groupBy(rows, ([source]) => source)].flatMap(([source, own]) =>
      mergeEvery(inOrder(own).map(rowOf), everyMs).map((row) => storedRow(source, row)),
    );
  }

  /** Returns the start of the first period with rows, from the one that contains `from`. */
  private firstAt(table: Table, from: number): number | null {
    const sql = `SELECT MIN(period) * ${periodMs[table]} AS at FROM ${table} WHERE period >= ?`;
    return this.db.prepare<{ at: number | null }>(sql).get(periodOf(table, from))!.at;
  }

  /** Samples before this time have been rolled up into `minutes`. Rows after `until` may be from a clock that was ahead. */
  private rolledUpTo(until: number): number {
    const sql = 'SELECT MAX(period) AS period FROM minutes WHERE period <= ?';
    const row = this.db.prepare<{ period: number | null }>(sql).get(periodOf('minutes', until))!;
    return row.period === null ? 0 : (row.period + 1) * minuteMs;
  }

  rollUp(now: number): void {
    const cutoff = Math.floor(now / minuteMs) * minuteMs;
    const first = this.firstAt('samples', Math.max(this.rolledUpTo(now), cutoff - samplesKeptMs));
    if (first === null || first >= cutoff) return;
    const from = Math.floor(first / minuteMs) * minuteMs;
    const rows = this.merged('samples', from, Math.min(cutoff, from + rollUpBatchMs), minuteMs);
    this.db.transaction(() => this.insert('minutes', rows))();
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
      const rows = this.merged('minutes', from, until, coarseMs);
      this.db
        .prepare('DELETE FROM minutes WHERE period >= ? AND period < ?')
        .run(from / minuteMs, until / minuteMs);
      this.insert('minutes', rows);
    })();
    this.coarseTo = until;
  }

  /** Coarse rows are at multiples of `coarseMs`, so the first other row is where merging continues. */
  private firstFine(): number {
    const [row] = this.db
      .prepare<{ number: number }>(
        `${periodsOf('minutes')} SELECT number FROM periods WHERE number % ?3 != 0 LIMIT 1`,
      )
      .all(0, Infinity, coarseMs / minuteMs);
    return Math.floor(((row?.number ?? 0) * minuteMs) / coarseMs) * coarseMs;
  }

  /** Deletes expired rows, and those after `end`, which are from a clock that was ahead. Returns whether more of those may be left. */
  prune(now: number, end = now): boolean {
    this.prunedAt = now;
    let hasMore = false;
    for (const [table, keptMs] of [
      ['samples', samplesKeptMs],
      ['minutes', coarseKeptMs],
    ] as const) {
      const oldest = this.firstAt(table, 0);
      if (oldest === null) continue;
      const until = Math.min(now - keptMs, oldest + pruneBatchMs);
      const future = end + futureMs;
      this.db.prepare(`DELETE FROM ${table} WHERE period <= ? AND at < ?`).run(periodOf(table, until), until);
      const ahead = { table, key: 'period, source, at, member', where: 'period >= ? AND at > ?' };
      if (deleteStep(this.db, ahead, [periodOf(table, future), future])) hasMore = true;
    }
    return hasMore;
  }

  oldest(cluster: string): number | null {
    const source = this.db
      .prepare<{ id: number; first: number }>('SELECT id, first FROM sources WHERE cluster = ?')
      .get(cluster);
    const times = this.queued(cluster).map(([, at]) => at);
    for (const table of source === undefined ? [] : (['samples', 'minutes'] as const)) {
      const from = Math.floor(source!.first / coarseMs) * coarseMs;
      const rows = this.db
        .prepare<{ at: number }>(
          `${periodsOf(table)} SELECT (SELECT MIN(at) FROM ${table} WHERE period = number AND source = ?3) AS at
           FROM periods WHERE EXISTS (SELECT 1 FROM ${table} WHERE period = number AND source = ?3) LIMIT 1`,
        )
        .all(periodOf(table, from), Infinity, source!.id);
      times.push(...rows.map(({ at }) => at));
    }
    return times.length === 0 ? null : Math.min(...times);
  }
}

function inOrder(rows: StoredRow[]): StoredRow[] {
  return rows.sort((left, right) => left[1] - right[1] || (left[2] < right[2] ? -1 : 1));
}
