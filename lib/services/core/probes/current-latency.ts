import 'server-only';
import type { CurrentLatency, MemberLatency } from '@/lib/api/latency';
import { slowestLatency } from '@/lib/api/member-facts/slowest-latency';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { faultCodeOf } from '../four-letter/fault-codes';
import { ensembleHistoryOf } from './prober';
import { clusterProbe, probeSessionOf } from '../latency/cluster-probe';
import { latencyOf } from './readings/latency-figures';
import type { ProbeKind } from '../latency/measurements';
import { memberProbes } from '../latency/own-probes';

/** Returns a member's current latency from what has been read. `member` is its `host:port`. */
export function currentLatencyOf(cluster: ClusterSettings, member: string): MemberLatency {
  const mode = probeModeOf(cluster);
  const probe = mode === 'off' ? undefined : memberProbes(cluster).get(member);
  const readings = ensembleHistoryOf(cluster).trailOf(member).list();
  const timing = {
    now: clock.now(),
    everyMs: consoleHost().settings.sampleEveryMs,
    networkMs: probe?.roundTrip.ms ?? null,
    precedesSetUp: (at: number) => clusterProbe.made(cluster.id)?.precedesSetUp(at) === true,
  };
  // The write probes of another cluster with this member are not shown, because this one may be read-only.
  const resultsOf = (kind: ProbeKind) =>
    kind === 'write' && mode !== 'writes' ? [] : (probe?.newest(kind) ?? []);
  const { read, write, sync } = latencyOf(readings, resultsOf, timing);
  const probeFault = probe === undefined ? null : probeSessionOf(probe).fault;
  return {
    read,
    write,
    sync,
    networkMs: sync === null ? null : probe!.roundTrip.ms,
    probeFault,
    probeFaultCode: faultCodeOf(probeFault),
  };
}

/** Returns the figures of the slowest member, for each kind of request. */
export function clusterLatencyOf(cluster: ClusterSettings): CurrentLatency {
  return slowestLatency([...memberProbes(cluster).keys()].map((member) => currentLatencyOf(cluster, member)));
}

export const openProbeSessions = (cluster: ClusterSettings): number =>
  [...memberProbes(cluster).values()].filter((probe) => probeSessionOf(probe).open !== null).length;
