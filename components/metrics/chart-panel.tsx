'use client';

import { memo, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import type { MetricsResponse } from '@/lib/api/metrics';
import { ChartValues } from './chart-values';
import type { CursorStore } from './cursor';
import { MetricChart } from './metric-chart';
import { chartRows, type ChartSpec, type MemberLineStyle } from './chart-data';

export interface ChartPanelProps {
  readonly spec: ChartSpec;
  readonly metrics: MetricsResponse;
  readonly styles: readonly MemberLineStyle[];
  readonly cursor: CursorStore;
  readonly held: number | null;
  readonly onPin: (at: number) => void;
}

/** One chart with its name, its unit, and the values under the cursor or else the latest values. */
export const ChartPanel = memo(function ChartPanel(props: ChartPanelProps) {
  const { spec, metrics, styles, cursor, held, onPin } = props;
  const t = useTranslations('metrics');
  const rows = useMemo(() => chartRows(metrics.times, metrics.members, spec), [metrics, spec]);
  const note = spec.note === undefined ? t(`units.${spec.unit}`) : t(`notes.${spec.note}`);
  return (
    <section className="min-w-0 rounded-base border border-line bg-surface pt-2 pb-1">
      <header className="px-3">
        <div className="flex items-baseline gap-2">
          <h2 className="truncate text-sm">{t(`charts.${spec.id}`)}</h2>
          <span className="truncate text-xs text-ink-3">{note}</span>
        </div>
        <ChartValues spec={spec} metrics={metrics} styles={styles} cursor={cursor} />
      </header>
      <MetricChart
        spec={spec}
        rows={rows}
        from={metrics.from}
        to={metrics.to}
        marks={metrics.marks}
        styles={styles}
        cursor={cursor}
        held={held}
        onPin={onPin}
      />
    </section>
  );
});
