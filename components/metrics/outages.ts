import type { TimelineEntry } from '@/lib/api/timeline';
import type { TimeRange } from './chart-data';
import type { StallBand } from './stalls';

/** Members without a quorum report no values, so only the timeline distinguishes an outage from a console that was off. */
function outageOf(entry: TimelineEntry, end: number): StallBand | null {
  const kind = entry.kind === 'problem' ? entry.problem.kind : null;
  if (kind !== 'noLeader' && kind !== 'noneAnswers') return null;
  return { from: entry.at, to: entry.until ?? end, members: [], outage: kind };
}

/** Adds the outages to the stalls, in order. One that lasts reaches the end of the range. */
export function withOutages(
  stalls: readonly StallBand[],
  entries: readonly TimelineEntry[],
  range: TimeRange,
): StallBand[] {
  const outages = entries.flatMap((entry) => outageOf(entry, range.to) ?? []);
  return [...stalls, ...outages.filter(({ from, to }) => from <= range.to && to >= range.from)].sort(
    (left, right) => left.from - right.from,
  );
}

/** Returns what explains a period better than its load does: its longest outage, and its last election. */
export function incidentsIn(entries: readonly TimelineEntry[], { from, to }: TimeRange): TimelineEntry[] {
  const overlapOf = (entry: TimelineEntry): number => {
    const band = outageOf(entry, to);
    return band === null ? -1 : Math.min(band.to, to) - Math.max(band.from, from);
  };
  const outages = entries
    .filter((entry) => overlapOf(entry) >= 0)
    .sort((left, right) => overlapOf(right) - overlapOf(left));
  const elections = entries
    .filter(({ kind, at }) => kind === 'leader' && at >= from && at <= to)
    .sort((left, right) => right.at - left.at);
  return [...outages.slice(0, 1), ...elections.slice(0, 1)];
}
