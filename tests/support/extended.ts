import { describe, test } from 'vitest';
import { longTest } from './wait';

/**
 * Keeps the suites that CI always runs short: their tests with the tag `extended` belong to the subject of that name. The
 * runner finds such files by their import of this module. Files of other subjects always run whole, and must not use it.
 */

type Cells<Row> = Row extends readonly unknown[] ? Row : [Row];

interface Split {
  /** A row with several cells is named by its first. */
  readonly extended: readonly string[];
}

/** The options of a single test or group. */
export const extended = { tags: ['extended'] };

function withOptions<Row>(rows: readonly Row[], split: Split): [unknown[], { tags?: string[] }][] {
  const table = rows.map((row): unknown[] => (Array.isArray(row) ? row : [row]));
  const names = table.map(([name]) => String(name));
  const isExtended = (name: string) => split.extended.includes(name);
  const unknown = split.extended.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`The matrix has no row "${unknown}".`);
  if (names.every(isExtended)) throw new Error('One row must stay in the file’s own suite.');
  return table.map((cells, index) => [cells, isExtended(names[index]!) ? extended : {}]);
}

/** Like `describe.each`. */
export function describeMatrix<Row>(rows: readonly Row[], split: Split) {
  return (title: string, body: (...cells: Cells<Row>) => void): void => {
    for (const [cells, options] of withOptions(rows, split))
      describe.each([cells])(title, options, () => body(...(cells as Cells<Row>)));
  };
}

/** Like `test.each`, for long tests. */
export function testMatrix<Row>(rows: readonly Row[], split: Split) {
  return (title: string, body: (...cells: Cells<Row>) => Promise<void>): void => {
    for (const [cells, options] of withOptions(rows, split))
      test.each([cells])(title, { ...longTest, ...options }, () => body(...(cells as Cells<Row>)));
  };
}
