'use client';

import { ChartLine, Database, ListFilter, TriangleAlert } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatAbsolute } from '@/lib/base/format';
import { Page, PageHeader } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { RefreshControl } from '@/components/ui/refresh-control';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { MetricsResponse } from '@/lib/api/metrics';
import { metricsPollMs, useMetrics } from '@/lib/queries/metrics';
import { setRefreshChoice, useRefreshChoice } from '@/lib/queries/refresh';
import { ChartsSkeleton } from './charts-skeleton';
import { MemberFilter } from './member-filter';
import { MetricsToolbar } from './metrics-toolbar';
import { memberLineStyles, shownMembers } from './chart-data';
import { useMetricsState, views, type MetricsState } from './use-metrics-state';
import { ValueTable } from './value-table';

// Only this page needs the charting library, and it loads after the page itself.
const ChartGrid = dynamic(() => import('./chart-grid').then((module) => module.ChartGrid), {
  ssr: false,
  loading: () => <ChartsSkeleton />,
});

const TimelineView = dynamic(() => import('./timeline/timeline-view').then((module) => module.TimelineView), {
  ssr: false,
  loading: () => <ChartsSkeleton />,
});

export function MetricsPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('metrics');
  const words = useTranslations('timeline');
  const state = useMetricsState();
  const refresh = useRefreshChoice();
  const { data, error, refetch } = useMetrics(cluster, { ...state, refresh });
  return (
    <Page>
      <PageHeader title={t('title')}>
        <Segmented
          label={words('view')}
          value={state.view}
          onChange={state.setView}
          options={views.map((value) => ({
            value,
            label: words(value === 'charts' ? 'charts' : 'title'),
          }))}
        />
        <MetricsToolbar state={state} longHistory={data?.longHistory ?? false}>
          <MetricsRefresh cluster={cluster} state={state} />
        </MetricsToolbar>
      </PageHeader>
      {state.view === 'timeline' ? (
        <TimelineView cluster={cluster} state={state} />
      ) : data !== undefined ? (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          <MetricsBody cluster={cluster} metrics={data} state={state} />
        </div>
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <ChartsSkeleton />
      )}
    </Page>
  );
}

/** A separate component, so that the page does not redraw all charts whenever a request starts or ends. */
function MetricsRefresh({ cluster, state }: { readonly cluster: string; readonly state: MetricsState }) {
  const refresh = useRefreshChoice();
  const { isFetching, dataUpdatedAt, refetch } = useMetrics(cluster, { ...state, refresh });
  return (
    <RefreshControl
      at={dataUpdatedAt}
      busy={isFetching}
      everyMs={metricsPollMs[state.range]}
      onRefresh={() => void refetch()}
      choice={refresh}
      onChoice={setRefreshChoice}
    />
  );
}

function MetricsBody({
  cluster,
  metrics,
  state,
}: {
  readonly cluster: string;
  readonly metrics: MetricsResponse;
  readonly state: MetricsState;
}) {
  const t = useTranslations('metrics');
  const names = metrics.members.map(({ name }) => name);
  const shown = shownMembers(names, state.members);
  const styles = memberLineStyles(names);
  const members = metrics.members.filter(({ name }) => shown.includes(name));
  const shownStyles = styles.filter(({ name }) => shown.includes(name));
  const sampled = metrics.members.some(({ series }) =>
    Object.values(series).some((values) => values?.some((value) => value !== null)),
  );
  return (
    <>
      <SourceNote metrics={metrics} />
      <MemberFilter metrics={metrics} styles={styles} shown={shown} onChange={state.setMembers} />
      {!sampled ? (
        <NoSamples metrics={metrics} />
      ) : members.length === 0 ? (
        <EmptyState icon={ListFilter} title={t('nothingShown')}>
          {t('nothingShownNext')}
        </EmptyState>
      ) : (
        <>
          <ChartGrid
            cluster={cluster}
            state={state}
            metrics={{ ...metrics, members }}
            styles={shownStyles}
            held={state.at}
            onPin={state.setAt}
          />
          <ValueTable
            metrics={{ ...metrics, members }}
            styles={shownStyles}
            at={state.at}
            onUnpin={() => state.setAt(null)}
          />
        </>
      )}
    </>
  );
}

/** Says that the values come from Prometheus, or why only the console's own samples are available. */
function SourceNote({ metrics }: { readonly metrics: MetricsResponse }) {
  const t = useTranslations('metrics');
  if (metrics.sourceFault !== null) {
    return (
      <p role="status" className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2 text-sm">
        <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
        <span>
          {t('historyFault')} <span className="text-xs text-ink-2">{metrics.sourceFault}</span>
        </span>
      </p>
    );
  }
  if (metrics.source === 'console') return null;
  return (
    <div role="status" className="flex items-start gap-2 text-xs text-ink-2">
      <Database aria-hidden size={13} className="mt-0.5 shrink-0 text-ink-3" />
      <div>
        {t('fromPrometheus')}
        {metrics.sourceNotes.map((note) => (
          <p key={note} className="text-warn-text">
            {note}
          </p>
        ))}
      </div>
    </div>
  );
}

/** The empty state: the console has only just started sampling, or the range ends before its first sample. */
function NoSamples({ metrics }: { readonly metrics: MetricsResponse }) {
  const t = useTranslations('metrics');
  const { locale, zone } = useDisplay();
  const before = metrics.oldest !== null && metrics.oldest > metrics.to;
  return (
    <EmptyState icon={ChartLine} title={before ? t('emptyRange') : t('gathering')}>
      {before && metrics.oldest !== null
        ? t('emptyRangeNext', { time: formatAbsolute(metrics.oldest, locale, zone) })
        : t('gatheringNext', { seconds: String(metrics.sampleEveryMs / 1000) })}
    </EmptyState>
  );
}
