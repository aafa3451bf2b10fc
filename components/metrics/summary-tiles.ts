import type { CurrentLatency } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';
import { hasValue } from './chart-data';
import { countTrace, type CountTrace } from './count-trace';
import { latencyTrace, type LatencyTrace } from './latency-trace';
import { attributedMembers, isAllShared } from './shared-series';
import type { LiveMemberState } from './summary-data';

/** Chooses the tiles of a cluster or a member: only those for which its installation has values. */

/** The `extra` series is named in the hint. */
const counts = {
  average: { id: 'latencyAll', series: 'latencyAvg', extra: null, unit: 'ms', isSummed: false },
  writes: { id: 'writes', series: 'writesPerSecond', extra: null, unit: 'perSecond', isSummed: false },
  received: {
    id: 'received',
    series: 'receivedPerSecond',
    extra: 'ownPerSecond',
    unit: 'perSecond',
    isSummed: true,
  },
  connections: {
    id: 'connections',
    series: 'connections',
    extra: 'ownConnections',
    unit: 'count',
    isSummed: true,
  },
  znodes: { id: 'znodes', series: 'znodes', extra: 'dataBytes', unit: 'count', isSummed: false },
} as const;
export type Count = (typeof counts)[keyof typeof counts];

export interface SummaryTiles {
  readonly latency: LatencyTrace | null;
  readonly counts: readonly { readonly count: Count; readonly trace: CountTrace }[];
  /** A tile without values waits for its first samples. */
  readonly isYoung: boolean;
}

/** `metrics` and `states` contain only the shown members. `isProbed` is whether the latency probe is on. */
export function summaryTiles(
  metrics: MetricsResponse,
  states: readonly LiveMemberState[],
  current: CurrentLatency,
  isProbed: boolean,
): SummaryTiles {
  const samples = { ...metrics, members: attributedMembers(metrics) };
  const isYoung = metrics.oldest === null || metrics.to - metrics.oldest < 3 * metrics.stepMs;
  const traced = (count: Count) => ({ count, trace: countTrace(samples, states, count.series) });
  const load = isAllShared(metrics) ? [counts.writes] : [counts.received, counts.connections];
  const all = [...load, counts.znodes].map(traced);
  const latency = latencyTrace(samples, current);
  const hasLatency = hasValue(latency.values) || (isYoung && isProbed);
  const average = hasLatency ? [] : [traced(counts.average)].filter(({ trace }) => hasValue(trace.values));
  const filled = [...average, ...all.filter(({ trace }) => isYoung || hasValue(trace.values))];
  // A cluster that reported nothing for an hour keeps its tiles, which say so.
  if (!hasLatency && filled.length === 0) return { latency, counts: all, isYoung };
  return { latency: hasLatency ? latency : null, counts: filled, isYoung };
}
