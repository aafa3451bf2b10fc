import type { ReactNode } from 'react';

export interface PhoneColumn {
  readonly head: ReactNode;
  /** The figures' source or period, in the header's tooltip. */
  readonly hint?: string | undefined;
  /** Replaces a long header on a phone. */
  readonly phoneHead?: string;
  /** Aligns the column to the right and uses tabular digits. */
  readonly numeric?: boolean;
  /**
   * The cell's place on a phone, where a row has two lines: `title` and `aside` share the first, and `hidden` is left
   * out. Other cells follow on the second line, numbers with their header. The default title is the first column.
   */
  readonly phone?: 'title' | 'aside' | 'labelled' | 'hidden';
}

/** The two-line rows that all tables have on a phone. The row's `::after` is the line break. */
export const phoneRowClass =
  'max-sm:flex max-sm:flex-wrap max-sm:items-center max-sm:gap-x-3 max-sm:after:-order-1 max-sm:after:h-0.5 max-sm:after:basis-full';

const cellClasses = {
  title: 'max-sm:-order-3 max-sm:block max-sm:!w-auto max-sm:!max-w-none max-sm:!min-w-0 max-sm:flex-1',
  aside: 'max-sm:-order-2 max-sm:block max-sm:!w-auto max-sm:!min-w-0',
  hidden: 'max-sm:hidden',
  detail:
    'max-sm:flex max-sm:!w-auto max-sm:!max-w-full max-sm:!min-w-0 max-sm:items-center max-sm:gap-1 max-sm:text-xs max-sm:empty:hidden',
} as const;

export function phoneCellClass(column: PhoneColumn, columns: readonly PhoneColumn[]): string {
  const title = columns.find(({ phone }) => phone === 'title') ?? columns[0];
  if (column === title) return cellClasses.title;
  return cellClasses[column.phone === 'aside' || column.phone === 'hidden' ? column.phone : 'detail'];
}

interface PhoneLabelProps {
  readonly column: PhoneColumn;
  readonly children: ReactNode;
}

/** Repeats the header on a phone, before a value that does not explain itself. */
export function PhoneLabel({ column, children }: PhoneLabelProps) {
  if (children === null || children === false || children === undefined) return null;
  const isLabelled = column.phone === 'labelled' || (column.phone === undefined && column.numeric === true);
  return (
    <>
      {isLabelled && (
        <span aria-hidden inert className="shrink-0 text-ink-3 sm:hidden">
          {column.phoneHead ?? column.head}
        </span>
      )}
      {children}
    </>
  );
}
