'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { formatTime } from '@/lib/base/format';
import type { TimeRange } from '../chart-data';

export function usePeriodText(): (period: TimeRange) => string {
  const t = useTranslations('load');
  const { zone } = useDisplay();
  const now = useNow();
  // The end has a date only if it is on another day than the start.
  return ({ from, to }) => t('period', { from: formatTime(from, now, zone), to: formatTime(to, from, zone) });
}
