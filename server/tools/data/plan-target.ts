import { parseConnectionString } from '@/lib/base/connection-string';
import { anchorsAt } from '@/lib/data/backup/anchors';
import type { PlanHead } from '@/lib/data/compare/plan-file';
import { StorageError } from '@/server/storage/errors';
import type { ClusterClientHandle } from './cluster-client';

/** Keeps a plan to the ensemble that it was made for. That has many addresses, and `localhost` is another one on each machine. */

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
  const [now] = anchor === undefined ? [] : await anchorsAt(cluster.tree, [anchor.path]);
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
