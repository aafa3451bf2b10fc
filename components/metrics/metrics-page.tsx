'use client';

import { ChartLine, ListFilter, TriangleAlert } from 'lucide-react';
import { useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Hint } from '@/components/ui/hint';
import { lazyComponent } from '@/components/ui/lazy';
import { usePageReading } from '@/components/ui/page-reading';
import { Page } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useMetrics } from '@/lib/queries/metrics';
import { ChartsSkeleton } from './charts-skeleton';
import { MetricsToolbar } from './metrics-toolbar';
import { hasValue, shownMembers } from './chart-data';
import { useMetricsState, type MetricsState } from './use-metrics-state';
import type { WhatChangedDialogProps } from './what-changed/period';
import { BudgetNote } from '@/components/ui/budget-note';

// The charting library loads after the page itself, together with the data.
const ChartGrid = lazyComponent(
  () => import('./chart-grid').then((module) => module.ChartGrid),
  ChartsSkeleton,
);

const TimelineView = lazyComponent(
  () => import('./timeline/timeline-view').then((module) => module.TimelineView),
  ChartsSkeleton,
);

ChartGrid.preload();

interface MetricsPageProps {
  readonly cluster: string;
  readonly whatChanged: ComponentType<WhatChangedDialogProps>;
}

export function MetricsPage({ cluster, whatChanged: WhatChanged }: MetricsPageProps) {
  const state = useMetricsState(cluster);
  const { data, error, refetch } = useMetrics(cluster, state);
  // Null until the first use, when the dialog's code loads.
  const [isComparing, setComparing] = useState<boolean | null>(null);
  usePageReading({ isPast: state.to !== null || (state.at !== null && state.view === 'charts') });
  const shared = { cluster, state, onWhatChanged: () => setComparing(true) };
  return (
    <Page>
      <div className="@container">
        <MetricsToolbar {...shared} metrics={data} />
        {state.view === 'timeline' ? (
          <TimelineView cluster={cluster} state={state} />
        ) : data !== undefined ? (
          <div className="flex flex-col gap-3">
            {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
            <Caveats metrics={data} />
            <Charts {...shared} metrics={data} />
          </div>
        ) : error !== null ? (
          <ErrorState error={error} onRetry={() => void refetch()} />
        ) : (
          <ChartsSkeleton />
        )}
      </div>
      {isComparing !== null && (
        <WhatChanged
          cluster={cluster}
          subject={{ ...state, ...state.selected }}
          open={isComparing}
          onOpenChange={setComparing}
        />
      )}
    </Page>
  );
}

interface ChartsProps {
  readonly cluster: string;
  readonly metrics: MetricsResponse;
  readonly state: MetricsState;
  readonly onWhatChanged: () => void;
}

function Charts(props: ChartsProps) {
  const t = useTranslations('metrics');
  const { metrics, state } = props;
  const names = metrics.members.map(({ name }) => name);
  const shown = shownMembers(names, state.members);
  if (!metrics.members.some(({ series }) => Object.values(series).some(hasValue)))
    return <NoSamples metrics={metrics} />;
  if (shown.length > 0) return <ChartGrid {...props} shown={shown} />;
  return (
    <EmptyState icon={ListFilter} title={t('nothingShown')}>
      {t('nothingShownNext')}
    </EmptyState>
  );
}

/** Says why values are missing, or that they come from Prometheus. */
function Caveats({ metrics }: { readonly metrics: MetricsResponse }) {
  const t = useTranslations('metrics');
  const { source, sourceFault, sourceNotes, sharedAddresses = [] } = metrics;
  const warnings = [...(sourceFault === null ? [] : [`${t('historyFault')} ${sourceFault}`]), ...sourceNotes];
  return (
    <>
      {source === 'console' ? (
        <BudgetNote isLimited={metrics.isLimitedByBudget} />
      ) : (
        <p className="-my-1.5 text-xs text-ink-2">
          {t('fromPrometheus')}
          <Hint about="Prometheus" text={t('fromPrometheusHint')} />
        </p>
      )}
      {sharedAddresses.map((address) => (
        <p key={address} className="text-xs wrap-anywhere text-ink-2">
          {t('sharedAddress', { address })}
        </p>
      ))}
      {warnings.map((warning) => (
        <p key={warning} role="status" className="flex items-start gap-2 rounded-base bg-warn-soft px-3 py-2">
          <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
          <span className="min-w-0 wrap-anywhere">{warning}</span>
        </p>
      ))}
    </>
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
