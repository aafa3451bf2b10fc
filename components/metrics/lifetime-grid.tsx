'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { ErrorNote } from '@/components/ui/states';
import type { MetricRange, MetricsResponse } from '@/lib/api/metrics';
import { Store } from '@/lib/base/store';
import { useMetrics, usePresentMetrics } from '@/lib/queries/metrics';
import { pagePaths } from '@/lib/queries/paths';
import { drawnRange, latestValue } from './chart-data';
import { hasData, plotLinesOf, mainValues, seriesIn, sinceResetSpecs, type ChartSpec } from './chart-specs';
import type { CursorStore } from './chart-view';
import { chartColumns } from './charts-skeleton';
import { Tile } from './tile';
import { valueText } from './value-axis';

const ranges = ['1h', '24h', '7d'] as const;
const lifetimeSeries = sinceResetSpecs.flatMap(seriesIn);

export function LifetimeGrid({ cluster, member }: { readonly cluster: string; readonly member: string }) {
  const t = useTranslations('metrics');
  const [range, setRange] = useState<MetricRange>('1h');
  const [cursor] = useState(() => new Store<number | null>(null));
  const { data, error, refetch } = useMetrics(cluster, { range, to: null }, lifetimeSeries);
  const present = usePresentMetrics(cluster, lifetimeSeries)?.members.find(({ name }) => name === member);
  const members = data?.members.filter(({ name }) => name === member) ?? [];
  const specs = sinceResetSpecs.filter((spec) => hasData(members, spec));
  const href = pagePaths.metrics(cluster, { member, range });
  return (
    <div className="flex flex-col gap-2">
      <Segmented<MetricRange>
        label={t('range')}
        value={range}
        onChange={setRange}
        options={ranges.map((value) => ({ value, label: t(`ranges.${value}`) }))}
        className="self-start"
      />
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
              figure={present === undefined ? null : latestValue(mainValues(present, spec))}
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
  /** The present value. */
  readonly figure: number | null;
  readonly cursor: CursorStore;
  /** The same range on the Metrics page, which shows what happened at a selected time. */
  readonly href: string;
}

function LifetimeChart({ spec, metrics, figure, ...props }: ChartProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { nameOf, styleOf } = useMemberNames();
  const member = metrics.members[0]!;
  const lines = plotLinesOf(member, styleOf(member.name), spec).map((line, order) => ({
    ...line,
    label:
      spec.second === undefined ? nameOf(member.name) : t(`legend.${order === 0 ? 'most' : spec.second}`),
  }));
  return (
    <Tile
      {...props}
      heading="h3"
      title={t(`charts.${spec.id}`)}
      figure={valueText(figure, spec, locale)}
      notes={[t(`notes.${spec.note}`), t('sinceReset.note')]}
      range={drawnRange(metrics)}
      times={metrics.times}
      lines={lines}
      unit={spec.unit}
      marks={metrics.marks}
    />
  );
}
