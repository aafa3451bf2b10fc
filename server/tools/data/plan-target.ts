import { parseConnectionString } from '@/lib/base/connection-string';
import type { PlanHead } from '@/lib/data/compare/plan-file';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import { membersSource } from '@/lib/data/subtree/source';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths, isSystem, joinPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import type { ClusterClientHandle } from './cluster-client';

/**
 * Keeps a plan to the ensemble that it was made for. An ensemble has many addresses, and `localhost` is another one on
 * each machine, so the plan also names a znode that only this ensemble has with that zxid and time.
 */

type Anchor = NonNullable<PlanHead['anchor']>;

const candidatesMax = 20;

async function anchorsAt(cluster: ClusterClientHandle, paths: readonly string[]): Promise<Anchor[]> {
  const stats = await readZnodeStats(membersSource({ run: cluster.run, reads: cluster.pace }), paths);
  return stats.flatMap((stat, index) =>
    stat === null || stat === 'hidden' || stat.czxid === 0n || stat.ephemeralOwner !== 0n
      ? []
      : [{ path: paths[index]!, czxid: formatZxid(stat.czxid), ctime: Number(stat.ctime) }],
  );
}

/** Prefers the topmost znode above the root, which lasts longest. An empty ensemble has none. */
export async function readAnchor(cluster: ClusterClientHandle, root: string): Promise<Anchor | undefined> {
  const [above] = await anchorsAt(cluster, [...ancestorPaths(root), root]);
  if (above !== undefined) return above;
  const names = await cluster
    .run(async (client) => (await client.getChildren('/')).value.children)
    .catch((error: unknown) => {
      if (isKeeperError(error, 'NOAUTH')) return [];
      throw error;
    });
  const others = names.map((name) => joinPath('/', name)).filter((path) => !isSystem(path));
  return (await anchorsAt(cluster, others.slice(0, candidatesMax)))[0];
}

/** The console names its own id for the cluster, which is not an address. */
const hasServer = ({ cluster }: PlanHead): boolean => /:\d+$/.test(cluster);

export function serverOf(file: string, head: PlanHead): string {
  if (hasServer(head)) return head.cluster;
  const made = head.cluster === '' ? '' : ` The console made it for the cluster ${head.cluster}.`;
  throw new StorageError(`${file} has no address of its target.${made} Name the address with --server.`);
}

function sharesMember(one: string, other: string): boolean {
  const [first, second] = [one, other].map((text) => parseConnectionString(text));
  if (typeof first !== 'object' || typeof second !== 'object' || first.chroot !== second.chroot) return false;
  return first.members.some(({ host, port }) =>
    second.members.some((at) => at.host === host && at.port === port),
  );
}

export async function requirePlannedTarget(
  file: string,
  head: PlanHead,
  cluster: ClusterClientHandle,
): Promise<void> {
  if (!hasServer(head)) return;
  const { anchor } = head;
  const [now] = anchor === undefined ? [] : await anchorsAt(cluster, [anchor.path]);
  if (
    now === undefined
      ? sharesMember(head.cluster, cluster.name)
      : now.czxid === anchor!.czxid && now.ctime === anchor!.ctime
  )
    return;
  const evidence =
    now === undefined
      ? 'nothing shows that it is the same ensemble'
      : `its ${now.path} is another znode than the one that was compared`;
  throw new StorageError(
    `${file} was made for ${head.root} on ${head.cluster}. Nothing was changed on ${cluster.name}, because ${evidence}. Compare again, or name the path there with --to.`,
  );
}
