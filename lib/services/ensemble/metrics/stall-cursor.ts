import { lengthOf, overlap, type Episode } from '@/lib/services/core/probes/impact/episodes';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/**
 * Copies one member's stalls from the impact record, which keeps an hour, into its samples. No other series shows every
 * stall: a mean counts only completed requests, and a leader answers a sync while its disk hangs. Samples from Prometheus
 * or from before 0.8.0 have no stalls, so their charts have no bands.
 */
export class StallCursor {
  /** Stalls that ended by `takenTo` are in earlier samples. */
  constructor(
    private readonly member: string,
    private takenTo: number,
  ) {}

  /** Returns the length so far of the longest stall that is new or has grown since the last call. */
  next(episodes: readonly Episode[], reading: Pick<ProbeReading, 'silence' | 'probeMs'>): number | undefined {
    const silences = episodes.filter(({ kind, member }) => kind === 'unanswered' && member === null);
    // While no member answers, the console may be waiting for its own connection.
    const isOwn = (one: Episode) =>
      one.member === this.member &&
      one.sign !== 'unreached' &&
      !silences.some((other) => overlap(one, other));
    const stalls = episodes.filter((one) => one.kind === 'stall' && (one.member === null || isOwn(one)));
    const lengths = stalls.filter(({ to }) => to > this.takenTo).map(lengthOf);
    // Assigned, and not only raised, because the episodes start again when the clock is set back.
    this.takenTo = Math.max(0, ...stalls.map(({ to }) => to));
    // The episodes omit a member that has been paused for over a minute, so use the probe's timeout as the stall.
    if (reading.silence === 'hangs') lengths.push(Math.round(reading.probeMs));
    return lengths.length === 0 ? undefined : Math.max(...lengths);
  }
}
