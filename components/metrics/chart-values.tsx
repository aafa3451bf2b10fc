'use client';

import { useDisplay } from '@/components/ui/display';
import { formatClock } from '@/lib/base/format';
import type { MetricsResponse } from '@/lib/api/metrics';
import { useCursor, type CursorStore } from './cursor';
import { latestValue, valueAt, type ChartSpec, type MemberLineStyle } from './chart-data';
import { Swatch } from './swatch';
import { useMetricFormatter } from './use-metric-formatter';
import { type SeriesName } from '@/lib/api/measures';

export interface ChartValuesProps {
  readonly spec: ChartSpec;
  readonly metrics: MetricsResponse;
  readonly styles: readonly MemberLineStyle[];
  readonly cursor: CursorStore;
}

/** Shows each member's value under the cursor, or else its latest value. A gap is shown as a dash. */
export function ChartValues({ spec, metrics, styles, cursor }: ChartValuesProps) {
  const formatValue = useMetricFormatter();
  const { locale, zone } = useDisplay();
  const at = useCursor(cursor);
  const isSingle = styles.length === 1;
  // If several values share the line, the unit appears only once, in the heading.
  const form = isSingle ? 'full' : 'bare';
  const read = (series: SeriesName, member: MetricsResponse['members'][number]) => {
    const values = member.series[series];
    const value = at === null ? latestValue(values) : valueAt(metrics.times, values, at);
    return value === null ? '–' : formatValue(value, spec.unit, form);
  };
  return (
    <p className="tnum flex min-h-6 flex-wrap items-center gap-x-3 text-xs whitespace-nowrap">
      {metrics.members.map((member, index) => (
        <span key={member.name} title={member.name} className="inline-flex items-center gap-1.5">
          {!isSingle && styles[index] !== undefined && <Swatch look={styles[index]} />}
          <span className={isSingle ? 'text-md font-semibold' : 'font-medium'}>
            {spec.lines.map((line) => read(line, member)).join(' / ')}
          </span>
          {isSingle && spec.band !== undefined && (
            <span className="text-ink-3">{spec.band.map((edge) => read(edge, member)).join(' – ')}</span>
          )}
        </span>
      ))}
      {at !== null && <span className="ml-auto text-ink-3">{formatClock(at, locale, zone, 'seconds')}</span>}
    </p>
  );
}
