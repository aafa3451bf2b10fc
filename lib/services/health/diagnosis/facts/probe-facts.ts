import 'server-only';
import type { SessionView } from '@/lib/api/clusters';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { probeSessionOf } from '@/lib/services/core/latency/cluster-probe';
import { waitedMs } from '@/lib/services/core/latency/measurements';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import type { FailedAttempts } from '@/lib/services/core/latency/probe-session';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import type { ProbeSeries } from '../analysis/slow-probes';

/** Three samples have at most this many results of one kind. */
const recentCount = 6;

/** Returns the current results of the latency probe if it has had to wait recently. Usually it has not. */
export function waitingProbes(cluster: ClusterSettings): ProbeSeries[] {
  const kind = probeModeOf(cluster) === 'writes' ? 'write' : 'sync';
  const all = [...memberProbes(cluster)].map(([member, probe]): ProbeSeries => ({
    member,
    kind,
    measurements: probe.measurements(kind),
  }));
  const hasWaited = ({ measurements }: ProbeSeries) =>
    measurements.slice(-recentCount).some(({ ms }) => ms >= waitedMs);
  return all.some(hasWaited)
    ? all.filter(({ member }) => currentLatencyOf(cluster, member).sync !== null)
    : [];
}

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
