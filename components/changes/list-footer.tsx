'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { ChangeItem } from '@/components/change-row/change-item';
import { isGap } from '@/components/change-row/group-changes';
import { useClock } from '@/components/change-row/use-clock';
import { Button } from '@/components/ui/button';
import { Hint } from '@/components/ui/hint';
import type { ChangesResponse } from '@/lib/api/changes';
import type { useChanges } from '@/lib/queries/changes';
import { BudgetNote } from '@/components/ui/budget-note';

export interface ListFooterProps {
  readonly items: readonly ChangeItem[];
  readonly query: ReturnType<typeof useChanges>;
  /** The start of the recorded history, or null without one. */
  readonly since: number | null;
  /** The list is not updated, because it is scrolled. */
  readonly isHeld: boolean;
  /** The search continues by itself. */
  readonly isSearching?: boolean;
  /** The number of watch events that newer ones evicted. */
  readonly evicted?: number;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export const isPartlyWatched = (page: ChangesResponse | undefined): boolean =>
  page?.certainty?.reasons.includes('notWatched') === true;

/** Says how many changes a list has and how far back they go, and loads older ones. */
export function ListFooter(props: ListFooterProps) {
  const { items, query, since, isHeld, isSearching = false, evicted = 0, children } = props;
  const t = useTranslations('changes.footer');
  const { hasNextPage, isFetchingNextPage } = query;
  const clock = useClock();
  const page = query.data?.pages[0];
  const reached = query.data?.pages.at(-1)?.search?.reached ?? null;
  const count = items.filter((item) => !isGap(item)).length;
  return (
    <footer className="flex min-h-10 flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-1.5 text-xs text-ink-3">
      <span className="tnum text-ink-2">{page && t(hasNextPage ? 'newest' : 'count', { count })}</span>
      {reached !== null && (
        <span role="status" className="tnum text-ink-2">
          {isSearching ? t('searching') : t('searchedTo', { time: clock(reached) })}
        </span>
      )}
      {since !== null && !isPartlyWatched(page) && (
        <Hint about={t('period')} text={t('since', { time: clock(since) })} className="-ml-2.5" />
      )}
      <span className="min-w-0 flex-1 basis-24 truncate empty:hidden">
        {isHeld ? t('held') : isPartlyWatched(page) && t('onlyWatched')}
      </span>
      {evicted > 0 && <span>{t('evicted', { count: evicted })}</span>}
      {!hasNextPage && (page?.kept?.dropped ?? 0) > 0 && <span>{t('dropped')}</span>}
      <BudgetNote isLimited={page?.kept?.isLimitedByBudget} />
      {page?.durable === false && <span className="text-warn-text">{t('notDurable')}</span>}
      <span className="ml-auto flex gap-2">
        {children}
        {hasNextPage && (
          <Button busy={isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            {t(reached === null ? 'older' : 'searchOlder')}
          </Button>
        )}
      </span>
    </footer>
  );
}
