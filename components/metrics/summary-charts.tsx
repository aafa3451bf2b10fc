'use client';

import { latencySeries } from '@/components/ui/current-latency';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Skeleton } from '@/components/ui/panel';
import type { SeriesName } from '@/lib/api/measures';
import { useMetrics } from '@/lib/queries/metrics';
import type { MemberState } from './summary-data';

export interface SummaryChartsProps {
  readonly cluster: string;
  /** Shows this member instead of the whole cluster. */
  readonly member?: string;
  readonly states: readonly MemberState[];
}

const grid = onDemand(() => import('./summary-grid'));

const series: readonly SeriesName[] = [
  ...latencySeries,
  'stallMs',
  'probeMs',
  'receivedPerSecond',
  'ownPerSecond',
  'connections',
  'ownConnections',
  'znodes',
  'dataBytes',
];

/** Latency, requests, connections and size in the last hour. The grid fills a taller parent. */
export function SummaryCharts({ cluster, member, states }: SummaryChartsProps) {
  const { data, error, refetch } = useMetrics(cluster, { range: '1h', to: null }, series);
  const loaded = useOnDemand(grid, true);
  return (
    <div className="grid h-full min-w-0 grid-cols-1 grid-rows-[repeat(4,minmax(172px,1fr))] gap-3 sm:grid-cols-2 sm:grid-rows-[repeat(2,minmax(188px,1fr))]">
      {loaded === null || (data === undefined && error === null) ? (
        Array.from({ length: 4 }, (_, index) => <Skeleton key={index} />)
      ) : (
        <loaded.SummaryGrid
          cluster={cluster}
          member={member}
          states={states}
          metrics={data}
          error={error}
          onRetry={() => void refetch()}
        />
      )}
    </div>
  );
}
