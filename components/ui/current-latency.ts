import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';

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
  read: { member: 'readMean', probe: 'readProbeMs' },
  write: { member: 'updateMean', probe: 'writeProbeMs' },
  sync: { probe: 'syncProbeMs' },
} as const satisfies Record<LatencyKind, Partial<Record<LatencyFigure['source'], SeriesName>>>;

export const latencySeries: readonly SeriesName[] = Object.values(seriesOfKind).flatMap((names) =>
  Object.values(names),
);

export type LatencyPoint = Pick<LatencyFigure, 'ms' | 'source'>;

/** A member's latency at each point: the mean of its own requests where it has one, and otherwise the probe's time. */
export function latencyPoints(series: Series, kind: LatencyKind): (LatencyPoint | null)[] {
  const means = (kind === 'sync' ? undefined : series[seriesOfKind[kind].member]) ?? [];
  const probes = series[seriesOfKind[kind].probe] ?? [];
  return Array.from({ length: Math.max(means.length, probes.length) }, (_, index) => {
    const [mean, probe] = [means[index] ?? null, probes[index] ?? null];
    if (mean !== null) return { ms: mean, source: 'member' };
    return probe === null ? null : { ms: probe, source: 'probe' };
  });
}
