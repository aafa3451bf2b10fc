import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { impactMonitor } from '@/lib/services/core/probes/impact/impact-monitor';
import type { Impact } from '@/lib/services/core/probes/impact/record';
import { impactRecordOf } from '@/lib/services/core/probes/impact/stored-record';
import { clusterConnections } from '@/lib/services/ensemble/sessions/session-reading';

/** Reads what clients have experienced. It queries no member. */

export function impactOf(cluster: ClusterSettings): Impact {
  impactMonitor(cluster);
  const { episodes, observed, hasLostAllClients } = impactRecordOf(cluster);
  return { episodes, observed, hasLostAllClients };
}

/** The host with the most connections to a member, from a recent list of them. */
export interface BusiestHost {
  readonly member: string;
  readonly host: string;
  readonly count: number;
  readonly at: number;
}

/** The summaries of the load renew the lists much sooner, unless the clients send nothing. */
const listValidMs = 10 * minuteMs;
const counted = new WeakMap<object, BusiestHost[]>();

export function busiestHostsOf(cluster: ClusterSettings, now: number): BusiestHost[] {
  const reading = clusterConnections(cluster).current();
  if (reading === null || Math.abs(now - reading.at) > listValidMs) return [];
  return counted.getOrInsertComputed(reading, () =>
    reading.members.flatMap(({ source: { member, truncated }, answer }) => {
      const hosts = [...Map.groupBy(truncated ? [] : (answer ?? []), ({ address }) => hostOf(address))];
      const [top] = hosts.sort(([, left], [, right]) => right.length - left.length);
      return top === undefined ? [] : { member, host: top[0], count: top[1].length, at: reading.at };
    }),
  );
}
