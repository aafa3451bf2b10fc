import type { EpisodeView } from '@/lib/api/availability';
import type { StallBand } from './stalls';

const labels: Partial<Record<EpisodeView['kind'], StallBand['outage']>> = {
  noLeader: 'noLeader',
  noAnswer: 'noService',
};

/** Adds the timeline's gaps to the stalls, in order. A wait that lies within a gap is the console's own. */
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
