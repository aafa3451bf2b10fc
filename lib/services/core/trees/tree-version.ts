import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { TreeVersions, type TreePosition } from '@/lib/data/subtree/tree-versions';
import { parseZxid } from '@/lib/protocol/zxid';
import { hasOnlyProbeWrites, pendingProbeWrites } from '../latency/own-probes';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '../probes/prober';

/**
 * Lets background work skip reads of an unchanged tree. It takes the version before it reads, and keeps its result
 * while the version stays the same. The numbers of the two functions cannot be compared.
 */

/** A little more than the usual interval of the samples. Older readings say too little about the present. */
export const readingAgeMaxMs = 15_000;
/** Every reply has the member's zxid. A missing znode has no ACL that could refuse the request. */
const missingPath = '/zookeeper/zoodeck-missing';
/** After this time, a write probe without a reply counts as a change. */
const probeWaitMs = 200;

const versionsOf = perCluster(
  'treeVersions',
  (cluster: ClusterSettings) => {
    const changesNothing = (from: bigint, to: bigint): boolean => hasOnlyProbeWrites(cluster, from, to);
    return { session: new TreeVersions(changesNothing), probes: new TreeVersions(changesNothing) };
  },
  'forget',
);

/** Returns the version of the tree that the session reads now. It costs one request. */
export async function currentTreeVersion(cluster: ClusterSettings, client: ZooKeeperClient): Promise<number> {
  const { zxid } = await client.exists(missingPath);
  const writes = pendingProbeWrites(cluster);
  if (writes.length > 0) await waitAtMost(probeWaitMs, Promise.allSettled(writes));
  const position = { source: String(client.status.sessionId), low: zxid, high: zxid };
  return versionsOf(cluster).session.at(zxid > 0n ? position : null);
}

/** Keeps the result of a read until its basis changes: a version of the tree, and whatever else the read depends on. */
export class KeptResult<Result> {
  private last: { readonly basis: string; readonly result: Result } | null = null;

  has(basis: readonly unknown[]): boolean {
    return this.last?.basis === JSON.stringify(basis);
  }

  /** Failures are not kept. */
  async get(basis: readonly unknown[], read: () => Promise<Result>): Promise<Result> {
    if (!this.has(basis)) this.last = { basis: JSON.stringify(basis), result: await read() };
    return this.last!.result;
  }
}

/** Returns the rows of the members that serve, or none unless all their readings are recent. */
export function recentRows(cluster: ClusterSettings): MemberRow[] {
  const serving = clusterProber(cluster)
    .list()
    .filter(({ reading }) => reading?.up === true && reading.role !== 'looking');
  return serving.every(({ reading }) => Math.abs(clock.now() - reading!.at) <= readingAgeMaxMs)
    ? serving
    : [];
}

function positionOf(rows: readonly MemberRow[]): TreePosition | null {
  // Behind a shared address, the session's member may not have reached the highest zxid.
  const direct = rows.filter(({ sharedAt }) => sharedAt === null);
  const zxids = direct.flatMap(({ reading }) => parseZxid(reading?.zxid ?? '') ?? []);
  if (zxids.length === 0 || zxids.length < rows.length) return null;
  zxids.sort((left, right) => (left < right ? -1 : 1));
  const source = rows.map(({ name, since, starts }) => `${name} ${since} ${starts.at(-1)}`).join();
  return { source, low: zxids[0]!, high: zxids.at(-1)! };
}

/**
 * Returns the version of the tree at the last probes, without a request. It shows a change up to one sample later, so
 * work that has skipped a read must look again after the next probes.
 */
export const probedTreeVersion = (cluster: ClusterSettings): number =>
  versionsOf(cluster).probes.at(positionOf(recentRows(cluster)));
