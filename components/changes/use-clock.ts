'use client';

import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { dayMs } from '@/lib/base/duration';
import { formatClock } from '@/lib/base/format';

/** Formats the time of day, and adds the date if the time is 24 hours ago or more. */
export function useClock(): (at: number) => string {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (at) => formatClock(at, locale, zone, now - at < dayMs ? 'seconds' : 'days');
}
