'use client';

import dynamic from 'next/dynamic';
import { useTranslations } from 'use-intl';
import { Page, PageHeader, Skeleton } from '@/components/ui/panel';
import { RefreshControl } from '@/components/ui/refresh-control';
import { ErrorNote, ErrorState } from '@/components/ui/states';
import { useUsage } from '@/lib/queries/usage';
import { Breadcrumbs } from './breadcrumbs';
import { Offer, Progress } from './measuring';
import { useUsageUrlState } from './use-usage-url-state';

const loading = () => (
  <>
    <Skeleton className="h-40 lg:h-24" />
    <Skeleton className="h-96 sm:h-120" />
  </>
);
const UsageReport = dynamic(() => import('./usage-report').then((module) => module.UsageReport), {
  ssr: false,
  loading,
});

export function UsagePage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('usage');
  const url = useUsageUrlState(cluster);
  const { path } = url;
  const { usage, start, stop } = useUsage(cluster, { path, idleDays: url.idle });
  const view = usage.data;
  const { result = null, run = null } = view ?? {};
  const isRunning = run?.state === 'running';
  const error = (start.variables?.path === path ? start.error : null) ?? usage.error;
  const measure = () => start.mutate({ path });
  const isLarge = view?.cost.limit === null;
  const isOffered = isLarge && !isRunning && result?.isDetailed !== true;
  return (
    <Page>
      <PageHeader title={t('title')}>
        {isRunning ? (
          <Progress run={run} isStopping={stop.isPending} onStop={() => stop.mutate(run.id)} />
        ) : (
          <RefreshControl
            at={result?.at}
            busy={start.isPending}
            cost={isLarge ? t('offer.cost') : undefined}
            onRefresh={measure}
          />
        )}
      </PageHeader>
      <div className="-mt-1 flex flex-col gap-3">
        <Breadcrumbs url={url} />
        {run !== null && !isRunning && (
          <p role="status" className="rounded-base bg-warn-soft px-4 py-2 wrap-anywhere">
            {t(`run.${run.state === 'failed' ? 'failed' : 'stopped'}`, { read: run.read })}{' '}
            {run.state === 'failed' && run.error?.message} {result?.isComplete === true && t('run.earlier')}
          </p>
        )}
        {isOffered && <Offer cluster={cluster} view={view} isStarting={start.isPending} onStart={measure} />}
        {view === undefined || result === null ? (
          error !== null ? (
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
