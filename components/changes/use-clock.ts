'use client';

import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { formatClock } from '@/lib/base/format';

const dayMs = 86_400_000;

/** Formats the time of day, and adds the date if the time is 24 hours ago or more. */
export function useClock(): (at: number) => string {
  const { locale, zone } = useDisplay();
  const now = useNow();
  return (at) => formatClock(at, locale, zone, now - at < dayMs ? 'seconds' : 'days');
}
