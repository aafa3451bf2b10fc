'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatMeasure } from '@/lib/base/format';
import type { Unit } from './chart-data';

/** Formats a value with its unit, and a gap as a dash. `bare` omits a unit that the heading shows. */
export function useMetricFormatter(): (value: number | null, unit: Unit, form?: 'full' | 'bare') => string {
  const { locale } = useDisplay();
  const t = useTranslations('metrics.values');
  return (value, unit, form = 'full') => {
    if (value === null) return '–';
    if (unit === 'bytes') return formatBytes(value, locale);
    const number = formatMeasure(value, locale);
    return form === 'full' && (unit === 'ms' || unit === 'perSecond') ? t(unit, { value: number }) : number;
  };
}
