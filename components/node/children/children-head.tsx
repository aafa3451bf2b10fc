'use client';

import { ArrowDown, ArrowUp } from 'lucide-react';
import type { CSSProperties } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { nextSort, type Sort } from '@/components/ui/sort';
import { nameClass, rowClass, type Columns } from './columns';
import { sizeColumns, sortedMax } from './use-child-order';

export const headPx = 32;

/** These columns are known for all children without reading their Stats, so `sortedMax` does not limit sorting by them. */
const loadedColumns: readonly string[] = ['name', ...sizeColumns];

export function ChildrenHead(props: {
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
  readonly count: number;
  readonly columns: Columns;
}) {
  const { sort, onSort, count, columns } = props;
  const { instances } = columns;
  const t = useTranslations('node.children');
  const sortable = (head: string, text: string, className: string, style?: CSSProperties, hint?: string) => {
    const active = sort?.column === head ? sort : null;
    const Arrow = active?.descending === true ? ArrowDown : ArrowUp;
    const tooMany = !loadedColumns.includes(head) && instances?.isInNames !== true && count > sortedMax;
    return (
      <span
        key={head}
        role="columnheader"
        aria-sort={active === null ? undefined : active.descending ? 'descending' : 'ascending'}
        className={className}
        style={style}
      >
        <button
          type="button"
          disabled={tooMany}
          title={tooMany ? t('tooManyToSort', { max: String(sortedMax) }) : hint}
          onClick={() => onSort(nextSort(sort, head))}
          className="max-w-full truncate font-medium not-disabled:hover:text-ink"
        >
          {active !== null && <Arrow aria-hidden size={12} className="mr-0.5 inline text-accent-text" />}
          {text}
        </button>
      </span>
    );
  };
  return (
    <div role="rowgroup" className="sticky top-0 z-10 max-sm:sr-only">
      <div
        role="row"
        aria-rowindex={1}
        style={{ height: headPx }}
        className={cx(rowClass, 'border-b border-line bg-sunken text-xs font-medium text-ink-2')}
      >
        {instances === undefined
          ? sortable('name', t('name'), nameClass(columns))
          : sortable('address', t('instances.columns.address'), cx('flex', nameClass(columns)))}
        {instances?.columns.map(({ field, style, isFigure }) =>
          sortable(
            field,
            t(`instances.columns.${field}`),
            cx('flex min-w-0', isFigure && 'justify-end'),
            style,
            field === 'weight' || field === 'since' ? t(`instances.hints.${field}`) : undefined,
          ),
        )}
        {columns.hasValues && (
          <span role="columnheader" className="min-w-0 flex-1 px-1.5">
            {t('value')}
          </span>
        )}
        {columns.figures.map(([figure, classes]) =>
          sortable(figure, t(figure), cx('flex shrink-0 justify-end', classes)),
        )}
      </div>
    </div>
  );
}
