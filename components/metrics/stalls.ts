import type { MetricsResponse } from '@/lib/api/metrics';
import { reachOf, type TimeRange, type Values } from './chart-data';

/** A shaded period of a chart. Every recorded stall is inside one, and the main latency line has a peak or a gap there. */

export interface StallBand extends TimeRange {
  readonly members: readonly string[];
  /** Set if no member was seen to serve. With `noneAnswers`, they may have served all the same. */
  readonly outage?: 'noLeader' | 'noService' | 'noneAnswers';
}

/** Returns the times in which any of the members stalled, in order. They are accurate to about one point. */
export function stallBands(
  metrics: Pick<MetricsResponse, 'times' | 'members' | 'stepMs' | 'sampleEveryMs'>,
): StallBand[] {
  const { times, members, stepMs, sampleEveryMs } = metrics;
  const spans = members.flatMap(({ name, series }) =>
    (series.stallMs ?? []).flatMap((ms, index) => {
      if (ms === null) return [];
      const at = times[index]!;
      // A sample has the time at which its probe began, but the probe may then have waited for a paused member.
      const waitedMs = series.probeMs?.[index] ?? 0;
      // A stall may be recognized late. Its length counts back from the end of the point's last sample.
      const began = at + stepMs - sampleEveryMs + waitedMs - ms;
      const reach = reachOf(times, index, stepMs);
      return { from: Math.min(began, reach.from), to: reach.to + waitedMs, members: [name] };
    }),
  );
  const bands: typeof spans = [];
  for (const span of spans.sort((left, right) => left.from - right.from)) {
    const last = bands.at(-1);
    if (last === undefined || span.from > last.to) bands.push(span);
    else {
      last.to = Math.max(last.to, span.to);
      last.members = [...new Set([...last.members, ...span.members])].sort();
    }
  }
  return bands;
}

export type StallShape = 'peak' | 'gap';

/** Requests that complete during a stall say nothing about those that wait, so their time is raised or left out. */
export function withStalls(values: Values, stalls: Values | undefined, shape: StallShape): Values {
  return values.map((value, index) => {
    const stallMs = stalls?.[index] ?? null;
    if (value === null || stallMs === null) return value;
    return shape === 'peak' ? Math.max(value, stallMs) : null;
  });
}
