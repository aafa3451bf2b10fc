'use client';

import { useTranslations } from 'use-intl';
import { latencyPoints, latencySeries, type LatencyKind } from '@/components/ui/current-latency';
import { useMemberNames } from '@/components/ui/member-names';
import { Sparkline } from '@/components/ui/sparkline';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useEvenMetrics } from '@/lib/queries/metrics';

const trendPointsMax = 60;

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

export const useLatencyHistory = (cluster: string) =>
  useEvenMetrics(cluster, { range: '15m', to: null }, latencySeries).data;

interface LatencyTrendProps {
  readonly history: MetricsResponse | undefined;
  readonly member: string;
  readonly kind: LatencyKind;
}

/** A sparkline of the last 15 minutes. */
export function LatencyTrend({ history, member, kind }: LatencyTrendProps) {
  const { styleOf } = useMemberNames();
  const t = useTranslations('currentLatency');
  const series = history?.members.find(({ name }) => name === member)?.series ?? {};
  const values = latencyPoints(series, kind).map((point) => point?.ms ?? null);
  if (values.filter((ms) => ms !== null).length < 2) return null;
  return (
    <Sparkline
      values={downsample(values, trendPointsMax)}
      width={36}
      color={styleOf(member).color}
      label={t('trend', { kind: t(`kinds.${kind}`) })}
    />
  );
}
