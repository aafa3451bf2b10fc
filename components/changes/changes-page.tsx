'use client';

import { Download, X } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useRouter } from 'next/navigation';
import { useState, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { RecorderView } from '@/lib/api/recorder';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { isRecorderActive, useRecorder } from '@/lib/queries/recorder';
import { ActiveFilters } from './active-filters';
import { ChangeFilter } from './change-filter';
import { ChangeGrid } from './change-grid';
import { ListFooter } from './list-footer';
import { LiveBadge } from './live-badge';
import { NoChanges } from './no-changes';
import { RowsSkeleton } from './recent-changes';
import { RecorderOffer } from './recorder-offer';
import { RecorderState } from './recorder-state';
import { saveChanges } from './save-changes';
import { NoLogs, SnapshotLogs, useSnapshotHistory } from './snapshot-logs';
import {
  hasJournalOnlyFilter,
  hiding,
  isFiltered,
  unfiltered,
  useChangeItems,
  useChangesParams,
  type ChangeItems,
  type FilterProps,
  type ParamsUpdate,
} from './use-change-items';
import { useLiveChanges, type LiveChanges } from './use-live-changes';

const ChangeDialog = dynamic(() => import('./change-dialog').then((module) => module.ChangeDialog), {
  ssr: false,
});

export interface ChangesPageProps {
  readonly cluster: string;
  readonly tabs: ReactNode;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Lists the changes of all clients if the recorder is on, otherwise this console's changes and watch events. */
export function ChangesPage({ cluster, tabs, valueChange }: ChangesPageProps) {
  const t = useTranslations('changes');
  const router = useRouter();
  const recorder = useRecorder(cluster);
  const [params, setParams] = useChangesParams();
  const view = recorder.data;
  const isLoaded = !recorder.isPending;
  const logs = useSnapshotHistory(cluster);
  const isRecorded = logs !== null || (view !== undefined && isRecorderActive(view));
  // Another filter starts at the top of a new list.
  const listKey = JSON.stringify({ ...params, change: null });
  const [scrolledList, setScrolledList] = useState<string | null>(null);
  if (scrolledList !== null && scrolledList !== listKey) setScrolledList(null);
  const isHeld = scrolledList === listKey;
  const live = useLiveChanges(cluster, params.path, isLoaded && !isRecorded);
  const list = useChangeItems(cluster, params, { isRecorded, feed: live.feed.rows, isHeld });
  const onParams = (next: ParamsUpdate): void => void setParams(next);
  const go = (path: string): void => router.push(pagePaths.tree(cluster, path));
  return (
    <div className="flex h-full min-h-[480px] flex-col px-3 py-4 sm:px-5">
      <header className="mb-3 flex flex-wrap items-center gap-x-3 gap-y-2">
        <h1 className="text-xl">{t('title')}</h1>
        {logs !== null ? (
          <SnapshotLogs {...logs} />
        ) : isRecorded && view !== undefined ? (
          <RecorderState cluster={cluster} view={view} />
        ) : (
          isLoaded && <LiveBadge cluster={cluster} live={live} />
        )}
      </header>
      {tabs}
      <div className="flex min-h-0 grow flex-col overflow-hidden rounded-base border border-line bg-surface">
        {view !== undefined && !isRecorded && <RecorderOffer cluster={cluster} view={view} />}
        {logs?.state === 'none' ? (
          <NoLogs />
        ) : isLoaded ? (
          <List
            {...{ cluster, params, onParams, list, listKey, isHeld }}
            recorder={view ?? null}
            live={isRecorded ? null : live}
            onPath={go}
            onScrolled={(isScrolled) => setScrolledList(isScrolled ? listKey : null)}
          />
        ) : (
          <RowsSkeleton count={6} />
        )}
      </div>
      {params.change !== null && (
        <ChangeDialog
          key={params.change}
          cluster={cluster}
          id={params.change}
          valueChange={valueChange}
          onClose={() => onParams({ change: null })}
          onGo={go}
          onOpen={(id) => onParams({ change: id })}
          onHide={(path) => onParams({ ...hiding(params, path), change: null })}
        />
      )}
    </div>
  );
}

interface ListProps extends FilterProps {
  readonly cluster: string;
  readonly recorder: RecorderView | null;
  readonly live: LiveChanges | null;
  readonly list: ChangeItems;
  readonly listKey: string;
  readonly isHeld: boolean;
  readonly onPath: (path: string) => void;
  readonly onScrolled: (isScrolled: boolean) => void;
}

function List({ cluster, params, onParams, recorder, live, list, listKey, isHeld, ...grid }: ListProps) {
  const t = useTranslations('changes');
  const mayChange = useCluster(cluster)?.refusesChanges === null;
  const { items, query } = list;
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
      {(hasJournalOnlyFilter(params) || params.kinds !== null || items.length === 0) && (
        <CertaintyNote certainty={query.data?.pages[0]?.certainty} className="border-b border-line" />
      )}
      {query.error !== null && (
        <ErrorNote error={query.error} onRetry={() => void query.refetch()} className="m-3" />
      )}
      <div className="min-h-0 grow basis-0 overflow-hidden">
        {items.length > 0 ? (
          <ChangeGrid
            {...grid}
            key={listKey}
            cluster={cluster}
            label={t('title')}
            items={items}
            hasOlder={query.hasNextPage}
            hasAllAuthors={params.by === 'all' && params.q === '' && !hasJournalOnlyFilter(params)}
            openId={params.change}
            onChange={(id) => onParams({ change: id })}
            onHide={params.job === null ? (path) => onParams(hiding(params, path)) : undefined}
          />
        ) : query.isPending ? (
          <RowsSkeleton count={6} />
        ) : (
          query.isSuccess && (
            <NoChanges isFiltered={isFiltered(params)} live={live} onShowAll={() => onParams(unfiltered)} />
          )
        )}
      </div>
      <ListFooter items={items} query={query} since={since} isHeld={isHeld} evicted={live?.feed.evicted}>
        <IconButton
          icon={Download}
          label={t('csv')}
          disabled={items.length === 0}
          onClick={() => saveChanges(cluster, items)}
        />
      </ListFooter>
    </>
  );
}
