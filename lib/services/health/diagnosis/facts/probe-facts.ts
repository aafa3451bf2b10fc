import 'server-only';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitedMs } from '@/lib/services/core/latency/measurements';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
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
