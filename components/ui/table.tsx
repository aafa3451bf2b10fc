'use client';

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { cx } from './cx';
import { useDisplay } from './display';
import { nextSort, sortRows, type Sort, type SortKey } from './sort';

export interface Column<Row> {
  readonly key: string;
  readonly head: ReactNode;
  /** Shown after the header, outside the sort button. */
  readonly aside?: ReactNode;
  /** Aligns the column to the right and uses tabular digits. */
  readonly numeric?: boolean;
  readonly cell: (row: Row) => ReactNode;
  /** Makes the column sortable. */
  readonly sortKey?: (row: Row) => SortKey;
  readonly className?: string;
}

export interface TableProps<Row> {
  /** The accessible name. */
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly rowKey: (row: Row, index: number) => string;
  readonly sort?: Sort | null;
  readonly onSort?: (sort: Sort | null) => void;
  readonly rowClassName?: (row: Row) => string | undefined;
  /** Can set a height, beyond which the body scrolls below the header. */
  readonly className?: string;
  /** On a phone, stacks each row's cells vertically with their headers, instead of scrolling sideways. */
  readonly stacks?: boolean;
}

/** The phone classes of a stacked table. Its elements lose their table display, so they need explicit ARIA roles. */
const stacked = {
  block: 'max-sm:block',
  head: 'max-sm:sr-only',
  row: 'max-sm:block max-sm:border-b max-sm:border-line max-sm:px-3 max-sm:py-2 max-sm:last:border-b-0',
  cell: 'max-sm:flex max-sm:h-auto max-sm:max-w-none max-sm:items-baseline max-sm:gap-2 max-sm:border-b-0 max-sm:px-0 max-sm:py-0.5 max-sm:text-left max-sm:first:pl-0 max-sm:last:pr-0',
} as const;

/** A dense table with a sticky header and sortable columns. If too wide, it scrolls sideways, also by keyboard. */
export function Table<Row>(props: TableProps<Row>) {
  const { label, columns, rows, rowKey, sort = null, onSort, rowClassName, className } = props;
  const { stacks = false } = props;
  const part = (name: keyof typeof stacked): string | false => stacks && stacked[name];
  const role = (name: string): string | undefined => (stacks ? name : undefined);
  const { locale } = useDisplay();
  const ordered = useMemo(() => {
    const column = columns.find(({ key }) => key === sort?.column);
    return sort === null || column?.sortKey === undefined
      ? rows
      : sortRows(rows, column.sortKey, sort.descending, locale);
  }, [columns, rows, sort, locale]);
  return (
    <div
      role="region"
      aria-label={label}
      tabIndex={0}
      className={cx('relative overflow-auto focus-visible:-outline-offset-2', className)}
    >
      <table
        role={role('table')}
        className={cx('w-full border-separate border-spacing-0 text-sm', part('block'))}
      >
        <thead role={role('rowgroup')} className={cx(part('head'))}>
          <tr role={role('row')}>
            {columns.map((column) => (
              <HeadCell
                key={column.key}
                column={column}
                sort={sort}
                onSort={onSort}
                role={role('columnheader')}
              />
            ))}
          </tr>
        </thead>
        <tbody role={role('rowgroup')} className={cx(part('block'))}>
          {ordered.map((row, index) => (
            <tr
              key={rowKey(row, index)}
              role={role('row')}
              className={cx('group hover:bg-hover', part('row'), rowClassName?.(row))}
            >
              {columns.map((column) => (
                <td
                  key={column.key}
                  role={role('cell')}
                  className={cx(
                    'h-8 border-b border-line px-1.5 py-1 align-middle leading-4 first:pl-3 last:pr-3 group-last:border-b-0',
                    column.numeric === true && 'tnum text-right whitespace-nowrap',
                    column.className,
                    part('cell'),
                  )}
                >
                  {stacks ? <Stacked head={column.head}>{column.cell(row)}</Stacked> : column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A cell that repeats its header on a phone, where the header row is hidden. */
function Stacked({ head, children }: { readonly head: ReactNode; readonly children: ReactNode }) {
  if (children === null || children === false) return null;
  return (
    <>
      <span aria-hidden className="w-24 shrink-0 text-xs font-medium text-ink-3 sm:hidden">
        {head}
      </span>
      <div className="min-w-0">{children}</div>
    </>
  );
}

function HeadCell<Row>(props: {
  readonly column: Column<Row>;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort | null) => void) | undefined;
  readonly role: string | undefined;
}) {
  const { column, sort, onSort } = props;
  const sortable = column.sortKey !== undefined && onSort !== undefined;
  const active = sort?.column === column.key ? sort : null;
  const Arrow = active?.descending === true ? ArrowDown : ArrowUp;
  return (
    <th
      scope="col"
      role={props.role}
      aria-sort={active === null ? undefined : active.descending ? 'descending' : 'ascending'}
      className={cx(
        'sticky top-0 z-10 h-8 border-b border-line bg-sunken px-1.5 text-left align-middle text-xs first:pl-3 last:pr-3 font-medium whitespace-nowrap text-ink-2',
        column.numeric === true && 'text-right',
      )}
    >
      {sortable ? (
        <button
          type="button"
          onClick={() => onSort(nextSort(sort, column.key))}
          className={cx('group/head relative align-middle font-medium hover:text-ink')}
        >
          {column.head}
          <Arrow
            aria-hidden
            size={12}
            className={cx(
              'absolute top-0.5',
              column.numeric === true ? '-left-3.5' : '-right-3.5',
              active === null ? 'opacity-0 group-hover/head:opacity-60' : 'text-accent-text',
            )}
          />
        </button>
      ) : (
        column.head
      )}
      {column.aside !== undefined && <span className="ml-1">{column.aside}</span>}
    </th>
  );
}
