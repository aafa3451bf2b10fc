import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { ownTraffic, type OwnTraffic } from '../clusters/own-traffic';
import type { ProbeResults } from './measurements';
import { MemberProbe } from './member-probe';

/** Recognises the sessions and transactions of the latency probe, so that they are not taken for a client's. */

const probes = singleton('probesByTraffic', () => new WeakMap<OwnTraffic, MemberProbe>());

/** By `host:port`. Clusters that list the same member share its probe. */
export const memberProbes = perCluster('memberProbes', (cluster: ClusterSettings) => {
  const entries = [...ownTraffic(cluster)].map(([name, traffic]) => {
    return [name, probes().getOrInsertComputed(traffic, () => new MemberProbe())] as const;
  });
  return new Map(entries) as ReadonlyMap<string, MemberProbe>;
});

export function probeResultsOf(cluster: ClusterSettings, member: string): ProbeResults {
  const probe = memberProbes(cluster).get(member);
  return (kind) => probe?.measurements(kind) ?? [];
}

/** Session ids are unique only within an ensemble. */
export function isProbeSession(cluster: ClusterSettings, session: bigint | null): boolean {
  if (session === null) return false;
  const id = BigInt.asUintN(64, session);
  for (const { ids } of memberProbes(cluster).values()) if (ids.includes(id)) return true;
  return false;
}

/** Whether each transaction after `from`, up to and including `to`, was a write probe. If so, no znode has changed. */
export function hasOnlyProbeWrites(cluster: ClusterSettings, from: bigint, to: bigint): boolean {
  const all = [...memberProbes(cluster).values()];
  for (let zxid = from + 1n; zxid <= to; zxid += 1n)
    if (!all.some(({ zxids }) => zxids.has(zxid))) return false;
  return from <= to;
}

/** Another session can see the zxid of a write probe before the probe has its reply. */
export const pendingProbeWrites = (cluster: ClusterSettings): Promise<unknown>[] =>
  [...memberProbes(cluster).values()].flatMap(({ writing }) => writing ?? []);
