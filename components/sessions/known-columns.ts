import type { WideColumn } from '@/components/ui/virtual-table';

const gapPx = 8;
const paddingPx = 24;

/**
 * Leaves out the columns that are unknown in every row, such as the watches before they are loaded. The first column
 * always stays. `minWidthPx` is the sum of the columns, gaps and row padding.
 */
export function knownColumns<Row>(
  all: readonly WideColumn<Row>[],
  rows: readonly Row[],
): { readonly columns: readonly WideColumn<Row>[]; readonly minWidthPx: number } {
  const columns = all.filter(
    ({ sortKey }, index) => index === 0 || rows.some((row) => sortKey?.(row) !== null),
  );
  const widths = columns.map(({ width }) => Number(/(\d+)px/.exec(width)?.[1]) + gapPx);
  return { columns, minWidthPx: widths.reduce((sum, width) => sum + width, paddingPx - gapPx) };
}
