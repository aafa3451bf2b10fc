'use client';

import { useDisplay } from '@/components/ui/display';
import { useNow } from '@/components/ui/now';
import { formatTime } from '@/lib/base/format';

/** Formats a time like `Time`, but without its age, for use inside a sentence. */
export function useClock(): (at: number) => string {
  const { zone } = useDisplay();
  const now = useNow();
  return (at) => formatTime(at, now, zone);
}
