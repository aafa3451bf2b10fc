'use client';

import { ChevronsRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import { Segmented } from '@/components/ui/segmented';
import { Time } from '@/components/ui/time';
import type { MetricRange } from '@/lib/api/metrics';
import { ranges, type MetricsState } from './use-metrics-state';

export interface MetricsToolbarProps {
  readonly state: MetricsState;
  /** Whether there is more history than the one week of the console's own samples. */
  readonly longHistory: boolean;
  /** The refresh control. It is shown only while the range ends at the current time. */
  readonly children: ReactNode;
}

export function MetricsToolbar({ state, longHistory, children }: MetricsToolbarProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { from, to } = state;
  return (
    <>
      <Segmented<MetricRange | 'zoomed'>
        label={t('range')}
        value={from === null ? state.range : 'zoomed'}
        onChange={(range) => range !== 'zoomed' && state.setRange(range)}
        options={ranges
          .filter((range) => range !== '30d' || longHistory || state.range === range)
          .map((range) => ({ value: range, label: t(`ranges.${range}`) }))}
      />
      {to === null ? (
        children
      ) : (
        <>
          <span className="text-xs text-ink-2">
            {t.rich('until', {
              span: from === null ? t(`ranges.${state.range}`) : formatDuration(to - from, locale),
              time: () => <Time at={to} />,
            })}
          </span>
          <Button icon={ChevronsRight} onClick={state.follow}>
            {t('follow')}
          </Button>
        </>
      )}
    </>
  );
}
