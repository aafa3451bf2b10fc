import { latencyPoints, type LatencyKind } from '@/components/ui/current-latency';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { MemberView } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import { hasValue, totalOf, type TimeRange, type Values } from './chart-data';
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

/** The slowest member at each point. */
export function slowestLine(members: Members, kind: LatencyKind): Values {
  const lines = members.map(({ series }) => {
    const values = latencyPoints(series, kind).map((point) => point?.ms ?? null);
    return kind === 'read' ? values : withStalls(values, series.stallMs, 'peak');
  });
  return combined(lines, false);
}

/** A sync this slow has waited for something. A quicker one stays near 0 even when writes slow down severalfold. */
const slowSyncMs = 100;

/** Returns what a latency chart opens on: writes if any were measured, and otherwise reads, unless syncs were slow. */
export function firstLatency(members: Members): LatencyKind {
  if (hasValue(slowestLine(members, 'write'))) return 'write';
  return slowestLine(members, 'sync').some((ms) => ms !== null && ms >= slowSyncMs) ? 'sync' : 'read';
}

/** A member's state as the Overview knows it, which is sooner than its samples do. */
export type LiveMemberState = Pick<
  MemberView,
  'name' | 'role' | 'source' | 'latency' | 'probedAt' | 'connections' | 'znodes'
>;
type Presence = Pick<LiveMemberState, 'name' | 'role' | 'source'>;

/** Leaves out the members that report no figures now. Their last samples are not current values. */
export function reportingMembers(members: Members, states: readonly Presence[]): Members {
  const isSilent = ({ role, source }: Presence) =>
    role === 'looking' || source === 'none' || source === 'client';
  return members.filter(({ name }) => !states.some((state) => state.name === name && isSilent(state)));
}

/** The number of znodes from which a change counts as large. */
const largeChangeMin = 100;

export const isElection = ({ kind }: TimelineEntry): boolean => kind === 'leader' || kind === 'election';

/** Whether an entry is an election, a restart, an outage or a large change. With `member`, outages of others do not count. */
export function isMarked(entry: TimelineEntry, member?: string): boolean {
  if (entry.kind === 'change') return (entry.change.items ?? 0) >= largeChangeMin;
  if (entry.kind !== 'member') return isElection(entry) || ['restart', 'deletion'].includes(entry.kind);
  return entry.what !== 'role' && (member === undefined || (entry.member ?? member) === member);
}

/**
 * Groups the entries in the range, oldest group first. Each begins with its entry of the lowest rank, and those are at
 * least `gap` of the range apart.
 */
export function markGroups<Entry extends { readonly at: number }>(
  entries: readonly Entry[],
  { from, to }: TimeRange,
  gap: number,
  rankOf: (entry: Entry) => number = () => 0,
): Entry[][] {
  const groups: Entry[][] = [];
  const inRange = entries.filter(({ at }) => at >= from && at <= to);
  for (const entry of inRange.sort((a, b) => rankOf(a) - rankOf(b) || a.at - b.at)) {
    const near = groups.find(([first]) => Math.abs(entry.at - first!.at) < gap * (to - from));
    if (near === undefined) groups.push([entry]);
    else near.push(entry);
  }
  return groups.sort(([a], [b]) => a!.at - b!.at);
}
