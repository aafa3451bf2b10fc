import type { EpisodeView } from '@/lib/api/availability';
import type { StallBand } from './stalls';

const labels: Partial<Record<EpisodeView['kind'], StallBand['outage']>> = {
  noLeader: 'noLeader',
  noAnswer: 'noService',
};

/** Adds the timeline's outages to the stalls, in order. A stall mostly within one is dropped: it is the console's own wait. */
export function withOutages(stalls: readonly StallBand[], gaps: readonly EpisodeView[] = []): StallBand[] {
  const bands = gaps.map(({ kind, from, to }) => ({
    from,
    to,
    members: [],
    outage: labels[kind] ?? 'noneAnswers',
  }));
  const isInGap = ({ from, to }: StallBand) =>
    gaps.some((gap) => Math.min(to, gap.to) - Math.max(from, gap.from) >= (to - from) / 2);
  return [...stalls.filter((one) => !isInGap(one)), ...bands].sort((left, right) => left.from - right.from);
}
