import type { Db } from '@/lib/store/sqlite/driver';

/** Time ranges that determine how far the history's changes can be trusted. Times are by the console's clock. */

/**
 * - `session`: the lifetime of a session that made a change. The key is its id.
 * - `thinned`: some writes of this session were dropped during the period.
 * - `clock`: the times of changes may be wrong by `detail` ms.
 * - `watch`: changes were recorded with watches, and only in the subtrees that `detail` lists, one per line.
 * - `unreadable`: the znode in the key had children that could not be read in watch mode.
 * - `replaced`: a gap after which the ensemble had an older state or another tree. The key is its end.
 * - `uncertain`: the zxids from the key to `detail` may never have been committed. Only a member's logs have such.
 */
export type PeriodKind = 'session' | 'thinned' | 'clock' | 'watch' | 'unreadable' | 'replaced' | 'uncertain';

export interface Period {
  readonly kind: PeriodKind;
  readonly key: string;
  /** Null if the start is unknown. */
  readonly fromMs: number | null;
  /** Null if the end is unknown, or the period has not ended. */
  readonly toMs: number | null;
  readonly detail: string | null;
}

export const periodsTable = `CREATE TABLE periods (
  kind TEXT NOT NULL, key TEXT NOT NULL, fromMs INTEGER, toMs INTEGER, detail TEXT, PRIMARY KEY (kind, key)
) WITHOUT ROWID;`;

/** ZooKeeper allows no line break in a path. */
export const watchedRoots = ({ detail }: Period): string[] =>
  detail === '' ? [] : (detail ?? '/').split('\n');

function either(pick: typeof Math.min, one: number | null, other: number | null): number | null {
  return one === null || other === null ? (one ?? other) : pick(one, other);
}

/** Merges periods with the same kind and key into one that spans them all. */
export class Periods {
  private readonly byKey = new Map<string, Period>();

  get size(): number {
    return this.byKey.size;
  }

  add(period: Period): void {
    const key = `${period.kind} ${period.key}`;
    const known = this.byKey.get(key) ?? period;
    const fromMs = either(Math.min, known.fromMs, period.fromMs);
    this.byKey.set(key, { ...period, fromMs, toMs: either(Math.max, known.toMs, period.toMs) });
  }

  /** Returns all periods and clears them. */
  take(): Period[] {
    const all = [...this.byKey.values()];
    this.byKey.clear();
    return all;
  }
}

export function writePeriods(db: Db, periods: readonly Period[]): void {
  if (periods.length === 0) return;
  const spanning = (name: string, pick: string): string =>
    `${name} = coalesce(${pick}(${name}, excluded.${name}), ${name}, excluded.${name})`;
  const insert = db.prepare(
    `INSERT INTO periods VALUES (?, ?, ?, ?, ?) ON CONFLICT (kind, key)
       DO UPDATE SET ${spanning('fromMs', 'min')}, ${spanning('toMs', 'max')}, detail = excluded.detail`,
  );
  for (const { kind, key, fromMs, toMs, detail } of periods) insert.run(kind, key, fromMs, toMs, detail);
}

export function readPeriods(db: Db, kind: PeriodKind, keys?: readonly string[]): Period[] {
  const select = 'SELECT kind, key, fromMs, toMs, detail FROM periods WHERE kind = ?';
  const rows =
    keys === undefined
      ? db.prepare(select).all(kind)
      : db.prepare(`${select} AND key IN (SELECT value FROM json_each(?))`).all(kind, JSON.stringify(keys));
  return rows as Period[];
}
