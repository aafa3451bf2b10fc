import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { waitedMs } from '@/lib/services/core/latency/measurements';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import type { ProbeSeries } from './slow-probes';

/** Returns the current results of the latency probe for the members where it has had to wait. Usually there are none. */
export function waitingProbes(cluster: ClusterSettings): ProbeSeries[] {
  return [...memberProbes(cluster)].flatMap(([member, probe]) => {
    const [writes, syncs] = [probe.measurements('write'), probe.measurements('sync')];
    // A write is timed after the sync of its sample.
    const kind = (writes.at(-1)?.from ?? -1) >= (syncs.at(-2)?.from ?? 0) ? 'write' : 'sync';
    const measurements = kind === 'write' ? writes : syncs;
    if (measurements.slice(-2).every(({ ms }) => ms < waitedMs)) return [];
    const { write, sync } = currentLatencyOf(cluster, member);
    return sync === null && write?.source !== 'probe' ? [] : [{ member, kind, measurements }];
  });
}
