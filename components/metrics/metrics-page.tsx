'use client';

import { ChartLine, Database, ListFilter, Plus, TriangleAlert } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { usePageReading } from '@/components/ui/page-reading';
import { Page, PageHeader } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useMetrics } from '@/lib/queries/metrics';
import { useRefreshChoice } from '@/lib/queries/refresh';
import { useTimeline } from '@/lib/queries/timeline';
import { ChartsSkeleton } from './charts-skeleton';
import { LoadDock } from './load/load-dock';
import { MemberFilter } from './member-filter';
import { MetricsToolbar, RangeEnd } from './metrics-toolbar';
import { drawnRange, leaderAt, memberLineStyles, shownMembers } from './chart-data';
import { SharedNote } from './shared-note';
import { useMetricsState, views, type MetricsState } from './use-metrics-state';
import type { WhatChangedProps } from './what-changed/period';
import { ZoomControls } from './zoom-controls';
import { BudgetNote } from '@/components/ui/budget-note';

// The charting library loads after the page itself.
const ChartGrid = dynamic(() => import('./chart-grid').then((module) => module.ChartGrid), {
  ssr: false,
  loading: () => <ChartsSkeleton />,
});

const KeyPicker = dynamic(() => import('./key-picker').then((module) => module.KeyPicker), { ssr: false });

const TimelineView = dynamic(() => import('./timeline/timeline-view').then((module) => module.TimelineView), {
  ssr: false,
  loading: () => <ChartsSkeleton />,
});

interface MetricsPageProps {
  readonly cluster: string;
  readonly whatChanged: ComponentType<WhatChangedProps>;
}

export function MetricsPage({ cluster, whatChanged: WhatChanged }: MetricsPageProps) {
  const t = useTranslations('metrics');
  const words = useTranslations('timeline');
  const state = useMetricsState(cluster);
  const refresh = useRefreshChoice();
  const { data, error, refetch } = useMetrics(cluster, { ...state, refresh });
  // The events are above the charts, which would move down if they were drawn first.
  const { isPending, failureCount } = useTimeline(cluster, { ...state, refresh });
  const awaitsEvents = isPending && failureCount === 0;
  usePageReading({ isPast: state.to !== null });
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
        {state.to !== null && <RangeEnd state={state} to={state.to} />}
      </PageHeader>
      <MetricsToolbar state={state} metrics={data} />
      {state.view === 'timeline' ? (
        <TimelineView cluster={cluster} state={state} />
      ) : data !== undefined && !awaitsEvents ? (
        <div className="flex flex-col gap-3 **:scroll-mt-14">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          <MetricsBody cluster={cluster} metrics={data} state={state}>
            <WhatChanged cluster={cluster} subject={state} />
          </MetricsBody>
          <LoadDock cluster={cluster} state={state} metrics={data} />
        </div>
      ) : error !== null ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : (
        <ChartsSkeleton />
      )}
    </Page>
  );
}

function MetricsBody({
  cluster,
  metrics,
  state,
  children,
}: {
  /** Further buttons. */
  readonly children: ReactNode;
  readonly cluster: string;
  readonly metrics: MetricsResponse;
  readonly state: MetricsState;
}) {
  const t = useTranslations('metrics');
  const names = metrics.members.map(({ name }) => name);
  const shown = shownMembers(names, state.members);
  const styles = memberLineStyles(names);
  const range = drawnRange(metrics);
  const sampled = metrics.members.some(({ series }) =>
    Object.values(series).some((values) => values?.some((value) => value !== null)),
  );
  return (
    <>
      <SourceNote metrics={metrics} />
      <SharedNote sharedAddresses={metrics.sharedAddresses} />
      <div className="flex flex-wrap items-start justify-between gap-2">
        <MemberFilter
          styles={styles}
          shown={shown}
          leader={leaderAt(metrics, state.at ?? metrics.to)}
          onChange={state.setMembers}
        />
        <div className="ml-auto flex flex-wrap items-center justify-end gap-1">
          <ZoomControls state={state} range={range} />
          {children}
          <AddChart cluster={cluster} state={state} />
        </div>
      </div>
      {!sampled ? (
        <NoSamples metrics={metrics} />
      ) : shown.length === 0 ? (
        <EmptyState icon={ListFilter} title={t('nothingShown')}>
          {t('nothingShownNext')}
        </EmptyState>
      ) : (
        <ChartGrid
          cluster={cluster}
          state={state}
          metrics={metrics}
          range={range}
          styles={styles}
          shown={shown}
        />
      )}
    </>
  );
}

function AddChart({ cluster, state }: { readonly cluster: string; readonly state: MetricsState }) {
  const t = useTranslations('metrics.keys');
  // Null until the first use, when the picker's code loads.
  const [isOpen, setIsOpen] = useState<boolean | null>(null);
  return (
    <>
      <Button icon={Plus} onClick={() => setIsOpen(true)}>
        {t('add')}
      </Button>
      {isOpen !== null && (
        <KeyPicker cluster={cluster} state={state} open={isOpen} onClose={() => setIsOpen(false)} />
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
  if (metrics.source === 'console') return <BudgetNote isLimited={metrics.isLimitedByBudget} />;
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

/** The empty state: no member has answered yet, or the range has no sample. */
function NoSamples({ metrics }: { readonly metrics: MetricsResponse }) {
  const t = useTranslations('metrics');
  const { oldest } = metrics;
  return (
    <EmptyState icon={ChartLine} title={t(oldest === null ? 'gathering' : 'emptyRange')}>
      {oldest === null
        ? t('gatheringNext', { seconds: String(metrics.sampleEveryMs / 1000) })
        : t.rich('emptyRangeNext', { time: () => <Time at={oldest} /> })}
    </EmptyState>
  );
}
