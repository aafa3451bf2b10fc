'use client';

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { ColumnHead } from './column-head';
import { cx } from './cx';
import { useDisplay } from './display';
import { phoneCellClass, PhoneLabel, phoneRowClass, type PhoneColumn } from './phone-row';
import { nextSort, sortRows, type Sort, type SortKey } from './sort';

export interface Column<Row> extends PhoneColumn {
  readonly key: string;
  /** Shown after the header, outside the sort button. */
  readonly aside?: ReactNode;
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
}

/** A dense table with a sticky header and sortable columns. Phone styles remove the table display, hence the roles. */
export function Table<Row>(props: TableProps<Row>) {
  const { label, columns, rows, rowKey, sort = null, onSort, rowClassName, className } = props;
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
      <table role="table" className="w-full border-separate border-spacing-0 text-sm max-sm:block">
        <thead role="rowgroup" className="sr-only sm:not-sr-only">
          <tr role="row">
            {columns.map((column) => (
              <HeadCell key={column.key} column={column} sort={sort} onSort={onSort} />
            ))}
          </tr>
        </thead>
        <tbody role="rowgroup" className="max-sm:block">
          {ordered.map((row, index) => (
            <tr
              key={rowKey(row, index)}
              role="row"
              className={cx(
                'group hover:bg-hover max-sm:border-b max-sm:border-line max-sm:px-3 max-sm:py-2 max-sm:last:border-b-0',
                phoneRowClass,
                rowClassName?.(row),
              )}
            >
              {columns.map((column) => (
                <td
                  key={column.key}
                  role="cell"
                  className={cx(
                    'align-middle leading-4 sm:h-8 sm:border-b sm:border-line sm:px-1.5 sm:py-1 sm:group-last:border-b-0 sm:first:pl-3 sm:last:pr-3',
                    column.numeric === true && 'tnum whitespace-nowrap sm:text-right',
                    column.className,
                    phoneCellClass(column, columns),
                  )}
                >
                  <PhoneLabel column={column}>{column.cell(row)}</PhoneLabel>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function HeadCell<Row>(props: {
  readonly column: Column<Row>;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort | null) => void) | undefined;
}) {
  const { column, sort, onSort } = props;
  const sortable = column.sortKey !== undefined && onSort !== undefined;
  const active = sort?.column === column.key ? sort : null;
  const Arrow = active?.descending === true ? ArrowDown : ArrowUp;
  return (
    <th
      scope="col"
      role="columnheader"
      aria-sort={active === null ? undefined : active.descending ? 'descending' : 'ascending'}
      className={cx(
        'sticky top-0 z-10 h-8 border-b border-line bg-sunken px-1.5 text-left align-middle text-xs first:pl-3 last:pr-3 font-medium whitespace-nowrap text-ink-2',
        column.numeric === true && 'text-right',
      )}
    >
      <ColumnHead
        column={column}
        onSort={sortable ? () => onSort(nextSort(sort, column.key)) : null}
        className="group/head relative align-middle font-medium hover:text-ink"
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
      </ColumnHead>
      {column.aside !== undefined && <span className="ml-1">{column.aside}</span>}
    </th>
  );
}
