'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { TimelineEntry } from '@/lib/api/timeline';
import { secondMs } from '@/lib/base/duration';
import { formatDuration } from '@/lib/base/format';

/** Says how long an entry lasted, or returns null for an instant. A `column` has a heading that names the figure. */
export function useDurationText(place: 'row' | 'column'): (entry: TimelineEntry) => string | null {
  const t = useTranslations('timeline');
  const { locale } = useDisplay();
  return ({ at, until, lasts, isEndUnknown = false }) => {
    if (lasts) return t('lasts');
    const ms = (until ?? at) - at;
    const duration = formatDuration(ms, locale);
    if (isEndUnknown) return ms < secondMs ? t('endUnknown') : t('lastedAtLeast', { duration });
    if (until === null) return null;
    if (ms < secondMs) return t('lastedBriefly');
    return place === 'row' ? t('lastedFor', { duration }) : duration;
  };
}
