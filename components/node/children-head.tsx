'use client';

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { nextSort, type Sort } from '@/components/ui/sort';
import { sortedMax } from './use-child-order';

/** Once subtree sizes are measured, their columns replace version and modification time. */
export function childColumns(isMeasured: boolean): string {
  const columns = isMeasured
    ? 'grid-cols-[minmax(160px,1fr)_76px_76px_84px_96px_68px_68px]'
    : 'grid-cols-[minmax(140px,1fr)_96px_64px_64px_56px_184px]';
  return `grid ${columns} items-center gap-x-2 px-3`;
}

const heads = ['name', 'kind', 'size', 'children', 'version', 'modified'] as const;
const sizeHeads = ['znodes', 'bytes', 'added'] as const;
const measuredHeads = ['name', ...sizeHeads, 'kind', 'size', 'children'] as const;

export function ChildrenHead(props: {
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort | null) => void;
  readonly count: number;
  readonly isMeasured: boolean;
}) {
  const { sort, onSort, count, isMeasured } = props;
  const t = useTranslations('node.children');
  return (
    <div
      role="row"
      className={`${childColumns(isMeasured)} sticky top-0 z-10 h-8 border-b border-line bg-sunken text-xs font-medium text-ink-2`}
    >
      {(isMeasured ? measuredHeads : heads).map((head) => {
        const active = sort?.column === head ? sort : null;
        const Arrow = active?.descending === true ? ArrowDown : ArrowUp;
        const isLoaded = head === 'name' || sizeHeads.some((one) => one === head);
        const tooMany = !isLoaded && count > sortedMax;
        return (
          <span
            key={head}
            role="columnheader"
            aria-sort={active === null ? undefined : active.descending ? 'descending' : 'ascending'}
            className={cx(head !== 'name' && head !== 'kind' && 'text-right')}
          >
            {head === 'kind' ? (
              t(head)
            ) : (
              <button
                type="button"
                disabled={tooMany}
                title={tooMany ? t('tooManyToSort', { max: String(sortedMax) }) : undefined}
                onClick={() => onSort(nextSort(sort, head))}
                className="font-medium not-disabled:hover:text-ink"
              >
                {active !== null && (
                  <Arrow aria-hidden size={12} className="mr-0.5 inline text-accent-text" />
                )}
                {t(head)}
              </button>
            )}
          </span>
        );
      })}
    </div>
  );
}
