'use client';

import { latencySeries } from '@/components/ui/current-latency';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Skeleton } from '@/components/ui/panel';
import { isSharedAddress } from '@/lib/api/blind-spots';
import type { SeriesName } from '@/lib/api/measures';
import type { MemberView } from '@/lib/api/overview';
import { useMetrics } from '@/lib/queries/metrics';
import type { LiveMemberState } from './summary-data';

export interface SummaryChartsProps {
  readonly cluster: string;
  /** Shows this member instead of the whole cluster. */
  readonly member?: string;
  readonly states: readonly (LiveMemberState & Pick<MemberView, 'blindSpots'>)[];
}

const grid = onDemand(() => import('./summary-grid'));

const series: readonly SeriesName[] = [
  ...latencySeries,
  'stallMs',
  'probeMs',
  'latencyAvg',
  'writesPerSecond',
  'receivedPerSecond',
  'ownPerSecond',
  'connections',
  'ownConnections',
  'znodes',
  'dataBytes',
];

/** Two columns, in which an odd first tile takes a whole row. Three tiles share one row if there is room. */
const gridClass = [
  'grid h-full auto-rows-[minmax(172px,1fr)] grid-cols-1 gap-3 sm:auto-rows-[minmax(188px,1fr)] sm:grid-cols-2',
  'sm:*:first:nth-last-[odd]:col-span-2',
  '@2xl:has-[>:nth-child(3):last-child]:grid-cols-3 @2xl:*:first:nth-last-3:col-span-1!',
].join(' ');

/** The Overview has all tiles in one row if there is room, so that its members stay in view. */
const rowClass =
  'grid auto-rows-[minmax(172px,1fr)] gap-3 @lg:grid-cols-2 @3xl:auto-cols-fr @3xl:grid-flow-col @3xl:grid-cols-none';

/** Latency, load and size in the last hour. */
export function SummaryCharts({ cluster, member, states }: SummaryChartsProps) {
  const { data, error, refetch } = useMetrics(cluster, { range: '1h', to: null }, series);
  const loaded = useOnDemand(grid, true);
  const shown = states.filter(({ name }) => member === undefined || name === member);
  const expected = shown.length > 0 && shown.every(isSharedAddress) ? 3 : 4;
  return (
    <div className="@container h-full min-w-0">
      <div className={member === undefined ? rowClass : gridClass}>
        {loaded === null || (data === undefined && error === null) ? (
          Array.from({ length: expected }, (_, index) => <Skeleton key={index} />)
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
    </div>
  );
}
