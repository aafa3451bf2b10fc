import 'server-only';
import { setImmediate } from 'node:timers/promises';
import type { Db, SqlValue } from '@/lib/store/sqlite/driver';

/**
 * Visits the rows that belong to clusters, in every table that has some. Most tables have no index by cluster, so it
 * follows the primary key in ranges that are short enough not to block.
 */

export interface OwnedTable {
  readonly name: string;
  /** The columns of its primary key. */
  readonly key: string;
  /** The expressions for a row's cluster and for its approximate size. */
  readonly owner: string;
  readonly size: string;
}

/** A condition on the table's key, with its parameters. */
export interface RowRange {
  readonly where: string;
  readonly values: readonly SqlValue[];
}

const bySource = '(SELECT cluster FROM sources WHERE id = source)';
/** Tables that refer to their cluster through another one, or by a part of their key. */
const indirectOwners: Readonly<Record<string, string>> = {
  // The key is the id, a space and the members.
  electionRecords: `substr(cluster, 1, instr(cluster || ' ', ' ') - 1)`,
  samples: bySource,
  minutes: bySource,
  keyPoints: '(SELECT cluster FROM chartedKeys WHERE id = chart)',
  savedZnodes: '(SELECT cluster FROM jobs WHERE id = job)',
  savedParents: '(SELECT cluster FROM jobs WHERE id = job)',
  backupLosses: '(SELECT cluster FROM backupMarks WHERE backupMarks.mark = backupLosses.mark)',
};

/** A row's header and its share of the indexes. */
const rowBytes = 40;
const rowsMax = 2_000;

/** The tables that depend on others come first. */
export function ownedTables(db: Db): OwnedTable[] {
  const tables = db.prepare<{ name: string; wr: number }>(
    `SELECT name, wr FROM pragma_table_list WHERE schema = 'main' AND type = 'table'`,
  );
  const columnsOf = db.prepare<{ name: string; pk: number }>(
    'SELECT name, pk FROM pragma_table_info(?) ORDER BY pk',
  );
  const owned = tables.all().flatMap(({ name, wr }): OwnedTable[] => {
    const columns = columnsOf.all(name);
    const owner = indirectOwners[name] ?? columns.find((column) => column.name === 'cluster')?.name;
    if (owner === undefined) return [];
    const key =
      wr === 0 ? 'rowid' : columns.flatMap((column) => (column.pk > 0 ? `"${column.name}"` : [])).join();
    // SQLite takes this length from the row's header, without reading a large value.
    const lengths = columns.map((column) => `coalesce(octet_length("${column.name}"), 0)`);
    return [{ name, key, owner, size: [rowBytes, ...lengths].join(' + ') }];
  });
  const isIndirect = ({ name }: OwnedTable): boolean => name in indirectOwners;
  return [...owned.filter(isIndirect), ...owned.filter((table) => !isIndirect(table))];
}

function rangeOf(key: string, after: readonly SqlValue[] | null, last: readonly SqlValue[] | null): RowRange {
  const bound = (operator: string, values: readonly SqlValue[] | null): string =>
    values === null ? 'true' : `(${key}) ${operator} (${values.map(() => '?').join()})`;
  return {
    where: `${bound('>', after)} AND ${bound('<=', last)}`,
    values: [...(after ?? []), ...(last ?? [])],
  };
}

/** `visit` gets the bytes of each cluster in a range. It returns false to get a shorter range instead. */
export async function visitRows(
  db: Db,
  { name, key, owner, size }: OwnedTable,
  visit: (
    bytes: ReadonlyMap<string | null, number>,
    range: RowRange,
    isSingle: boolean,
  ) => boolean | Promise<boolean>,
): Promise<void> {
  let after: SqlValue[] | null = null;
  for (let rows = rowsMax; ; await setImmediate()) {
    const rest = rangeOf(key, after, null);
    const [last = null] = db
      .prepare<SqlValue[]>(
        `SELECT ${key} FROM ${name} WHERE ${rest.where} ORDER BY ${key} LIMIT 1 OFFSET ${rows - 1}`,
      )
      .raw()
      .all(...rest.values);
    const range = rangeOf(key, after, last);
    const sums = db
      .prepare<[string | null, number]>(
        `SELECT ${owner}, sum(${size}) FROM ${name} NOT INDEXED WHERE ${range.where} GROUP BY +${owner}`,
      )
      .raw()
      .all(...range.values);
    if (!(await visit(new Map(sums), range, rows === 1))) rows = Math.ceil(rows / 4);
    else if (last === null) return;
    else {
      after = last;
      rows = Math.min(2 * rows, rowsMax);
    }
  }
}
