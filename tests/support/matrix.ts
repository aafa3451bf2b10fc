import { describe, test } from 'vitest';

/**
 * Tests that repeat for several servers, releases or seeds. The long tier runs the rows that `long` names, and the file's own tier all others.
 * `npm run test:long` finds the files that have such rows by their import of this module (tests/runner/files.mjs).
 */

type Cells<Row> = Row extends readonly unknown[] ? Row : [Row];

interface Split {
  /** A row with several cells is named by its first. */
  readonly long: readonly string[];
}

/** The options of a single test that only the long tier runs. */
export const inLongTier = { tags: ['long'] };

function withOptions<Row>(rows: readonly Row[], { long }: Split): [unknown[], { tags?: string[] }][] {
  const table = rows.map((row): unknown[] => (Array.isArray(row) ? row : [row]));
  const names = table.map(([name]) => String(name));
  const unknown = long.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`The matrix has no row "${unknown}".`);
  if (names.every((name) => long.includes(name))) throw new Error('One row must stay outside the long tier.');
  return table.map((cells, index) => [cells, long.includes(names[index]!) ? inLongTier : {}]);
}

/** Like `describe.each`. */
export function describeMatrix<Row>(rows: readonly Row[], split: Split) {
  return (title: string, body: (...cells: Cells<Row>) => void): void => {
    for (const [cells, options] of withOptions(rows, split))
      describe.each([cells])(title, options, () => body(...(cells as Cells<Row>)));
  };
}

/** Like `test.each`. */
export function testMatrix<Row>(rows: readonly Row[], split: Split) {
  return (title: string, body: (...cells: Cells<Row>) => Promise<void>): void => {
    for (const [cells, options] of withOptions(rows, split))
      test.each([cells])(title, options, () => body(...(cells as Cells<Row>)));
  };
}
