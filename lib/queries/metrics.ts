import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { SeriesName } from '@/lib/api/measures';
import type { MetricRange, MetricsResponse } from '@/lib/api/metrics';
import { apiQuery } from './api';
import { usePaused } from './refresh';
import type { RouteQuery } from './routes';

export interface MetricsOptions {
  readonly range: MetricRange;
  /** Replaces `range` while a chart is zoomed. */
  readonly from?: number | null;
  /** The end of the range. Null means now. */
  readonly to: number | null;
}

/** A longer range changes more slowly, so it is polled less often. */
export const metricsPollMs: Readonly<Record<MetricRange, number>> = {
  '5m': 5_000,
  '15m': 7_500,
  '1h': 30_000,
  '6h': 60_000,
  '24h': 60_000,
  '7d': 300_000,
  '30d': 300_000,
};

const earlyPollMs = 1_000;

/** A new cluster has finer points than is usual for the range, so its charts are polled once per point. */
function chartsPollMs(range: MetricRange, metrics: MetricsResponse | undefined): number {
  if (metrics?.isSamplingEarly === true) return earlyPollMs;
  if (metrics?.oldest === null) return metricsPollMs['5m'];
  return Math.min(metricsPollMs[range], Math.max(metricsPollMs['5m'], metrics?.stepMs ?? Infinity));
}

function useMetricsRoute(
  cluster: string,
  { range, from, to }: MetricsOptions,
  selection: Pick<RouteQuery<'GET clusters/[cluster]/metrics'>, 'series' | 'key' | 'keys' | 'early'>,
) {
  const isActive = !usePaused();
  const query = {
    range,
    from: from ?? undefined,
    to: to ?? undefined,
    fit: 'true',
    ...selection,
    sparse: 'true',
  } as const;
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/metrics', { cluster, query }),
    refetchInterval: ({ state }) => to === null && isActive && chartsPollMs(range, state.data),
    refetchOnWindowFocus: isActive,
    placeholderData: keepPreviousData,
  });
}

/** Without `series`, it loads all of them. The times of a new cluster are not evenly spaced. */
export function useMetrics(cluster: string, options: MetricsOptions, series?: readonly SeriesName[]) {
  return useMetricsRoute(cluster, options, { series: series?.join(','), early: 'true' });
}

/**
 * The range for current values. Its last points are single samples, whereas those of a long range merge up to two hours.
 * It is also the default range of the Metrics page.
 */
const presentRange = { range: '15m', to: null } as const;

const ifCurrent = ({ data, error }: ReturnType<typeof useMetrics>): MetricsResponse | undefined =>
  error === null ? data : undefined;

/** The source of present values, whichever range a chart shows. */
export function usePresentMetrics(
  cluster: string,
  series?: readonly SeriesName[],
): MetricsResponse | undefined {
  return ifCurrent(useMetrics(cluster, presentRange, series));
}

export function usePresentKey(cluster: string, key: string): MetricsResponse | undefined {
  return ifCurrent(useKeyMetrics(cluster, presentRange, key));
}

/** Omits a new cluster's early samples, so the points are evenly spaced, as a chart without a time axis needs. */
export function useEvenMetrics(cluster: string, options: MetricsOptions, series: readonly SeriesName[]) {
  return useMetricsRoute(cluster, options, { series: series.join(',') });
}

/** The reply's `key` has the history of one mntr key. */
export function useKeyMetrics(cluster: string, options: MetricsOptions, key: string) {
  return useMetricsRoute(cluster, options, { series: '', key });
}

/** The reply's `keys` lists what the members report. */
export function useReportedKeys(cluster: string) {
  return useMetricsRoute(cluster, { range: '5m', to: null }, { series: '', keys: 'true' });
}
