'use client';

import { CalendarClock, ChevronsRight } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import { Segmented } from '@/components/ui/segmented';
import { Time } from '@/components/ui/time';
import type { MetricRange, MetricsResponse } from '@/lib/api/metrics';
import { RangeFields } from './range-fields';
import { lengthOf, ranges, type MetricsState } from './use-metrics-state';

export interface MetricsToolbarProps {
  readonly state: MetricsState;
  readonly metrics: MetricsResponse | undefined;
}

/** Chooses the range, and stays in view while the page scrolls. A phone shows the fields only on request. */
export function MetricsToolbar({ state, metrics }: MetricsToolbarProps) {
  const t = useTranslations('metrics');
  const [showsFields, setShowsFields] = useState(false);
  const to = state.to ?? metrics?.to;
  return (
    <div className="sticky top-0 z-20 -mx-3 -mt-2 mb-1 flex flex-wrap items-center gap-x-3 gap-y-2 bg-canvas px-3 py-2 max-sm:gap-x-1 sm:-mx-5 sm:px-5">
      <Segmented<MetricRange | 'zoomed'>
        label={t('range')}
        value={state.from === null ? state.range : 'zoomed'}
        onChange={(range) => range !== 'zoomed' && state.setRange(range)}
        options={ranges
          .filter((range) => range !== '30d' || metrics?.longHistory === true || state.range === range)
          .map((range) => ({ value: range, label: t(`ranges.${range}`) }))}
      />
      <IconButton
        icon={CalendarClock}
        label={t('fields.label')}
        aria-expanded={showsFields}
        onClick={() => setShowsFields(!showsFields)}
        className="sm:hidden"
      />
      <RangeFields
        range={to === undefined ? null : { from: state.from ?? to - lengthOf(state.range), to }}
        choice={`${state.range} ${state.from} ${state.to}`}
        onApply={state.setZoom}
        className={showsFields ? undefined : 'max-sm:hidden'}
      />
      {state.to !== null && (
        <Button icon={ChevronsRight} onClick={state.follow}>
          {t('follow')}
        </Button>
      )}
    </div>
  );
}

/** Takes the place of the refresh control while the range has a fixed end. */
export function RangeEnd({
  state: { range, from },
  to,
}: {
  readonly state: MetricsState;
  readonly to: number;
}) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  return (
    <span className="text-xs text-ink-2">
      {t.rich('until', {
        span: from === null ? t(`ranges.${range}`) : formatDuration(to - from, locale),
        time: () => <Time at={to} />,
      })}
    </span>
  );
}
