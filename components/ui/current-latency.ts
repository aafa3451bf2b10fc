import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import { contradictsMean } from '@/lib/api/member-facts/contradicted-mean';

/** Chooses the latency figures that the Overview, Members and the list of clusters show. */

export type LatencyKind = keyof CurrentLatency;

/** The two fixed places for a figure. */
export const latencySlots = ['read', 'write'] as const;
export type LatencySlot = (typeof latencySlots)[number];

export interface ShownLatency {
  readonly kind: LatencyKind;
  readonly figure: LatencyFigure | null;
  /** Other requests were measured, but no write. */
  readonly lacksWrites: boolean;
}

/** A completed sync says little about writes, so only one that hangs takes their place, under its own name. */
export function shownLatency(latency: CurrentLatency | undefined, slot: LatencySlot): ShownLatency {
  const { read = null, write = null, sync = null } = latency ?? {};
  if (slot === 'read') return { kind: 'read', figure: read, lacksWrites: false };
  if (write === null && sync?.atLeast === true) return { kind: 'sync', figure: sync, lacksWrites: false };
  return { kind: 'write', figure: write, lacksWrites: write === null && (read ?? sync) !== null };
}

type Series = MetricsResponse['members'][number]['series'];

const seriesOfKind = {
  read: { mean: 'readMean', worst: 'readWorst', probe: 'readProbeMs' },
  write: { mean: 'updateMean', worst: 'updateWorst', probe: 'writeProbeMs' },
  sync: { probe: 'syncProbeMs' },
} as const satisfies Record<LatencyKind, Record<string, SeriesName>>;

export const latencySeries: readonly SeriesName[] = [
  ...Object.values(seriesOfKind).flatMap((names) => Object.values(names)),
  'networkMs',
];

export type LatencyPoint = Pick<LatencyFigure, 'ms' | 'source'>;

/** Slow probes miss samples. These stay gaps, because a mean that was just contradicted would look like a recovery. */
const unprobedPointsMax = 2;

/** A member's latency at each point: the mean of its own requests, or the probe's time if that mean is absent or contradicted. */
export function latencyPoints(series: Series, kind: LatencyKind): (LatencyPoint | null)[] {
  const own = kind === 'sync' ? undefined : seriesOfKind[kind];
  const [means = [], worst = []] = own === undefined ? [] : [series[own.mean], series[own.worst]];
  const ownProbes = series[seriesOfKind[kind].probe] ?? [];
  // The write probe is optional. A write waits at least as long as a read, so a slow read contradicts its mean too.
  const usesReads = kind === 'write' && ownProbes.every((ms) => ms === null);
  const probes = usesReads ? (series.readProbeMs ?? []) : ownProbes;
  const isContradicted = (mean: number, index: number): boolean =>
    // A point of a long range has its slowest probe, so that is compared with the member's worst interval.
    contradictsMean(probes[index] ?? 0, Math.max(mean, worst[index] ?? 0), series.networkMs?.[index] ?? null);
  let probedAt = -Infinity;
  return Array.from({ length: Math.max(means.length, ownProbes.length) }, (_, index) => {
    const mean = means[index] ?? null;
    const probe = probes[index] ?? null;
    if (probe !== null) probedAt = index;
    const isDoubted = index - probedAt <= unprobedPointsMax && isContradicted(mean ?? 0, probedAt);
    if (mean !== null && !isDoubted) return { ms: mean, source: 'member' };
    return probe === null || (usesReads && mean === null) ? null : { ms: probe, source: 'probe' };
  });
}
