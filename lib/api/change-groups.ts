import { minuteMs } from '@/lib/base/duration';

/** The rules by which several changes are one row. Separate from the schemas, so that the browser can load them. */

/** A longer pause between two changes ends their group. */
export const pauseMaxMs = { repeats: 10 * minuteMs, subtree: minuteMs, instance: minuteMs / 2 } as const;
export const repeatsMin = 3;

/** Replaces a sequence number, and the random id that recipes put before it. */
export const patternOf = (path: string): string =>
  /\d{10}$/.test(path) ? `${path.slice(0, -10).replace(/(_c_)?[0-9a-f-]{36}-(?=[^/]*$)/, '*')}*` : path;
