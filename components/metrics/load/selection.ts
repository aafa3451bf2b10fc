import type { MetricsResponse } from '@/lib/api/metrics';
import { nearestIndex } from '../chart-data';
import type { MetricsState } from '../use-metrics-state';

export interface LoadSelection extends Pick<MetricsState, 'range' | 'from' | 'to'> {
  readonly kind: 'range' | 'span' | 'pin';
  /** The time of the pinned point. */
  readonly point?: number;
}

/** Returns the selected span, or else the pinned point, or else the whole range. */
export function selectionOf(
  { range, from, to, at, selected }: Pick<MetricsState, 'range' | 'from' | 'to' | 'at' | 'selected'>,
  metrics: Pick<MetricsResponse, 'from' | 'to' | 'times' | 'stepMs' | 'sampleEveryMs'>,
): LoadSelection {
  const { times, stepMs, sampleEveryMs } = metrics;
  if (selected !== null) return { kind: 'span', range, ...selected };
  if (at === null || at < metrics.from || at > metrics.to + stepMs) return { kind: 'range', range, from, to };
  // A point merges the samples of one step, and the first of them covers the interval before it.
  const point = times[nearestIndex(times, at) ?? -1] ?? at;
  return { kind: 'pin', point, range, from: point - sampleEveryMs, to: point + stepMs };
}
