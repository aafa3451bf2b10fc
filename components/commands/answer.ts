import type { CommandResponse } from '@/lib/api/commands';

export type AnswerTable = NonNullable<CommandResponse['table']>;

/** Further rows are counted but not rendered. The filter still searches all rows. */
export const rowsShownMax = 1_000;

/** Returns the rows in which any cell contains the text, ignoring case. */
export function filterRows(rows: AnswerTable['rows'], filter: string): AnswerTable['rows'] {
  const needle = filter.trim().toLowerCase();
  return needle === '' ? rows : rows.filter((row) => row.some((cell) => cell.toLowerCase().includes(needle)));
}

/** Whether all non-empty cells of a column are plain numbers. Such columns are sorted and aligned as numbers. */
export function isNumeric(rows: AnswerTable['rows'], column: number): boolean {
  const cells = rows.map((row) => row[column] ?? '').filter((cell) => cell !== '');
  return cells.length > 0 && cells.every((cell) => /^-?\d+(\.\d+)?$/.test(cell));
}

/** Returns a cell's sort key. Integers use `bigint`, because decimal session IDs exceed 2^53. */
export function cellKey(cell: string, numeric: boolean): string | number | bigint | null {
  if (cell === '') return null;
  if (!numeric) return cell;
  return cell.includes('.') ? Number(cell) : BigInt(cell);
}

/** Formats the table as a JSON array of objects, with the cells as the server wrote them. */
export function tableToJson({ columns, rows }: AnswerTable): string {
  const records = rows.map((row) =>
    Object.fromEntries(columns.map((column, index) => [column, row[index] ?? ''])),
  );
  return JSON.stringify(records, null, 2);
}
