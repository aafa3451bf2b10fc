import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { OverviewResponse } from '@/lib/api/overview';
import type { SentRequest, Workload } from './workload';

/** Reads the same figures from the console's charts and from the clients' records. */

export interface Period {
  readonly from: number;
  readonly to: number;
}

export type Point = { readonly at: number } & Partial<Record<SeriesName, number>>;

/** Returns the points of a member that have a sample. */
export function pointsOf({ times, members }: MetricsResponse, member: string): Point[] {
  const series = Object.entries(members.find(({ name }) => name === member)?.series ?? {});
  return times.flatMap((at, index) => {
    const values = series.flatMap(([name, all]) => (all[index] === null ? [] : [[name, all[index]]]));
    return values.length === 0 ? [] : [{ at, ...Object.fromEntries(values) }];
  });
}

/**
 * Returns the points that cover only this period. A sample can use a reading that is half an interval old, and its rates
 * begin with the previous sample.
 */
export function steadyPoints(charts: MetricsResponse, member: string, { from, to }: Period): Point[] {
  return pointsOf(charts, member)
    .filter(({ at }) => at - charts.stepMs / 2 >= from && at <= to)
    .slice(1);
}

export const valuesOf = (points: readonly Point[], name: SeriesName): number[] =>
  points.flatMap((point) => point[name] ?? []);

/** The series that a latency chart draws, in the order in which it prefers them. */
const latencySeries = {
  read: ['readMean', 'readProbeMs'],
  write: ['updateMean', 'writeProbeMs', 'syncProbeMs'],
} as const;

export const comparedSeries: readonly SeriesName[] = [
  ...Object.values(latencySeries).flat(),
  'connections',
  'ownConnections',
  'receivedPerSecond',
  'networkMs',
];

/** The first of these series that has values. */
export const drawnSeries = (points: readonly Point[], kind: 'read' | 'write'): SeriesName | undefined =>
  latencySeries[kind].find((name) => valuesOf(points, name).length > 0);

/** The time of a write at each point, or else that of a sync. */
export function writeTimesOf(points: readonly Point[]): number[] {
  const name = drawnSeries(points, 'write');
  return name === undefined ? [] : valuesOf(points, name);
}

export const hasSlowWrites = ({ problems }: OverviewResponse): boolean =>
  problems.some(({ kind }) => kind === 'slowWrites' || kind === 'slowDisk');

const within = ({ requests }: Workload, { from, to }: Period): SentRequest[] =>
  requests.filter(({ at }) => at >= from && at < to);

export const sentPerSecond = (workload: Workload, period: Period): number =>
  (within(workload, period).length * 1_000) / (period.to - period.from);

export const measuredMs = (workload: Workload, kind: 'read' | 'write', period: Period): number[] =>
  within(workload, period).flatMap((request) => (request.kind === kind ? (request.ms ?? []) : []));

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
