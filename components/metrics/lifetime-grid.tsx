'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { ErrorNote } from '@/components/ui/states';
import type { MetricRange, MetricsResponse } from '@/lib/api/metrics';
import { useMetrics } from '@/lib/queries/metrics';
import { pagePaths } from '@/lib/queries/paths';
import { useRefreshChoice } from '@/lib/queries/refresh';
import { drawnRange, latestValue, markTimes, valueAt, type Values } from './chart-data';
import { hasData, linesOf, seriesIn, sinceResetSpecs, type ChartSpec } from './chart-specs';
import { chartColumns } from './charts-skeleton';
import { CursorStore, useCursor } from './cursor';
import { CursorTime } from './cursor-time';
import { Plot } from './plot';
import { useMetricFormatter } from './use-metric-formatter';
import { zoomBetween, zoomText } from './zoom';

const ranges = ['1h', '24h', '7d'] as const;
const lifetimeSeries = sinceResetSpecs.flatMap(seriesIn);
const look = { color: 'var(--series-1)', dash: undefined };

export function LifetimeGrid({ cluster, member }: { readonly cluster: string; readonly member: string }) {
  const t = useTranslations('metrics');
  const [range, setRange] = useState<MetricRange>('1h');
  const [cursor] = useState(() => new CursorStore());
  const { data, error, refetch } = useMetrics(
    cluster,
    { range, to: null, refresh: useRefreshChoice() },
    lifetimeSeries,
  );
  const members = data?.members.filter(({ name }) => name === member) ?? [];
  const specs = sinceResetSpecs.filter((spec) => hasData(members, spec));
  const href = pagePaths.metrics(cluster, { member, range });
  return (
    <div className="flex flex-col gap-2">
      <div className="flex flex-wrap items-center justify-between gap-2 pl-2">
        <p className="text-xs text-ink-2">{t('sinceReset.note')}</p>
        <Segmented<MetricRange>
          label={t('range')}
          value={range}
          onChange={setRange}
          options={ranges.map((value) => ({ value, label: t(`ranges.${value}`) }))}
        />
      </div>
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      {data === undefined ? (
        error === null && <Skeleton className="h-48" />
      ) : specs.length === 0 ? (
        <p className="px-2 text-ink-2">{t('keys.noValues')}</p>
      ) : (
        <div className={chartColumns}>
          {specs.map((spec) => (
            <LifetimeChart
              key={spec.id}
              spec={spec}
              metrics={{ ...data, members }}
              cursor={cursor}
              href={href}
            />
          ))}
        </div>
      )}
    </div>
  );
}

interface ChartProps {
  readonly spec: ChartSpec;
  /** Contains only this member. */
  readonly metrics: MetricsResponse;
  readonly cursor: CursorStore;
  /** The same range on the Metrics page, which shows what happened at a selected time. */
  readonly href: string;
}

function LifetimeChart(props: ChartProps) {
  const { spec, metrics, cursor, href } = props;
  const t = useTranslations('metrics');
  const router = useRouter();
  const title = t(`charts.${spec.id}`);
  const range = drawnRange(metrics);
  return (
    <section className="min-w-0 rounded-base border border-line bg-surface">
      <header className="px-3 pt-2">
        <h3 className="truncate text-sm">{title}</h3>
        <p className="truncate text-xs text-ink-3">{t(`notes.${spec.note}`)}</p>
        <Figures {...props} />
      </header>
      <div className="relative h-36">
        <Plot
          title={title}
          range={range}
          times={metrics.times}
          lines={linesOf(metrics.members[0]!, look, spec)}
          marks={markTimes(metrics.marks, range.from, range.to)}
          held={null}
          cursor={cursor}
          onPin={(at) => router.push(`${href}&at=${Math.round(at)}`)}
          onZoom={(one, other) => router.push(`${href}&zoom=${zoomText(zoomBetween(one, other, range.to))}`)}
        />
      </div>
    </section>
  );
}

/** The values under the crosshair, or else the latest. */
function Figures({ spec: { lines, band }, metrics: { times, members }, cursor }: ChartProps) {
  const t = useTranslations('metrics.legend');
  const formatValue = useMetricFormatter();
  const at = useCursor(cursor);
  const current = (values: Values | undefined) =>
    at === null ? latestValue(values) : valueAt(times, values, at);
  const names = band === undefined ? lines : [band[0], ...lines, band[1]];
  return (
    <p className="tnum flex h-6 items-center gap-2.5 text-xs whitespace-nowrap">
      {names.map((name, index) => (
        <span key={name}>
          {band !== undefined && <span className="text-ink-2">p{name.slice(-2)} </span>}
          {lines.length > 1 && <span className="text-ink-2">{t(index === 0 ? 'most' : 'least')} </span>}
          <span className="font-semibold">{formatValue(current(members[0]!.series[name]), 'ms')}</span>
        </span>
      ))}
      <span className="ml-auto truncate">{at !== null && <CursorTime at={at} />}</span>
    </p>
  );
}
