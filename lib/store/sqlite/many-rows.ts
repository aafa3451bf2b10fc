import type { Db, Statement } from './driver';

/** Runs a statement for many rows. A call into the driver costs more than a small row, so the rows are sent in groups. */

/** Each size needs its own prepared statement. */
const groupSizes = [64, 8, 1];
const rowPattern = /(?<=VALUES )\([?, ]+\)/;

export type RunForRows = (rows: readonly (readonly unknown[])[], ...shared: readonly unknown[]) => void;

/**
 * `sql` has one row, `VALUES (?, …)`, which is repeated. The `shared` parameters are those before it. Run the result in an
 * immediate transaction: a statement that finds the file locked stays active, and prevents every commit until its next run.
 */
export function prepareForRows(db: Db, sql: string): RunForRows {
  const statements = new Map<number, Statement>();
  const statementFor = (size: number): Statement => {
    const repeated = (): string => sql.replace(rowPattern, (row) => Array(size).fill(row).join());
    const statement = statements.get(size) ?? db.prepare(repeated());
    statements.set(size, statement);
    return statement;
  };
  return (rows, ...shared) => {
    let at = 0;
    for (const size of groupSizes)
      while (rows.length - at >= size) {
        const parameters = [...shared];
        for (const end = at + size; at < end; at += 1) parameters.push(...rows[at]!);
        statementFor(size).run(parameters);
      }
  };
}
