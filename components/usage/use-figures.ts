'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { UsageMeasure, UsageSize } from '@/lib/api/usage';
import { formatBytes, formatDuration, formatNumber } from '@/lib/base/format';

export function useFigures() {
  const { locale } = useDisplay();
  const t = useTranslations('usage');
  return useMemo(() => {
    const amount = (by: UsageMeasure, value: number): string =>
      by === 'bytes' ? formatBytes(value, locale) : formatNumber(value, locale);
    return {
      amount,
      change: (by: UsageMeasure, value: number): string =>
        `${value > 0 ? '+' : value < 0 ? '−' : ''}${amount(by, Math.abs(value))}`,
      /** Rounding never turns a part into nothing or into the whole. */
      share(part: number, total: number): string {
        const percent = total === 0 ? 0 : (part / total) * 100;
        if (percent > 0 && percent < 0.1) return `<${formatNumber(0.1, locale, 1)}%`;
        if (percent > 99 && percent < 100)
          return `${formatNumber(Math.floor(percent * 10) / 10, locale, 1)}%`;
        return `${formatNumber(percent, locale, percent < 10 ? 1 : 0)}%`;
      },
      size: ({ znodes, bytes }: UsageSize): string => t('size', { znodes, bytes: amount('bytes', bytes) }),
      /** In whole hours. */
      span: (ms: number): string =>
        formatDuration(Math.round(ms / 3_600_000) * 3_600_000, locale).replaceAll(' ', '\u00a0'),
    };
  }, [locale, t]);
}
