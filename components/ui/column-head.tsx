'use client';

import type { ReactNode } from 'react';
import { Hint } from './hint';
import type { PhoneColumn } from './phone-row';
import { Tooltip } from './tooltip';

interface ColumnHeadProps {
  readonly column: PhoneColumn;
  /** Null if the column cannot be sorted. */
  readonly onSort: (() => void) | null;
  /** The style and the content of the sort button. */
  readonly className: string;
  readonly children: ReactNode;
}

/** A table's header, whose hint the keyboard can reach. */
export function ColumnHead({ column: { head, hint }, onSort, className, children }: ColumnHeadProps) {
  if (onSort === null) return hint === undefined ? head : <Hint text={hint}>{head}</Hint>;
  const button = (
    <button type="button" aria-description={hint} onClick={onSort} className={className}>
      {children}
    </button>
  );
  return hint === undefined ? button : <Tooltip content={hint}>{button}</Tooltip>;
}
