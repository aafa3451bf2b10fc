'use client';

import { ChevronsRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatClock } from '@/lib/base/format';
import { Segmented } from '@/components/ui/segmented';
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
  const { locale, zone } = useDisplay();
  return (
    <>
      {state.to !== null && (
        <span className="tnum text-xs text-ink-2">
          {t('until', { time: formatClock(state.to, locale, zone, 'days') })}
        </span>
      )}
      <Segmented
        label={t('range')}
        value={state.range}
        onChange={state.setRange}
        options={ranges
          .filter((range) => range !== '30d' || longHistory || state.range === range)
          .map((range) => ({ value: range, label: t(`ranges.${range}`) }))}
      />
      {state.to !== null ? (
        <Button icon={ChevronsRight} onClick={state.follow}>
          {t('follow')}
        </Button>
      ) : (
        children
      )}
    </>
  );
}
