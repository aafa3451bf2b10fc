import { clusterKeywords, labelTexts } from '@/components/ui/cluster-options';
import {
  clusterStateOf,
  clusterStates,
  isTroubled,
  zookeeperStateOf,
  type ClusterState,
} from '@/components/ui/cluster-state';
import type { ClusterView } from '@/lib/api/clusters';
import { problemKindNames } from '@/lib/api/problem-kinds';
import { matchesWords } from '@/lib/base/matches-words';

export interface FleetRow extends ClusterView {
  readonly state: ClusterState;
  /** The state of ZooKeeper alone. */
  readonly ownState: ClusterState;
}

const kindRank = ({ health }: FleetRow): number =>
  health?.problem ? problemKindNames.indexOf(health.problem.kind) : problemKindNames.length;

/** Sorts by state, then by the kind of the worst problem. Equal ones keep the order of the configuration. */
export function worstFirst(clusters: readonly ClusterView[], isOutdated: boolean): FleetRow[] {
  return clusters
    .map((cluster) => ({
      ...cluster,
      state: clusterStateOf(cluster, isOutdated),
      ownState: zookeeperStateOf(cluster, isOutdated),
    }))
    .sort(
      (left, right) =>
        clusterStates.indexOf(left.state) - clusterStates.indexOf(right.state) ||
        kindRank(left) - kindRank(right),
    );
}

export const stateFilters = ['all', 'problems', 'unknown'] as const;

export interface FleetFilter {
  readonly text: string;
  /** Each is `name=value`. A cluster must have every name, with one of its values. */
  readonly labels: string[];
  readonly state: (typeof stateFilters)[number];
}

const hasProblem = ({ state, health }: FleetRow): boolean =>
  isTroubled(state) || (health?.problemCount ?? 0) > 0;

const isUnverified = ({ state }: FleetRow): boolean => state === 'unknown' || state === 'partly';

const nameOf = (label: string): string => label.split('=', 1)[0]!;

export function filtered(rows: readonly FleetRow[], { text, labels, state }: FleetFilter): FleetRow[] {
  const matches = matchesWords(text);
  return rows.filter((row) => {
    if (state !== 'all' && !(state === 'problems' ? hasProblem(row) : isUnverified(row))) return false;
    const matched = labelTexts(row).filter((label) => labels.includes(label));
    return (
      labels.every((label) => matched.some((own) => nameOf(own) === nameOf(label))) &&
      matches([clusterKeywords(row), ...(row.health?.versions ?? [])].join(' '))
    );
  });
}

/** Lists the labels of all clusters in order, each with the number of clusters that have it. */
export function labelCounts(rows: readonly FleetRow[]): [string, number][] {
  const counts = new Map<string, number>();
  for (const label of rows.flatMap(labelTexts)) counts.set(label, (counts.get(label) ?? 0) + 1);
  return [...counts].sort(([left], [right]) => (left < right ? -1 : 1));
}
