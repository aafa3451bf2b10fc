import type { MetricsResponse } from '@/lib/api/metrics';
import type { TimelineEntry } from '@/lib/api/timeline';
import { reachOf } from './chart-data';
import type { StallBand } from './stalls';

/**
 * Adds the outages to the stalls, in order. Members without a quorum report no values, so only the timeline distinguishes
 * an outage from a console that was off. It joins outages that follow each other closely, so a band leaves out each
 * point at which any member of the cluster served.
 */
export function withOutages(
  stalls: readonly StallBand[],
  entries: readonly TimelineEntry[],
  { times, members, stepMs }: Pick<MetricsResponse, 'times' | 'members' | 'stepMs'>,
): StallBand[] {
  const gaps = times.flatMap((at, index) =>
    members.every(({ series }) => (series.znodes?.[index] ?? null) === null)
      ? { at, ...reachOf(times, index, stepMs) }
      : [],
  );
  const outages = entries.flatMap((entry) => {
    const outage = entry.kind === 'problem' ? entry.problem.kind : null;
    if (outage !== 'noLeader' && outage !== 'noneAnswers') return [];
    const bands: StallBand[] = [];
    for (const gap of gaps.filter(({ at }) => at >= entry.at && at <= (entry.until ?? Infinity))) {
      const from = bands.at(-1)?.to === gap.from ? bands.pop()!.from : gap.from;
      bands.push({ from, to: gap.to, members: [], outage });
    }
    return bands;
  });
  return [...stalls, ...outages].sort((left, right) => left.from - right.from);
}
