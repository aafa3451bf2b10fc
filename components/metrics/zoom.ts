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
