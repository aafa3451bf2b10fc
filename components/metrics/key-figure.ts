import type { MetricsResponse } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';
import { bridgedStepsMax, figureOf, type Figure, type Values } from './chart-data';
import type { ChartedKey } from './charted-keys';

export function keyValues(key: MetricsResponse['key'], address: string, mode: ChartedKey['mode']): Values {
  const member = key?.members.find(({ name }) => name === address);
  return (mode === 'rate' ? member?.rates : member?.values) ?? [];
}

/** Returns a key's current figure. Old points are ignored, because the series ends at the last reply, however old that is. */
export function presentKeyFigure(
  present: Pick<MetricsResponse, 'key' | 'to' | 'sampleEveryMs'> | undefined,
  shown: readonly string[],
  mode: ChartedKey['mode'],
): Figure {
  const { key, to = 0, sampleEveryMs = 0 } = present ?? {};
  const from = to - bridgedStepsMax * Math.max(minuteMs, sampleEveryMs);
  const isRecent = (_: unknown, index: number): boolean => key!.times[index]! >= from;
  const lines = shown.map((address) => ({ values: keyValues(key, address, mode).filter(isRecent) }));
  return figureOf(key?.times.filter(isRecent) ?? [], lines, null);
}
