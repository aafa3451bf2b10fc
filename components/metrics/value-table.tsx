'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Unknown } from '@/components/ui/values';
import type { MetricsResponse } from '@/lib/api/metrics';
import { latestValue, valueAt } from './chart-data';
import { seriesIn, sinceResetSpecs, unitOf } from './chart-specs';
import type { ChartView } from './chart-view';
import { LeaderMark } from './leader-mark';
import { Swatch } from './swatch';
import { useMetricFormatter } from './use-metric-formatter';
import { seriesNames, type SeriesName, type SpanName } from '@/lib/api/measures';

interface ValueTableProps {
  /** Contains only the selected members. */
  readonly metrics: MetricsResponse;
  readonly view: ChartView;
}

type TableSeries = Exclude<SeriesName, `${SpanName}Median`>;
const lifetimeSeries = sinceResetSpecs.flatMap(seriesIn);
/** The medians only serve as the lower edge of a band, so the table omits them. */
const tableSeries = seriesNames.filter(
  (name): name is TableSeries => !name.endsWith('Median') && !lifetimeSeries.includes(name),
);

/** The charts as a table, with a row per metric and a column per member. */
export function ValueTable({ metrics, view: { styles, held, state, leaderAt } }: ValueTableProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const formatValue = useMetricFormatter();
  const rows = tableSeries.filter((series) =>
    metrics.members.some((member) => member.series[series] !== undefined),
  );
  const columns: Column<TableSeries>[] = [
    { key: 'metric', head: t('table.metric'), phone: 'title', cell: (series) => t(`series.${series}`) },
    ...metrics.members.map((member) => {
      const style = styles.find(({ name }) => name === member.name)!;
      return {
        key: member.name,
        numeric: true,
        head: (
          <span title={member.name} className="inline-flex items-center gap-1.5">
            <Swatch look={style} />
            {style.label}
            {member.name === leaderAt(held) && <LeaderMark />}
          </span>
        ),
        cell: (series: TableSeries) => {
          const values = member.series[series];
          const value = held === null ? latestValue(values) : valueAt(metrics.times, values, held);
          return value === null ? <Unknown /> : formatValue(value, unitOf(series));
        },
      };
    }),
  ];
  const unpinned = t(state.to === null ? 'table.latest' : 'table.last');
  const resolution = {
    sample: formatDuration(metrics.sampleEveryMs, locale),
    step: formatDuration(metrics.stepMs, locale),
  };
  return (
    <Panel
      flush
      title={held === null ? unpinned : t.rich('table.at', { time: () => <Time at={held} /> })}
      note={`${t('every', resolution)} ${t('table.hint')}`}
    >
      <Table label={t('table.label')} columns={columns} rows={rows} rowKey={(series) => series} />
    </Panel>
  );
}
