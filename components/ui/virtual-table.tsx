'use client';

import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { ColumnHead } from './column-head';
import { cx } from './cx';
import { phoneCellClass, PhoneLabel, phoneRowClass } from './phone-row';
import { nextSort, type Sort } from './sort';
import type { Column } from './table';
import { usePhone } from './use-phone';

const wideRowPx = 30;
const phoneRowPx = 52;
const pageRows = 15;

export interface WideColumn<Row> extends Column<Row> {
  /** One track of a CSS grid: `88px`, `minmax(150px, 1fr)`. */
  readonly width: string;
}

export interface VirtualTableProps<Row> {
  readonly label: string;
  readonly columns: readonly WideColumn<Row>[];
  /** Already sorted. */
  readonly rows: readonly Row[];
  readonly rowKey: (row: Row) => string;
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
  /** Called on a click on a row, or on Enter for the active row. */
  readonly onOpen: (row: Row) => void;
  readonly openKey?: string | null;
  /** Returns content that spans all columns, or null for a normal row. */
  readonly across?: (row: Row) => ReactNode;
  readonly minWidthPx: number;
  readonly className?: string;
}

/** Renders only the visible rows. It is one tab stop: navigation keys move through the rows, and Enter opens one. */
export function VirtualTable<Row>(props: VirtualTableProps<Row>) {
  const { label, columns, rows, rowKey, onOpen, openKey = null } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const id = useId();
  const isPhone = usePhone();
  const rowHeightPx = isPhone ? phoneRowPx : wideRowPx;
  const [active, setActive] = useState<number | null>(null);
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeightPx,
    overscan: 12,
    scrollPaddingStart: rowHeightPx,
  });
  useEffect(() => virtualizer.measure(), [virtualizer, rowHeightPx]);
  const items = virtualizer.getVirtualItems();
  const current = active === null ? null : Math.min(active, rows.length - 1);
  const onKey = (event: KeyboardEvent<HTMLDivElement>): void => {
    if (event.target !== event.currentTarget || event.altKey || event.ctrlKey || event.metaKey) return;
    const row = current === null ? undefined : rows[current];
    if (event.key === 'Enter' && row !== undefined) return onOpen(row);
    const to = rowAfter(event.key, current, rows.length);
    if (to === null) return;
    event.preventDefault();
    setActive(to);
    virtualizer.scrollToIndex(to);
  };
  const grid = { gridTemplateColumns: columns.map(({ width }) => width).join(' ') };
  return (
    <div
      ref={scroller}
      role="grid"
      aria-label={label}
      aria-rowcount={rows.length + 1}
      aria-activedescendant={
        items.some(({ index }) => index === current) ? `${id}-${String(current)}` : undefined
      }
      tabIndex={0}
      onKeyDown={onKey}
      className={cx('group/grid relative overflow-auto', focusClass(current), props.className)}
    >
      <div style={{ minWidth: isPhone ? undefined : props.minWidthPx }}>
        <Head {...props} grid={grid} />
        <div role="rowgroup" className="relative" style={{ height: virtualizer.getTotalSize() }}>
          {items.map(({ index, start }) => {
            const row = rows[index] as Row;
            const key = rowKey(row);
            return (
              // The grid handles the keyboard. This click is the pointer's equivalent of Enter.
              <div
                key={key}
                id={`${id}-${String(index)}`}
                role="row"
                aria-rowindex={index + 2}
                aria-selected={key === openKey}
                onClick={() => {
                  setActive(index);
                  onOpen(row);
                }}
                style={{ ...grid, height: rowHeightPx, transform: `translateY(${String(start)}px)` }}
                className={cx(
                  'absolute top-0 left-0 grid w-full cursor-pointer items-center gap-x-2 border-b border-line px-3 text-sm hover:bg-hover',
                  phoneRowClass,
                  'max-sm:content-start max-sm:overflow-hidden max-sm:pt-1.5 max-sm:*:leading-5',
                  key === openKey && '!bg-selected',
                  index === current &&
                    'group-focus-visible/grid:outline-2 group-focus-visible/grid:-outline-offset-2 group-focus-visible/grid:outline-accent-text',
                )}
              >
                <Cells columns={columns} row={row} across={props.across?.(row) ?? null} />
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

interface CellsProps<Row> {
  readonly columns: readonly WideColumn<Row>[];
  readonly row: Row;
  readonly across: ReactNode;
}

function Cells<Row>({ columns, row, across }: CellsProps<Row>) {
  if (across !== null)
    return (
      <span role="gridcell" aria-colspan={columns.length} className="col-span-full min-w-0 truncate">
        {across}
      </span>
    );
  return columns.map((column) => (
    <span
      key={column.key}
      role="gridcell"
      className={cx(
        'min-w-0 truncate',
        column.numeric === true && 'tnum sm:text-right',
        column.className,
        phoneCellClass(column, columns),
      )}
    >
      <PhoneLabel column={column}>{column.cell(row)}</PhoneLabel>
    </span>
  ));
}

/** The active row shows the focus ring. Without an active row, the grid does. */
function focusClass(current: number | null): string {
  return current === null ? 'focus-visible:-outline-offset-2' : 'focus-visible:outline-none';
}

/** Returns the row that a key moves to, or null if it is not a navigation key. */
function rowAfter(key: string, from: number | null, count: number): number | null {
  if (count === 0) return null;
  const steps: Record<string, number> = { ArrowDown: 1, ArrowUp: -1, PageDown: pageRows, PageUp: -pageRows };
  if (key === 'Home') return 0;
  if (key === 'End') return count - 1;
  const step = steps[key];
  if (step === undefined) return null;
  return from === null ? 0 : Math.max(0, Math.min(count - 1, from + step));
}

function Head<Row>(
  props: VirtualTableProps<Row> & { readonly grid: { readonly gridTemplateColumns: string } },
) {
  const { columns, sort, onSort, grid } = props;
  return (
    <div role="rowgroup" className="sticky top-0 z-10 max-sm:sr-only">
      <div
        role="row"
        aria-rowindex={1}
        style={grid}
        className="grid h-8 items-center gap-x-2 border-b border-line bg-sunken px-3 text-xs font-medium text-ink-2"
      >
        {columns.map((column) => {
          const active = sort?.column === column.key ? sort : null;
          const Arrow = active?.descending === true ? ArrowDown : ArrowUp;
          return (
            <span
              key={column.key}
              role="columnheader"
              aria-sort={active === null ? undefined : active.descending ? 'descending' : 'ascending'}
              className={cx('min-w-0 whitespace-nowrap', column.numeric === true && 'text-right')}
            >
              <ColumnHead
                column={column}
                onSort={column.sortKey === undefined ? null : () => onSort(nextSort(sort, column.key))}
                className={cx(
                  'inline-flex max-w-full items-center gap-0.5 font-medium hover:text-ink',
                  column.numeric === true && 'flex-row-reverse',
                )}
              >
                <span className="truncate">{column.head}</span>
                {active !== null && <Arrow aria-hidden size={12} className="shrink-0 text-accent-text" />}
              </ColumnHead>
            </span>
          );
        })}
      </div>
    </div>
  );
}
