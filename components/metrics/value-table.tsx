'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import { MemberName } from '@/components/ui/member-name';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { Unknown } from '@/components/ui/values';
import type { MetricsResponse } from '@/lib/api/metrics';
import { valueAt } from './chart-data';
import { reported, seriesIn, sinceResetSpecs, unitOf } from './chart-specs';
import type { ChartView } from './chart-view';
import { valueText } from './value-axis';
import { seriesNames, type SeriesName, type SpanName } from '@/lib/api/measures';

interface ValueTableProps {
  /** Contains only the selected members. */
  readonly metrics: MetricsResponse;
  readonly view: ChartView;
}

type TableSeries = Exclude<SeriesName, `${SpanName}Median`>;
const lifetimeSeries = sinceResetSpecs.flatMap(seriesIn).filter((name) => !reported.lines.includes(name));
/** The medians only serve as the lower edge of a band, so the table omits them. */
const tableSeries = seriesNames.filter(
  (name): name is TableSeries => !name.endsWith('Median') && !lifetimeSeries.includes(name),
);

/** The charts as a table, with a row per metric and a column per member. */
export function ValueTable({ metrics, view: { held, state, figures } }: ValueTableProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { times, members } = state.to === null ? figures : metrics;
  const rows = tableSeries.filter((series) =>
    metrics.members.some((member) => member.series[series] !== undefined),
  );
  const columns: Column<TableSeries>[] = [
    { key: 'metric', head: t('table.metric'), phone: 'title', cell: (series) => t(`series.${series}`) },
    ...metrics.members.map((member) => ({
      key: member.name,
      numeric: true,
      head: <MemberName address={member.name} />,
      cell: (series: TableSeries) => {
        const value = valueAt(times, members.find(({ name }) => name === member.name)?.series[series], held);
        return value === null ? <Unknown /> : valueText(value, { unit: unitOf(series) }, locale);
      },
    })),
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
      note={`${t(metrics.hasEarlySamples === true ? 'everyEarly' : 'every', resolution)} ${t('table.hint')}`}
    >
      <Table label={t('table.label')} columns={columns} rows={rows} rowKey={(series) => series} />
    </Panel>
  );
}
