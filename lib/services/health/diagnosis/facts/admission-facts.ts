import 'server-only';
import type { SessionView } from '@/lib/api/clusters';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { probeSessionOf } from '@/lib/services/core/latency/cluster-probe';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import type { FailedAttempts } from '@/lib/services/core/latency/probe-session';

/** Whether the console's own sessions open. It opens none for this purpose. */

export interface OwnSessions {
  readonly main: Pick<SessionView, 'state' | 'since'>;
  /** The latency probe's session on each member. */
  readonly probes: readonly {
    readonly member: string;
    readonly isOpen: boolean;
    readonly failed: FailedAttempts | null;
  }[];
}

export function ownSessionsOf(cluster: ClusterSettings): OwnSessions {
  const { state, since } = clusterSession(cluster).view();
  const probes = [...memberProbes(cluster)].map(([member, probe]) => {
    const { open, failed } = probeSessionOf(probe);
    return { member, isOpen: open !== null, failed };
  });
  return { main: { state, since }, probes };
}
