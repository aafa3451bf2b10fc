import { dayMs, secondMs } from '@/lib/base/duration';
import type { TimeRange } from './chart-data';

const spanMinMs = 10 * secondMs;
/** The API's longest range. */
const spanMaxMs = 30 * dayMs;

/** Reads `from-to` in epoch milliseconds. Returns null for a range that the API would reject. */
export function parseZoom(text: string): TimeRange | null {
  const [, from = 0, to = 0] = (/^(\d{1,13})-(\d{1,13})$/.exec(text) ?? []).map(Number);
  return from > 0 && from < to && to - from <= spanMaxMs ? { from, to } : null;
}

export function zoomText({ from, to }: TimeRange): string {
  return `${from}-${to}`;
}

/** Returns the range between two times in whole seconds, within the limits of its length, and not beyond `latest`. */
export function zoomBetween(one: number, other: number, latest: number): TimeRange {
  const toSeconds = (ms: number) => Math.ceil(ms / secondMs) * secondMs;
  const spanMs = toSeconds(Math.min(Math.max(Math.abs(other - one), spanMinMs), spanMaxMs));
  const to = toSeconds(Math.min((one + other + spanMs) / 2, latest));
  return { from: to - spanMs, to };
}

export type RangeMistake = 'from' | 'to' | 'future' | 'order' | 'short' | 'long';

/** Checks a range that the user typed. Null is a field without a valid time. An end in the future becomes `now`. */
export function typedRange(
  from: number | null,
  typedTo: number | null,
  now: number,
): TimeRange | RangeMistake {
  if (from === null || from <= 0) return 'from';
  if (typedTo === null) return 'to';
  if (from >= now) return 'future';
  if (typedTo <= from) return 'order';
  const to = Math.min(typedTo, Math.ceil(now / secondMs) * secondMs);
  if (to - from < spanMinMs) return 'short';
  return to - from > spanMaxMs ? 'long' : { from, to };
}
