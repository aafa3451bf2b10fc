import { shownLatency, type LatencyKind, type LatencyPoint } from '@/components/ui/current-latency';
import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';
import { bridgedStepsMax, lastIndexOf, withNewPoint, type Values } from './chart-data';
import { slowestWrites } from './summary-data';

/** The figure and the lines of the latency tile. The figure is always the last point of its line. */

export interface LatencyTrace {
  readonly times: readonly number[];
  readonly writes: Values;
  readonly syncs: Values;
  readonly kind: LatencyKind;
  /** The members' current figure, or a point of the samples. */
  readonly figure: LatencyFigure | (LatencyPoint & { readonly at: number }) | null;
}

type Samples = Pick<
  MetricsResponse,
  'times' | 'members' | 'stepMs' | 'sampleEveryMs' | 'isSamplingEarly' | 'hasEarlySamples'
>;

/** A mean that covers more intervals had no request in the last one, so the chart has its requests already. */
const intervalsMax = 1.5;

/** As in a regular sample, a slower write of the same interval replaces a sync. That would be a dot at 0 before the line. */
function linesOf({ times, members, sampleEveryMs, hasEarlySamples }: Samples): {
  writes: Values;
  syncs: Values;
} {
  const { writes, syncs } = slowestWrites(members);
  if (hasEarlySamples !== true) return { writes, syncs };
  const isReplaced = (ms: number, at: number): boolean =>
    times.some((time, index) => time > at && time <= at + sampleEveryMs && (writes[index] ?? -1) >= ms);
  return {
    writes,
    syncs: syncs.map((ms, index) => (ms === null || isReplaced(ms, times[index]!) ? null : ms)),
  };
}

/** The current figure can be newer than the last sample. It then extends its line, at the time of its measurement. */
export function latencyTrace(samples: Samples, current: CurrentLatency): LatencyTrace {
  const { times, members, stepMs, sampleEveryMs, isSamplingEarly = false } = samples;
  const { writes, syncs } = linesOf(samples);
  const { kind, figure } = shownLatency(current, 'write');
  const last = Math.max(lastIndexOf(writes), lastIndexOf(syncs));
  const lastAt = times[last] ?? -Infinity;
  if (figure === null) return { times, writes, syncs, kind, figure };
  // Early samples are newer than the current figure, except for the moment until they are loaded.
  const isNewer =
    !isSamplingEarly && figure.to > lastAt && figure.to - figure.from <= intervalsMax * sampleEveryMs;
  if (isNewer || figure.atLeast || last === -1) {
    const { times: longer, extend } = withNewPoint(samples, last, figure.to);
    const endOf = (own: LatencyKind) => (own === kind ? figure.ms : null);
    const lines = { writes: extend(writes, endOf('write')), syncs: extend(syncs, endOf('sync')) };
    return { times: longer, ...lines, kind, figure };
  }
  // An older write is no longer current.
  const hasWrite = lastAt - (times[lastIndexOf(writes)] ?? -Infinity) <= bridgedStepsMax * stepMs;
  const index = hasWrite ? lastIndexOf(writes) : last;
  const ms = (hasWrite ? writes : syncs)[index]!;
  const isCounted = hasWrite && members.some(({ series }) => series.updateMean?.[index] === ms);
  const point = { ms, source: isCounted ? 'member' : 'probe', at: times[index]! } as const;
  return { times, writes, syncs, kind: hasWrite ? 'write' : 'sync', figure: point };
}
