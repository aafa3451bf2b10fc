import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { memberWithinTime } from './planned-restart';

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

/** Returns the member whose absence is planned, and therefore not a problem. */
export function restartingMember(cluster: ClusterSettings): string | null {
  const now = clock.now();
  const rows = clusterProber(cluster).list();
  return recentRestarts(cluster, now).flatMap((plan) => memberWithinTime(plan, rows, now) ?? [])[0] ?? null;
}
