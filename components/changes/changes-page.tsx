'use client';

import { Download, Pause, Play, X } from 'lucide-react';
import { useRouter } from 'next/navigation';
import type { ComponentType, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { useDisplay } from '@/components/ui/display';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { Time } from '@/components/ui/time';
import type { RecorderView } from '@/lib/api/recorder';
import { formatNumber } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';
import { useFeedState, useLive } from '@/lib/queries/live';
import { pagePaths } from '@/lib/queries/paths';
import { isRecorderActive, useRecorder } from '@/lib/queries/recorder';
import { ActiveFilters } from './active-filters';
import { ChangeDialog } from './change-dialog';
import { ChangeFilter } from './change-filter';
import { ChangeGrid } from './change-grid';
import { JournalRetention } from './change-list';
import { LiveBadge } from './live-badge';
import { NoChanges } from './no-changes';
import { RecorderOffer } from './recorder-offer';
import { RecorderState } from './recorder-state';
import { saveChanges } from './save-changes';
import {
  isFiltered,
  hasJournalOnlyFilter,
  unfiltered,
  useChangeItems,
  useChangesParams,
  type ParamsUpdate,
  type ChangeItems,
  type ChangesParams,
} from './use-change-items';
import { useWatched } from './use-watched';
import { WatchList } from './watch-list';

export interface ChangesPageProps {
  readonly cluster: string;
  /** The switch between changes and jobs. */
  readonly views: ReactNode;
  /** Plans the undo of a whole job. Null if changes are not allowed. */
  readonly onRestore: ((job: string) => void) | null;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Lists the changes of all clients if the recorder is on, otherwise this console's changes and watch events. */
export function ChangesPage(props: ChangesPageProps) {
  const { cluster, views } = props;
  const t = useTranslations('changes');
  const recorder = useRecorder(cluster);
  const view = recorder.data;
  // Users who see only part of the tree get no recorder status, but they get the same list.
  const isLoaded = !recorder.isPending;
  const isRecorded = view !== undefined && isRecorderActive(view);
  return (
    <div className="flex h-full min-h-[480px] flex-col px-3 py-4 sm:px-5">
      <header className="mb-3 flex flex-wrap items-center gap-x-3 gap-y-2">
        <h1 className="text-xl">{t('title')}</h1>
        {isRecorded ? (
          <RecorderState cluster={cluster} view={view} />
        ) : (
          isLoaded && <LiveBadge cluster={cluster} />
        )}
        <div className="ml-auto">{views}</div>
      </header>
      <div className="flex min-h-0 grow flex-col overflow-hidden rounded-base border border-line bg-surface">
        {view !== undefined && !isRecorded && <RecorderOffer cluster={cluster} view={view} />}
        {isLoaded ? <List {...props} recorder={view ?? null} /> : <Skeleton className="m-3 h-32" />}
      </div>
    </div>
  );
}

interface ListProps extends ChangesPageProps {
  readonly recorder: RecorderView | null;
}

function List({ cluster, recorder, onRestore, valueChange }: ListProps) {
  const router = useRouter();
  const [params, setParams] = useChangesParams();
  const isRecorded = recorder !== null && isRecorderActive(recorder);
  const watched = useWatched(cluster, params.path, !isRecorded);
  const list = useChangeItems(cluster, params, isRecorded);
  const mayChange = useCluster(cluster)?.refusesChanges === null;
  const { change, job } = params;
  const go = (at: string): void => router.push(pagePaths.tree(cluster, at));
  const onParams = (next: ParamsUpdate): void => void setParams(next);
  return (
    <>
      <Toolbar params={params} onParams={onParams} waiting={list.waiting} />
      {job === null && (
        <ActiveFilters
          params={params}
          onParams={onParams}
          mayUndo={mayChange && (recorder?.kept ?? null) !== null && list.items.length > 0}
        />
      )}
      {job === null && !isRecorded && params.by !== 'console' && (
        <WatchList targets={watched.targets} onChange={watched.set} />
      )}
      {/* The unfiltered list already has a row for each gap. */}
      {(hasJournalOnlyFilter(params) || params.kinds !== null || list.items.length === 0) && (
        <CertaintyNote certainty={list.kept?.certainty} className="border-b border-line" />
      )}
      {list.error !== null && <ErrorNote error={list.error} onRetry={list.retry} className="m-3" />}
      <div className="min-h-0 grow">
        {list.isLoading ? (
          <Skeleton className="m-3 h-32" />
        ) : list.items.length === 0 ? (
          <NoChanges
            isFiltered={isFiltered(params)}
            watched={isRecorded ? null : watched}
            onShowAll={() => onParams(unfiltered)}
          />
        ) : (
          <ChangeGrid
            cluster={cluster}
            items={list.items}
            openId={change}
            onChange={(id) => onParams({ change: id })}
            onPath={go}
          />
        )}
      </div>
      <Footer cluster={cluster} list={list} recorder={recorder} />
      {change !== null && (
        <ChangeDialog
          key={change}
          cluster={cluster}
          id={change}
          valueChange={valueChange}
          onClose={() => onParams({ change: null })}
          onGo={go}
          onOpen={(id) => onParams({ change: id })}
          onRestore={
            onRestore &&
            ((jobId) => {
              onParams({ change: null });
              onRestore(jobId);
            })
          }
          onJob={(jobId) => onParams({ change: null, job: jobId })}
        />
      )}
    </>
  );
}

interface ToolbarProps {
  readonly params: ChangesParams;
  readonly onParams: (next: ParamsUpdate) => void;
  readonly waiting: number;
}

function Toolbar({ params, onParams, waiting }: ToolbarProps) {
  const t = useTranslations('changes');
  return (
    <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2">
      {params.job !== null ? (
        <Button icon={X} onClick={() => onParams({ job: null })}>
          {t('leaveJob')}
        </Button>
      ) : (
        <ChangeFilter params={params} onParams={onParams} />
      )}
      <PauseButton waiting={waiting} />
    </div>
  );
}

function PauseButton({ waiting }: { readonly waiting: number }) {
  const t = useTranslations('live');
  const { locale } = useDisplay();
  const { feed } = useLive();
  const isPaused = useFeedState(feed).pausedAt !== null;
  return (
    <Button
      icon={isPaused ? Play : Pause}
      tone={isPaused ? 'primary' : 'default'}
      onClick={() => feed.dispatch({ kind: isPaused ? 'resume' : 'pause' })}
      className="ml-auto"
    >
      {!isPaused
        ? t('pause')
        : waiting > 0
          ? t('resumeNew', { count: formatNumber(waiting, locale) })
          : t('resume')}
    </Button>
  );
}

interface FooterProps {
  readonly cluster: string;
  readonly list: ChangeItems;
  readonly recorder: RecorderView | null;
}

function Footer({ cluster, list, recorder }: FooterProps) {
  const t = useTranslations('changes');
  const tRecorder = useTranslations('recorder');
  const { locale } = useDisplay();
  const { items, evicted, kept, older } = list;
  return (
    <footer className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-1.5">
      <span role="status" className="tnum text-xs text-ink-2">
        {t('count', { count: formatNumber(items.length, locale) })}
        {evicted > 0 && ` · ${t('displaced', { count: formatNumber(evicted, locale) })}`}
      </span>
      {recorder !== null && recorder.kept !== null ? (
        <span className="text-xs text-ink-3">
          {tRecorder('oldest')} <Time at={recorder.kept.since} />
        </span>
      ) : (
        kept !== undefined && <JournalRetention kept={kept.kept} durable={kept.durable} />
      )}
      <span className="ml-auto flex gap-2">
        <Button
          icon={Download}
          tone="quiet"
          disabled={items.length === 0}
          onClick={() => saveChanges(cluster, items)}
        >
          {t('csv')}
        </Button>
        {older !== null && (
          <Button busy={older.isLoading} onClick={older.load}>
            {t('older')}
          </Button>
        )}
      </span>
    </footer>
  );
}
