import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';

/** A member's starts are remembered for this long. */
const recentMs = 900_000;

/** Several configured clusters may point to the same ensemble, for example with different chroots. */
const sameEnsemble = perCluster(
  'sameEnsemble',
  (cluster: ClusterSettings) => {
    const names = new Set(cluster.members.map(memberName));
    return consoleHost().settings.clusters.filter(({ members }) =>
      members.some((member) => names.has(memberName(member))),
    );
  },
  'forget',
);

/** Returns the running and recent rolling restarts of the cluster's ensemble. */
export function recentRestarts(cluster: ClusterSettings, now: number): Plan[] {
  return sameEnsemble(cluster)
    .flatMap((one) => clusterRestarts(one).plans)
    .filter(({ endedAt }) => endedAt === null || now - endedAt <= recentMs);
}
