import 'server-only';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { Db } from '@/lib/store/sqlite/driver';
import type { KeyPoint } from './key-series';
import { deleteStep } from '@/lib/services/core/databases/steps';

/** Stores one point per minute of the mntr keys that users chart. A key is stored from the first view of its chart. */

export const keyPointsKeptMs = 7 * dayMs;
/** Charts are saved in browsers, so the server cannot see a removal. A key is dropped after this long without a view. */
export const unviewedKeptMs = 30 * dayMs;
export const storedKeysMax = { cluster: 24, all: 200 } as const;
/** A key that was viewed within this time is never evicted for another. */
const protectedMs = dayMs;
/** Tolerates small backward adjustments of the clock. */
const futureMs = 5 * minuteMs;

interface StoredKey {
  readonly id: number;
  readonly name: string;
  readonly viewed: number;
}

export class KeyStore {
  private prunedAt = 0;

  constructor(private readonly db: Db) {}

  keys(cluster: string): StoredKey[] {
    return this.db
      .prepare<StoredKey>('SELECT id, name, viewed FROM chartedKeys WHERE cluster = ?')
      .all(cluster);
  }

  /**
   * Notes a view, and returns the key's id. A new key begins with the `known` points. Returns null if they have no
   * value, or if there is no room.
   */
  view(cluster: string, name: string, now: number, known: readonly KeyPoint[]): number | null {
    const stored = this.keys(cluster).find((key) => key.name === name);
    if (stored !== undefined) {
      if (Math.abs(now - stored.viewed) >= hourMs)
        this.db.prepare('UPDATE chartedKeys SET viewed = ? WHERE id = ?').run(now, stored.id);
      return stored.id;
    }
    const points = known.filter(({ readings }) => readings.length > 0);
    if (points.length === 0) return null;
    return this.db.transaction(() => {
      if (!this.makeRoom(cluster, now)) return null;
      this.db
        .prepare('INSERT INTO chartedKeys (cluster, name, viewed) VALUES (?, ?, ?)')
        .run(cluster, name, now);
      const { id } = this.keys(cluster).find((key) => key.name === name)!;
      for (const [first] of Map.groupBy(points, ({ at }) => Math.floor(at / minuteMs)).values())
        this.add(id, first!);
      return id;
    })();
  }

  private makeRoom(cluster: string, now: number): boolean {
    const own = this.keys(cluster);
    const isFull = own.length >= storedKeysMax.cluster;
    const rivals = isFull
      ? own
      : this.db.prepare<StoredKey>('SELECT id, name, viewed FROM chartedKeys').all();
    if (!isFull && rivals.length < storedKeysMax.all) return true;
    const oldest = rivals.reduce((least, key) => (key.viewed < least.viewed ? key : least));
    if (now - oldest.viewed < protectedMs) return false;
    this.remove(oldest.id);
    return true;
  }

  private remove(id: number): void {
    this.db.prepare('DELETE FROM keyPoints WHERE chart = ?').run(id);
    this.db.prepare('DELETE FROM chartedKeys WHERE id = ?').run(id);
  }

  /** Does nothing if the key has been removed. */
  add(id: number, { at, readings }: KeyPoint): void {
    this.db
      .prepare('INSERT OR REPLACE INTO keyPoints SELECT id, ?, ? FROM chartedKeys WHERE id = ?')
      .run(at, JSON.stringify(readings), id);
  }

  /** Returns the points in time order. One JSON text is parsed faster than one for each row. */
  points(id: number, from: number, to: number): KeyPoint[] {
    const [row] = this.db
      .prepare<[string]>(
        `SELECT json_group_array(json_object('at', at, 'readings', json(readings)))
         FROM (SELECT at, readings FROM keyPoints WHERE chart = ? AND at >= ? AND at <= ? ORDER BY at)`,
      )
      .raw()
      .all(id, from, to);
    // SQLite has just built this text from the query's columns.
    return JSON.parse(row![0]) as unknown as KeyPoint[];
  }

  /** Returns the time of the oldest point that has a value. */
  since(id: number): number | null {
    const sql = "SELECT at FROM keyPoints WHERE chart = ? AND readings != '[]' ORDER BY at LIMIT 1";
    const [row] = this.db.prepare<{ at: number }>(sql).all(id);
    return row?.at ?? null;
  }

  /** Returns whether more rows may have expired. Naming the keys lets SQLite visit only their oldest and newest rows. */
  prune(now: number, end = now): boolean {
    if (Math.abs(now - this.prunedAt) < hourMs) return false;
    const unviewed = this.db.prepare<{ id: number }>('SELECT id FROM chartedKeys WHERE viewed < ? LIMIT 1');
    const [key] = unviewed.all(now - unviewedKeptMs);
    if (key !== undefined) this.db.transaction(() => this.remove(key.id))();
    const hasMore =
      key !== undefined ||
      this.dropPoints('at < ?', now - keyPointsKeptMs) ||
      this.dropPoints('at > ?', end + futureMs);
    if (!hasMore) this.prunedAt = now;
    return hasMore;
  }

  private dropPoints(condition: string, at: number): boolean {
    const where = `chart IN (SELECT id FROM chartedKeys) AND ${condition}`;
    return deleteStep(this.db, { table: 'keyPoints', key: 'chart, at', where }, [at]);
  }
}
