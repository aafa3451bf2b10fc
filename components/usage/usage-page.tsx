'use client';

import { useTranslations } from 'use-intl';
import { NoAccess } from '@/components/editing/no-access';
import { lazyComponent } from '@/components/ui/lazy';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, Skeleton } from '@/components/ui/panel';
import { ErrorLine } from '@/components/ui/server-text';
import { SpeedNote } from '@/components/ui/speed-note';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import { useUsage } from '@/lib/queries/usage';
import { Breadcrumbs } from './breadcrumbs';
import { Offer, MeasuringProgress } from './measuring';
import { useUsageUrlState } from './use-usage-url-state';

const loading = () => (
  <>
    <Skeleton className="h-40 lg:h-24" />
    <Skeleton className="h-96 sm:h-120" />
  </>
);
const UsageReport = lazyComponent(() => import('./usage-report').then((module) => module.UsageReport));

export function UsagePage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('usage');
  const url = useUsageUrlState(cluster);
  const { path } = url;
  const { usage, start, stop } = useUsage(cluster, { path, idleDays: url.idle });
  const view = usage.data;
  const { result = null, run = null } = view ?? {};
  const isRunning = run?.state === 'running';
  const started = start.variables?.path === path ? start : null;
  const error = started?.error ?? usage.error;
  const measure = () => start.mutate({ path });
  const isLarge = view?.cost.limit === null;
  const reachedLimit = started?.isSuccess === true && run === null;
  const isOffered =
    view !== undefined && (isLarge || reachedLimit) && !isRunning && result?.isDetailed !== true;
  usePageReading({
    at: result?.at,
    busy: start.isPending || isRunning,
    cost: isLarge ? t('offer.cost') : undefined,
    onRefresh: () => !isRunning && measure(),
  });
  return (
    <Page>
      <header className="mb-3 flex flex-wrap items-center gap-x-3 gap-y-1">
        <h1 className="text-xl">{t('title')}</h1>
        <Breadcrumbs url={url} />
        <div className="ml-auto flex items-center gap-2">
          {isRunning && (
            <MeasuringProgress run={run} isStopping={stop.isPending} onStop={() => stop.mutate(run.id)} />
          )}
        </div>
        <SpeedNote speed={run?.speed} className="w-full text-right" />
      </header>
      <div className="flex flex-col gap-3">
        {run !== null && !isRunning && (
          <p role="status" className="rounded-base bg-warn-soft px-4 py-2 wrap-anywhere">
            {t(`run.${run.state === 'failed' ? 'failed' : 'stopped'}`, { read: run.read })}{' '}
            {run.state === 'failed' && <ErrorLine error={run.error} />}{' '}
            {result?.isComplete === true && t('run.earlier')}
          </p>
        )}
        {isOffered && <Offer cluster={cluster} view={view} isStarting={start.isPending} onStart={measure} />}
        {view === undefined || result === null ? (
          isApiError(error, 'NO_AUTH') ? (
            <NoAccess cluster={{ id: cluster }} />
          ) : error !== null ? (
            <ErrorState error={error} subject={path} onRetry={measure} />
          ) : (
            !isOffered && (run === null || isRunning) && loading()
          )
        ) : (
          <>
            {error !== null && <ErrorNote error={error} subject={path} />}
            <UsageReport {...{ cluster, url, view, result }} />
          </>
        )}
      </div>
    </Page>
  );
}
