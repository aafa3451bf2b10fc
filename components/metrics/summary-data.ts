import { latencyPoints, type LatencyKind, type LatencyPoint } from '@/components/ui/current-latency';
import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MemberView } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import type { PlotLine, TimeRange, Unit, Values } from './chart-data';

/** Combines the members' series into the four charts of a cluster or a member. */

type Members = MetricsResponse['members'];

export interface SummaryLine extends PlotLine {
  /** Omitted if the chart's title says it all. */
  readonly label?: 'znodes' | 'dataSize';
}

export interface SummaryChart {
  readonly id: 'latency' | 'requests' | 'connections' | 'znodes';
  /** Only lines that have a value. */
  readonly lines: readonly SummaryLine[];
  /** The series of the first line, which shows how many members contribute. */
  readonly series: SeriesName;
  /** The console's share, which the lines leave out wherever it is known. */
  readonly own?: Values;
}

/** A member without a value is left out of that point. A point without any value stays a gap. */
function combined(members: Members, name: SeriesName, how: 'sum' | 'most'): Values {
  const all = members.map(({ series }) => series[name] ?? []);
  return Array.from({ length: Math.max(0, ...all.map(({ length }) => length)) }, (_, index) => {
    const known = all.flatMap((values) => values[index] ?? []);
    if (known.length === 0) return null;
    return how === 'most' ? Math.max(...known) : known.reduce((sum, value) => sum + value, 0);
  });
}

function lineOf(values: Values, unit: Unit, color: number, label?: SummaryLine['label']): SummaryLine[] {
  if (values.every((value) => value === null)) return [];
  return [{ values, unit, color: `var(--series-${color})`, label, isFilled: color === 1 && unit !== 'ms' }];
}

export const latencyColors: Readonly<Record<LatencyKind, number>> = { read: 1, write: 4, sync: 3 };

/** The slowest member's latency at each point. */
export function slowestPoints(members: Members, kind: LatencyKind): (LatencyPoint | null)[] {
  const all = members.map(({ series }) => latencyPoints(series, kind));
  return Array.from(
    { length: Math.max(0, ...all.map(({ length }) => length)) },
    (_, index) =>
      all.flatMap((points) => points[index] ?? []).sort((left, right) => right.ms - left.ms)[0] ?? null,
  );
}

/** The sync is drawn only where no write was measured, as in the figures above the chart. */
function latencyChart(members: Members): SummaryChart {
  const valuesOf = (kind: LatencyKind) => slowestPoints(members, kind).map((point) => point?.ms ?? null);
  const writes = valuesOf('write');
  const syncs = valuesOf('sync').map((ms, index) => ((writes[index] ?? null) === null ? ms : null));
  const lines = [
    ...lineOf(valuesOf('read'), 'ms', latencyColors.read),
    ...lineOf(writes, 'ms', latencyColors.write),
    ...lineOf(syncs, 'ms', latencyColors.sync),
  ];
  return { id: 'latency', series: 'readMean', lines };
}

export function summaryCharts(members: Members): SummaryChart[] {
  const total = (id: SummaryChart['id'], series: SeriesName, own: SeriesName, unit: Unit) => ({
    id,
    series,
    lines: lineOf(combined(members, series, 'sum'), unit, 1),
    own: combined(members, own, 'sum'),
  });
  const size = [
    ...lineOf(combined(members, 'znodes', 'most'), 'count', 1, 'znodes'),
    // It is dashed because both lines often have the same shape.
    ...lineOf(combined(members, 'dataBytes', 'most'), 'bytes', 3, 'dataSize').map((line) => ({
      ...line,
      dash: '4 3',
    })),
  ];
  return [
    latencyChart(members),
    total('requests', 'receivedPerSecond', 'ownPerSecond', 'perSecond'),
    total('connections', 'connections', 'ownConnections', 'count'),
    { id: 'znodes', series: 'znodes', lines: size },
  ];
}

/** A member's state as the Overview knows it, which is sooner than its samples do. */
export type MemberState = Pick<MemberView, 'name' | 'role' | 'source' | 'latency'>;

/** Leaves out the members that report no figures now. Their last samples are not current values. */
export function reportingMembers(members: Members, states: readonly MemberState[]): Members {
  const isSilent = ({ role, source }: MemberState) =>
    role === 'looking' || source === 'none' || source === 'client';
  return members.filter(({ name }) => !states.some((state) => state.name === name && isSilent(state)));
}

/** The number of znodes from which a change counts as large. */
const largeChangeMin = 100;

/** Whether an entry is an election, a restart, an outage or a large change. With `member`, outages of others do not count. */
export function isMarked(entry: TimelineEntry, member: string | undefined): boolean {
  if (entry.kind === 'change') return (entry.change.items ?? 0) >= largeChangeMin;
  if (entry.kind !== 'member') return ['leader', 'restart', 'deletion'].includes(entry.kind);
  return entry.what !== 'role' && (member === undefined || (entry.member ?? member) === member);
}

/** Groups the entries in the range, oldest first, so that the groups begin at least `gap` of the range apart. */
export function markGroups<Entry extends { readonly at: number }>(
  entries: readonly Entry[],
  { from, to }: TimeRange,
  gap: number,
): Entry[][] {
  const groups: Entry[][] = [];
  for (const entry of entries.filter(({ at }) => at >= from && at <= to).sort((a, b) => a.at - b.at)) {
    const last = groups.at(-1);
    if (last !== undefined && entry.at - last[0]!.at < gap * (to - from)) last.push(entry);
    else groups.push([entry]);
  }
  return groups;
}
