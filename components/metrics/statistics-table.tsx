'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Swatch } from '@/components/ui/member-name';
import { Table, type Column } from '@/components/ui/table';
import type { PlotLine } from './chart-data';
import { valueText, type ValueAxis } from './value-axis';

const statistics = {
  least: (values: readonly number[]) => Math.min(...values),
  mean: (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length,
  most: (values: readonly number[]) => Math.max(...values),
};

/** The legend of an enlarged chart, with statistics of the points in the range. */
export function StatisticsTable({
  lines,
  axis,
}: {
  readonly lines: readonly PlotLine[];
  readonly axis: ValueAxis;
}) {
  const t = useTranslations('metrics.legend');
  const { locale } = useDisplay();
  const columns: Column<PlotLine>[] = [
    {
      key: 'member',
      head: t('member'),
      cell: (line) => (
        <span className="flex gap-1.5">
          <Swatch {...line} />
          {line.label}
        </span>
      ),
    },
    ...(['least', 'mean', 'most'] as const).map((key) => ({
      key,
      head: t(key),
      numeric: true,
      className: 'sm:w-36',
      cell: ({ values }: PlotLine) => {
        const known = values.filter((value) => value !== null);
        return valueText(known.length === 0 ? null : statistics[key](known), axis, locale);
      },
    })),
  ];
  return <Table label={t('label')} columns={columns} rows={lines} rowKey={({ label }) => label} />;
}
