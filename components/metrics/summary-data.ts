import { latencyPoints, type LatencyKind } from '@/components/ui/current-latency';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MemberView } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import { totalOf, type TimeRange, type Values } from './chart-data';
import { withStalls } from './stalls';

/** Combines the members' series into the four charts of a cluster or a member. */

type Members = MetricsResponse['members'];

/** A member without a value is left out of that point. A point without any value stays a gap. */
export function combined(all: readonly Values[], isSummed: boolean): Values {
  return Array.from({ length: Math.max(0, ...all.map(({ length }) => length)) }, (_, index) => {
    const known = all.flatMap((values) => values[index] ?? []);
    return totalOf(known, isSummed);
  });
}

/** The slowest member at each point. A sync counts only where no write was measured. */
export function slowestWrites(members: Members): { writes: Values; syncs: Values } {
  const highest = (of: (series: Members[number]['series']) => Values) =>
    combined(
      members.map(({ series }) => of(series)),
      false,
    );
  const stalls = highest(({ stallMs = [] }) => stallMs);
  const slowest = (kind: LatencyKind) => {
    const values = highest((series) => latencyPoints(series, kind).map((point) => point?.ms ?? null));
    return withStalls(values, stalls, 'peak');
  };
  const writes = slowest('write');
  return {
    writes,
    syncs: slowest('sync').map((ms, index) => ((writes[index] ?? null) === null ? ms : null)),
  };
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
export function isMarked(entry: TimelineEntry, member?: string): boolean {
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
