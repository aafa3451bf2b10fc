import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { quotasBelowMax, type QuotaLimits } from '@/lib/api/quotas';
import { memberName } from '@/lib/base/connection-string';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, ancestorPaths, isSystem, parentPath } from '@/lib/protocol/path';
import { limitsName, limitsPath, quotaRoot, type Limits } from '@/lib/protocol/quota';
import { isKeeper } from '@/lib/services/core/clusters/member-versions';
import { requirePath } from '@/lib/services/core/clusters/views';
import type { TreeSource } from '@/lib/data/subtree/source';

export function requireQuotaPath(cluster: ClusterSettings, path: string): void {
  requirePath(path);
  if (path === '/' || isSystem(path)) {
    throw new ApiError('BAD_PATH', `ZooKeeper has no quota on ${path}.`, { path });
  }
  if (cluster.members.some((member) => isKeeper(cluster.id, memberName(member))))
    throw new ApiError('UNSUPPORTED', 'ClickHouse Keeper has no quotas.', { path });
  if (cluster.chroot === '') return;
  throw new ApiError(
    'OUTSIDE_CHROOT',
    `ZooKeeper keeps the quota of ${path} at ${quotaRoot}${cluster.chroot}${path}, which a connection to ${cluster.chroot} cannot reach.`,
    { path, chroot: cluster.chroot },
  );
}

export async function quotaAbove(client: ZooKeeperClient, path: string): Promise<string | null> {
  const above = ancestorPaths(path).slice(1).reverse();
  const found = await Promise.all(above.map(async (at) => (await client.exists(limitsPath(at))).value));
  return above[found.findIndex((stat) => stat !== null)] ?? null;
}

/** Returns up to `max` quotas below a path. */
export async function quotasBelow(tree: TreeSource, path: string, max = quotasBelowMax): Promise<string[]> {
  const below: string[] = [];
  const own = limitsPath(path);
  for await (const nodes of tree.walk([absolutePath(quotaRoot, path)], {})) {
    for (const { path: at } of nodes)
      if (at !== own && at.endsWith(limitsName)) below.push(at.slice(quotaRoot.length, -limitsName.length));
    if (below.length >= max) break;
  }
  return below.slice(0, max);
}

/** Returns the missing parents that a new quota needs, topmost first. */
export async function missingParents(client: ZooKeeperClient, path: string): Promise<string[]> {
  const parents: string[] = [];
  for (let at = path; at !== '/'; at = parentPath(at)) parents.unshift(`${quotaRoot}${at}`);
  const found = await Promise.all(parents.map(async (at) => (await client.exists(at)).value));
  return parents.filter((_, index) => found[index] === null);
}

/** Deletes the empty parents of a removed quota, as Apache's shell does. */
export async function trimParents(client: ZooKeeperClient, path: string): Promise<void> {
  for (let at = path; at !== '/'; at = parentPath(at)) {
    try {
      await client.delete(`${quotaRoot}${at}`, -1);
    } catch (error) {
      if (isKeeperError(error, 'NOTEMPTY')) return;
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
  }
}

const wireOf = (limit: number | null): number => limit ?? -1;
const viewOf = (limit: number): number | null => (limit < 0 ? null : limit);

export function limitsOf({ count, bytes, countHard, bytesHard }: QuotaLimits): Limits {
  return {
    count: wireOf(count),
    bytes: wireOf(bytes),
    countHard: wireOf(countHard),
    bytesHard: wireOf(bytesHard),
  };
}

export function limitsView({ count, bytes, countHard, bytesHard }: Limits): QuotaLimits {
  return {
    count: viewOf(count),
    bytes: viewOf(bytes),
    countHard: viewOf(countHard),
    bytesHard: viewOf(bytesHard),
  };
}
