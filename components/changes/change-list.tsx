'use client';

import { X } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { ErrorNote } from '@/components/ui/states';
import type { RecorderView } from '@/lib/api/recorder';
import { useCluster } from '@/lib/queries/clusters';
import type { FeedRow } from '@/lib/queries/live-feed';
import { ActiveFilters } from './active-filters';
import { ChangeFilter } from './change-filter';
import { ChangeGrid } from './change-grid';
import { ExportButton } from './export-button';
import { ListFooter } from './list-footer';
import { NoChanges } from './no-changes';
import { RowsSkeleton } from './recent-changes';
import {
  hasJournalOnlyFilter,
  hiding,
  isFiltered,
  unfiltered,
  useChangeItems,
  type FilterProps,
} from './use-change-items';
import type { LiveChanges } from './use-live-changes';

export interface ChangeListProps extends FilterProps {
  readonly cluster: string;
  readonly recorder: RecorderView | null;
  /** Null if other clients' changes are recorded. */
  readonly live: LiveChanges | null;
  /** Lists only what the user's watch of this path reports, or with `all` any of their watches. */
  readonly watch?: string;
  readonly onPath: (path: string) => void;
}

const noEvents: readonly FeedRow[] = [];

/** The filters, rows and footer of Changes and of Watches. It fills a flex column. */
export function ChangeList({ cluster, params, onParams, recorder, live, watch, onPath }: ChangeListProps) {
  const t = useTranslations('changes');
  const mayChange = useCluster(cluster)?.refusesChanges === null;
  // Another filter starts at the top of a new list.
  const listKey = JSON.stringify({ ...params, change: null });
  const [scrolledList, setScrolledList] = useState<string | null>(null);
  if (scrolledList !== null && scrolledList !== listKey) setScrolledList(null);
  const isHeld = scrolledList === listKey;
  const source = { isRecorded: live === null, feed: live?.feed.rows ?? noEvents, isHeld, watch };
  const { items, query, isSearching, filter, withEvents } = useChangeItems(cluster, params, source);
  const since = recorder?.kept?.since ?? null;
  const hasUndoable = items.some((item) => item.kind === 'made' && item.change.undoneBy === null);
  return (
    <>
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2">
        {params.job === null ? (
          <ChangeFilter params={params} onParams={onParams} />
        ) : (
          <>
            <span className="grow text-ink-2">{t('ofJob')}</span>
            <Button icon={X} onClick={() => onParams({ job: null })}>
              {t('leaveJob')}
            </Button>
          </>
        )}
      </div>
      {params.job === null && (
        <ActiveFilters
          {...{ cluster, params, onParams }}
          mayUndo={mayChange && since !== null && hasUndoable}
        />
      )}
      {/* The unfiltered list already has a row for each gap. */}
      {(hasJournalOnlyFilter(params) || params.kinds !== null || params.q !== '' || items.length === 0) && (
        <CertaintyNote certainty={query.data?.pages[0]?.certainty} className="border-b border-line" />
      )}
      {query.error !== null && (
        <ErrorNote error={query.error} onRetry={() => void query.refetch()} className="m-3" />
      )}
      <div className="min-h-0 grow basis-0 overflow-hidden">
        {items.length > 0 ? (
          <ChangeGrid
            key={listKey}
            cluster={cluster}
            label={t('title')}
            items={items}
            hasOlder={query.hasNextPage}
            hasAllAuthors={params.by === 'all' && params.q === '' && !hasJournalOnlyFilter(params)}
            onPath={onPath}
            onScrolled={(isScrolled) => setScrolledList(isScrolled ? listKey : null)}
            openId={params.change}
            onChange={(id) => onParams({ change: id })}
            onHide={params.job === null ? (path) => onParams(hiding(params, path)) : undefined}
          />
        ) : query.isPending || isSearching ? (
          <RowsSkeleton count={6} />
        ) : (
          query.isSuccess && (
            <NoChanges
              isFiltered={isFiltered(params)}
              hasOlder={query.hasNextPage}
              page={query.data.pages.at(-1)}
              from={filter.from}
              live={live}
              onShowAll={() => onParams(unfiltered)}
            />
          )
        )}
      </div>
      <ListFooter {...{ items, query, since, isHeld, isSearching }} evicted={live?.feed.evicted}>
        <ExportButton
          {...{ cluster, filter, withEvents }}
          lacksEvents={(live?.feed.evicted ?? 0) > 0}
          disabled={items.length === 0}
        />
      </ListFooter>
    </>
  );
}
