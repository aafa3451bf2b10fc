import type { MetricsResponse } from '@/lib/api/metrics';
import { lastIndexOf, latestValue, totalOf, withNewPoint, type Values } from './chart-data';
import { combined, reportingMembers, type LiveMemberState } from './summary-data';

/** The figure and the line of a tile other than the latency tile. The figure is always the last point of its line. */

export interface CountTrace {
  readonly times: readonly number[];
  readonly values: Values;
  readonly figure: number | null;
  /** The number of members in the figure. */
  readonly reporting: number;
}

type Samples = Pick<MetricsResponse, 'times' | 'members' | 'stepMs' | 'sharedAddresses'>;
type Counted = 'receivedPerSecond' | 'writesPerSecond' | 'latencyAvg' | 'connections' | 'znodes';

/** A reading that is newer than the last sample extends the line. A rate has no such reading. */
export function countTrace(samples: Samples, states: readonly LiveMemberState[], name: Counted): CountTrace {
  const { times, members, sharedAddresses = [] } = samples;
  const isSummed = name === 'receivedPerSecond' || name === 'connections';
  const lines = members.map(({ series }) => series[name] ?? []);
  const values = combined(lines, isSummed);
  const last = lastIndexOf(values);
  const answering = reportingMembers(members, states);
  const readings = answering.flatMap((member) => {
    const state = states.find((one) => one.name === member.name);
    // Each reading of a shared address may be of another member.
    if (state === undefined || (isSummed && sharedAddresses.includes(member.name))) return [];
    const value = name === 'connections' || name === 'znodes' ? state[name] : null;
    return value === null ? [] : { value, at: state.probedAt };
  });
  const readAt = Math.max(...readings.map(({ at }) => at));
  if (readAt > (times[last] ?? -Infinity)) {
    const figure = totalOf(
      readings.map(({ value }) => value),
      isSummed,
    );
    const { times: longer, extend } = withNewPoint(samples, last, readAt);
    return { times: longer, values: extend(values, figure), figure, reporting: readings.length };
  }
  const figure = answering.length === 0 ? null : latestValue(values);
  const reporting = figure === null ? 0 : lines.filter((line) => (line[last] ?? null) !== null).length;
  return { times, values, figure, reporting };
}
