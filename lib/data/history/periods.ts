import type { Db } from '@/lib/store/sqlite/open';

/** What a history says about itself: stretches of time that decide how far its changes can be trusted. Times are the console's. */

/**
 * - `session`: the life of a session that changed something. The key is its id.
 * - `thinned`: some writes of this session were left out in this time.
 * - `clock`: the times of changes may be wrong by `detail` ms.
 * - `watch`: watches recorded, and only the subtrees that `detail` lists, one on each line.
 * - `unreadable`: the znode in the key had children that watches could not read.
 */
export type PeriodKind = 'session' | 'thinned' | 'clock' | 'watch' | 'unreadable';

export interface Period {
  readonly kind: PeriodKind;
  readonly key: string;
  /** Null where the start is not known. */
  readonly fromMs: number | null;
  /** Null where the end is not known, or still to come. */
  readonly toMs: number | null;
  readonly detail: string | null;
}

export const periodsTable = `CREATE TABLE periods (
  kind TEXT NOT NULL, key TEXT NOT NULL, fromMs INTEGER, toMs INTEGER, detail TEXT, PRIMARY KEY (kind, key)
) WITHOUT ROWID;`;

/** ZooKeeper allows no line break in a path. */
export const watchedRoots = ({ detail }: Period): string[] => (detail ?? '/').split('\n');

function either(pick: typeof Math.min, one: number | null, other: number | null): number | null {
  return one === null || other === null ? (one ?? other) : pick(one, other);
}

/** Notes of the same period add up to one that spans them all. */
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

  /** Empties it. */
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

export function readPeriods(db: Db, kind: PeriodKind, key?: string): Period[] {
  const select = 'SELECT kind, key, fromMs, toMs, detail FROM periods WHERE kind = ?';
  const rows =
    key === undefined ? db.prepare(select).all(kind) : db.prepare(`${select} AND key = ?`).all(kind, key);
  return rows as Period[];
}
