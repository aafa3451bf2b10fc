import type { MetricsResponse } from '@/lib/api/metrics';
import { nearestIndex } from '../chart-data';
import type { MetricsState } from '../use-metrics-state';

export interface LoadSelection extends Pick<MetricsState, 'range' | 'from' | 'to'> {
  readonly kind: 'range' | 'zoom' | 'pin';
}

/** A pinned time in the range is more specific than a zoom. */
export function selectionOf(
  { range, from, to, at }: Pick<MetricsState, 'range' | 'from' | 'to' | 'at'>,
  metrics: Pick<MetricsResponse, 'from' | 'to' | 'times' | 'stepMs' | 'sampleEveryMs'>,
): LoadSelection {
  const { times, stepMs, sampleEveryMs } = metrics;
  if (at === null || at < metrics.from || at > metrics.to + stepMs)
    return { kind: from === null ? 'range' : 'zoom', range, from, to };
  // A point merges the samples of one step, and the first of them covers the interval before it.
  const point = times[nearestIndex(times, at) ?? -1] ?? at;
  return { kind: 'pin', range, from: point - sampleEveryMs, to: point + stepMs };
}
