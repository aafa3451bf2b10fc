'use client';

import { useDisplay } from '@/components/ui/display';
import { formatTime } from '@/lib/base/format';
import { useNow } from '@/components/ui/now';

/** The time that a chart's values belong to. It has no age, because it changes with every move of the pointer. */
export function CursorTime({ at }: { readonly at: number }) {
  const { zone } = useDisplay();
  const now = useNow();
  return (
    <span className="tnum text-xs whitespace-nowrap text-ink-2">{formatTime(Math.round(at), now, zone)}</span>
  );
}
