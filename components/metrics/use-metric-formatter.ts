'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatCompact, formatMeasure } from '@/lib/base/format';
import type { Unit } from './chart-data';

/** Formats a value with its unit. `bare` omits a unit that the heading shows, and `axis` is the short form. */
export function useMetricFormatter(): (value: number, unit: Unit, form?: 'full' | 'bare' | 'axis') => string {
  const { locale } = useDisplay();
  const t = useTranslations('metrics.units');
  return (value, unit, form = 'full') => {
    if (unit === 'bytes') return formatBytes(value, locale);
    if (form === 'axis') return value < 10 ? formatMeasure(value, locale) : formatCompact(value, locale);
    const number = formatMeasure(value, locale);
    if (form === 'bare') return number;
    return unit === 'ms' ? `${number} ${t('ms')}` : unit === 'perSecond' ? `${number}/s` : number;
  };
}
