import type { MetricsResponse } from '@/lib/api/metrics';
import type { TimelineEntry } from '@/lib/api/timeline';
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
  const gaps = times.filter((_, index) =>
    members.every(({ series }) => (series.znodes?.[index] ?? null) === null),
  );
  const outages = entries.flatMap((entry) => {
    const outage = entry.kind === 'problem' ? entry.problem.kind : null;
    if (outage !== 'noLeader' && outage !== 'noneAnswers') return [];
    const bands: StallBand[] = [];
    for (const at of gaps.filter((one) => one >= entry.at && one <= (entry.until ?? Infinity))) {
      const start = at - stepMs / 2;
      const from = bands.at(-1)?.to === start ? bands.pop()!.from : start;
      bands.push({ from, to: at + stepMs / 2, members: [], outage });
    }
    return bands;
  });
  return [...stalls, ...outages].sort((left, right) => left.from - right.from);
}
