import {
  latencyPoints,
  shownLatency,
  type LatencyKind,
  type LatencyPoint,
} from '@/components/ui/current-latency';
import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';
import { lastIndexOf, latestValue, withNewPoint, type Values } from './chart-data';
import { firstLatency, slowestLine } from './summary-data';

/** The figure and the line of the latency tile. The figure is always the last point of its line. */

export interface LatencyTrace {
  readonly times: readonly number[];
  readonly values: Values;
  readonly kind: LatencyKind;
  /** The members' current figure, or a point of the samples. */
  readonly figure: LatencyFigure | (LatencyPoint & { readonly at: number }) | null;
}

type Samples = Pick<MetricsResponse, 'times' | 'members' | 'stepMs' | 'sampleEveryMs' | 'isSamplingEarly'>;

/** A mean over more intervals than this had no request in the last one, so it adds nothing to the chart. */
const intervalsMax = 1.5;

/** The current figure can be newer than the last sample. It then extends its line, at the time of its measurement. */
export function latencyTrace(samples: Samples, current: CurrentLatency): LatencyTrace {
  const { times, members, stepMs, sampleEveryMs, isSamplingEarly = false } = samples;
  const shown = shownLatency(current, 'write');
  const charted = shown.figure === null ? firstLatency(members) : shown.kind;
  // If the last value of this kind is old, show reads instead, so that the tile has a current figure.
  const isPast = current[charted] === null && latestValue(slowestLine(members, charted)) === null;
  const kind = isPast && current.read !== null ? 'read' : charted;
  const values = slowestLine(members, kind);
  const figure = current[kind];
  if (figure === null) return { times, values, kind, figure };
  const last = lastIndexOf(values);
  const lastAt = times[last] ?? -Infinity;
  // Early samples come every second, so they are newer than the current figure as soon as they have loaded.
  const isNewer =
    !isSamplingEarly && figure.to > lastAt && figure.to - figure.from <= intervalsMax * sampleEveryMs;
  if (isNewer || figure.atLeast || figure.from > lastAt + stepMs) {
    const { times: longer, extend } = withNewPoint(samples, last, figure.to);
    return { times: longer, values: extend(values, figure.ms), kind, figure };
  }
  const ms = values[last]!;
  const point = members.map(({ series }) => latencyPoints(series, kind)[last]).find((one) => one?.ms === ms);
  return { times, values, kind, figure: { ms, source: point?.source ?? 'probe', at: lastAt } };
}
