'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatAbsolute } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Unknown } from '@/components/ui/values';
import type { MetricsResponse } from '@/lib/api/metrics';
import { latestValue, unitOf, valueAt, type MemberLineStyle } from './chart-data';
import { Swatch } from './swatch';
import { useMetricFormatter } from './use-metric-formatter';
import { seriesNames, type SeriesName, type SpanName } from '@/lib/api/measures';

export interface ValueTableProps {
  readonly metrics: MetricsResponse;
  readonly styles: readonly MemberLineStyle[];
  /** The pinned time, or null for the latest values. */
  readonly at: number | null;
  readonly onUnpin: () => void;
}

type TableSeries = Exclude<SeriesName, `${SpanName}Median`>;
/** The medians only serve as the lower edge of a band, so the table omits them. */
const tableSeries = seriesNames.filter((name): name is TableSeries => !name.endsWith('Median'));

/** The charts as a table, with a row per metric and a column per member. */
export function ValueTable({ metrics, styles, at, onUnpin }: ValueTableProps) {
  const t = useTranslations('metrics');
  const { locale, zone } = useDisplay();
  const formatValue = useMetricFormatter();
  const rows = tableSeries.filter((series) =>
    metrics.members.some((member) => member.series[series] !== undefined),
  );
  const columns = useMemo<readonly Column<TableSeries>[]>(
    () => [
      { key: 'metric', head: t('table.metric'), cell: (series) => t(`series.${series}`) },
      ...metrics.members.map((member, index) => ({
        key: member.name,
        numeric: true,
        head: (
          <span className="inline-flex items-center gap-1.5 font-mono">
            {styles[index] !== undefined && <Swatch look={styles[index]} />}
            {member.name}
          </span>
        ),
        cell: (series: TableSeries) => {
          const values = member.series[series];
          const value = at === null ? latestValue(values) : valueAt(metrics.times, values, at);
          return value === null ? <Unknown /> : formatValue(value, unitOf(series));
        },
      })),
    ],
    [metrics, styles, at, t, formatValue],
  );
  const title = at === null ? t('table.latest') : t('table.at', { time: formatAbsolute(at, locale, zone) });
  return (
    <Panel
      flush
      title={title}
      note={at === null ? t('table.hint') : undefined}
      actions={at !== null && <Button onClick={onUnpin}>{t('table.release')}</Button>}
    >
      <Table label={title} columns={columns} rows={rows} rowKey={(series) => series} />
    </Panel>
  );
}
