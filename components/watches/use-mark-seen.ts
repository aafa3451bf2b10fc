'use client';

import { useEffect, useState } from 'react';
import type { ShownLog } from './use-watch-log';

/** Marks the changes as seen while they are on screen. Returns the position that was seen before. */
export function useMarkSeen({ seq, seen, markSeen }: ShownLog): number {
  const [before, setBefore] = useState<number | null>(null);
  // The first render of a page has no storage yet.
  if (before === null && seq > 0) setBefore(seen);
  useEffect(() => {
    const mark = (): void => {
      if (!document.hidden) markSeen();
    };
    mark();
    document.addEventListener('visibilitychange', mark);
    return () => document.removeEventListener('visibilitychange', mark);
  }, [markSeen]);
  return before ?? seen;
}
