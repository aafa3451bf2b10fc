import type { Db } from '@/lib/store/sqlite/driver';

const sqlText = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** What the fillers of an aged data folder have in common. */

export interface Age {
  /** The time at which the console stopped. */
  readonly now: number;
  /** The share of each limit that is filled, at most 1. */
  readonly scale: number;
  /** The folder of the backup schedules. */
  readonly backups: string;
  /** The addresses of each cluster's three members. The ids are `c0`, `c1` and so on, and `c0` is the busy one. */
  readonly clusters: readonly (readonly string[])[];
}

export const scaled = ({ scale }: Age, limit: number): number => Math.ceil(limit * scale);
export const json = (value: unknown): string => sqlText(JSON.stringify(value));

/** Inserts rows within SQLite, which is many times faster than passing them in. Columns are expressions of the row's number `n`. */
export function insertRows(
  db: Db,
  table: string,
  count: number,
  columns: Readonly<Record<string, string | number>>,
): void {
  db.exec(
    `WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${count})
     INSERT INTO ${table} (${Object.keys(columns)
       .map((name) => `"${name}"`)
       .join(', ')})
     SELECT ${Object.values(columns).join(', ')} FROM numbers`,
  );
}

/** Inserts `count` rows for each cluster. The columns can use its id and the addresses of its members. */
export function insertPerCluster(
  db: Db,
  { clusters }: Age,
  table: string,
  count: number,
  columnsOf: (cluster: string, members: readonly string[]) => Readonly<Record<string, string | number>>,
): void {
  clusters.forEach((members, index) =>
    insertRows(db, table, count, { cluster: `'c${index}'`, ...columnsOf(`c${index}`, members) }),
  );
}

/** An expression that cycles through texts. */
export const oneOf = (texts: readonly string[], number = 'n'): string =>
  `CASE (${number}) % ${texts.length} ${texts.map((text, index) => `WHEN ${index} THEN ${sqlText(text)}`).join(' ')} END`;

/** An expression for `count` times, evenly spread over the `spanMs` before the console stopped. */
export const spread = ({ now }: Age, count: number, spanMs: number, number = 'n'): string =>
  `(${now - spanMs} + (${number}) * ${Math.floor(spanMs / count)})`;

/** The address that half of the busy cluster's sessions come from. */
export const busyAddress = '10.0.0.1';
export const firstSession = 0x100_0000_0000_0000n;
