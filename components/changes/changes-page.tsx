'use client';

import { useRouter } from 'next/navigation';
import type { ComponentType, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { lazyComponent } from '@/components/ui/lazy';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { pagePaths } from '@/lib/queries/paths';
import { isRecorderActive, useRecorder } from '@/lib/queries/recorder';
import { ChangeList } from './change-list';
import { LiveBadge } from './live-badge';
import { RowsSkeleton } from './recent-changes';
import { RecorderOffer } from './recorder-offer';
import { RecorderState } from './recorder-state';
import { NoLogs, SnapshotLogs, useSnapshotHistory } from './snapshot-logs';
import { hiding, useChangesParams, type ParamsUpdate } from './use-change-items';
import { useLiveChanges } from './use-live-changes';

const ChangeDialog = lazyComponent(() => import('./change-dialog').then((module) => module.ChangeDialog));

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
  const live = useLiveChanges(cluster, params.path, isLoaded && !isRecorded);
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
          <ChangeList
            {...{ cluster, params, onParams }}
            recorder={view ?? null}
            live={isRecorded ? null : live}
            onPath={go}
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
