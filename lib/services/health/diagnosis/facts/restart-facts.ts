import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';

/** A member's starts are remembered for this long. */
const recentMs = 900_000;

type Ensembles = ReadonlyMap<string, readonly ClusterSettings[]>;

/** Keyed by the list of clusters, which a reload replaces. */
const ensembles = new WeakMap<readonly ClusterSettings[], Ensembles>();

function ensemblesOf(clusters: readonly ClusterSettings[]): Ensembles {
  const byMember = new Map<string, ClusterSettings[]>();
  for (const cluster of clusters)
    for (const name of cluster.members.map(memberName)) byMember.getOrInsert(name, []).push(cluster);
  const sharing = ({ members }: ClusterSettings) =>
    new Set(members.flatMap((member) => byMember.get(memberName(member))!));
  return new Map(clusters.map((cluster) => [cluster.id, [...sharing(cluster)]]));
}

/** Several configured clusters may point to the same ensemble, for example with different chroots. */
function sameEnsemble({ id }: ClusterSettings): readonly ClusterSettings[] {
  const { clusters } = consoleHost().settings;
  return ensembles.getOrInsertComputed(clusters, ensemblesOf).get(id) ?? [];
}

/** Returns the running and recent rolling restarts of the cluster's ensemble. */
export function recentRestarts(cluster: ClusterSettings, now: number): Plan[] {
  return sameEnsemble(cluster)
    .flatMap((one) => clusterRestarts(one).plans)
    .filter(({ endedAt }) => endedAt === null || Math.abs(now - endedAt) <= recentMs);
}
