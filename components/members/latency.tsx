'use client';

import { useTranslations } from 'use-intl';
import { Sparkline } from '@/components/ui/sparkline';
import { Num, Unknown } from '@/components/ui/values';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MemberView } from '@/lib/api/overview';
import { useMetrics } from '@/lib/queries/metrics';
import { useRefreshChoice } from '@/lib/queries/refresh';

const trendPointsMax = 60;
const latencySeries = ['readMean', 'updateMean', 'latencyAvg'] as const;

/** Returns each member's latency over the last 15 minutes, downsampled for a sparkline. */
export function useLatencyTrend(cluster: string): ReadonlyMap<string, readonly (number | null)[]> {
  const { data } = useMetrics(
    cluster,
    { range: '15m', to: null, refresh: useRefreshChoice() },
    latencySeries,
  );
  return new Map(
    data?.members.map(({ name, series }) => [name, downsample(latencyOf(series), trendPointsMax)]),
  );
}

/** The higher of read and write latency per interval. Without `mntr`, only the average since the last reset is known. */
function latencyOf({
  readMean,
  updateMean,
  latencyAvg = [],
}: MetricsResponse['members'][number]['series']): readonly (number | null)[] {
  const known = updateMean ?? readMean;
  if (known === undefined) return latencyAvg;
  return known.map((_, index) => {
    const [read, update] = [readMean?.[index] ?? null, updateMean?.[index] ?? null];
    return read === null || update === null ? (read ?? update) : Math.max(read, update);
  });
}

/** Keeps the maximum of each bucket, so that spikes stay visible. A bucket with only gaps stays a gap. */
export function downsample(values: readonly (number | null)[], pointsMax: number): (number | null)[] {
  if (values.length <= pointsMax) return [...values];
  const size = values.length / pointsMax;
  return Array.from({ length: pointsMax }, (_, index) => {
    const bucket = values.slice(Math.floor(index * size), Math.floor((index + 1) * size));
    const known = bucket.filter((value) => value !== null);
    return known.length === 0 ? null : Math.max(...known);
  });
}

export interface LatencyProps {
  readonly latency: MemberView['latencyMs'];
  readonly trend: readonly (number | null)[] | undefined;
}

export function Latency({ latency, trend }: LatencyProps) {
  const t = useTranslations('overview.members');
  if (latency === null) return <Unknown />;
  return (
    <span
      className="inline-flex items-center justify-end gap-2 align-middle"
      title={t('latencyHint', { min: String(latency.min), max: String(latency.max) })}
    >
      {trend !== undefined && trend.length > 1 && (
        <Sparkline values={trend} width={36} label={t('latencyTrend')} />
      )}
      <span className="min-w-6">
        <Num value={latency.avg} measure />
      </span>
    </span>
  );
}
