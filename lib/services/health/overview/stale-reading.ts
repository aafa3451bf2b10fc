import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';

/** Readings are stale after this many sampling intervals, and never within `leastMs`. */
const staleAfter = { intervals: 3, leastMs: 60_000 };

export const isStaleReading = (at: number): boolean =>
  clock.now() - at >
  Math.max(staleAfter.leastMs, staleAfter.intervals * consoleHost().settings.sampleEveryMs);
