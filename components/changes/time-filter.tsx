'use client';

import { Clock } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useClock } from '@/components/change-row/use-clock';
import { Button } from '@/components/ui/button';
import { useNow } from '@/components/ui/now';
import { Popover } from '@/components/ui/popover';
import { TimeField } from '@/components/ui/time-field';
import { minuteMs } from '@/lib/base/duration';
import type { FilterProps } from './use-change-items';

const spans = { '15m': 15 * minuteMs, '1h': 60 * minuteMs, '24h': 1_440 * minuteMs, '7d': 10_080 * minuteMs };
type Span = keyof typeof spans;

export function TimeFilter({ params, onParams }: FilterProps) {
  const t = useTranslations('changes.time');
  const clock = useClock();
  const now = useNow();
  const { from, to } = params;
  const label =
    from === null && to === null
      ? t('any')
      : from === null
        ? t('until', { to: clock(to ?? 0) })
        : to === null
          ? t('since', { from: clock(from) })
          : t('range', { from: clock(from), to: clock(to) });
  return (
    <Popover title={t('title')} trigger={<Button icon={Clock}>{label}</Button>}>
      <div className="flex flex-col gap-3">
        <div className="flex flex-wrap gap-1.5">
          {(Object.keys(spans) as Span[]).map((span) => (
            <Button key={span} onClick={() => onParams({ from: Math.round(now - spans[span]), to: null })}>
              {t(`last.${span}`)}
            </Button>
          ))}
          <Button tone="quiet" onClick={() => onParams({ from: null, to: null })}>
            {t('any')}
          </Button>
        </div>
        <TimeField label={t('from')} value={from} onChange={(at) => onParams({ from: at })} />
        <TimeField label={t('to')} value={to} onChange={(at) => onParams({ to: at })} />
      </div>
    </Popover>
  );
}
