import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { ops } from '@/lib/protocol/ops';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { allMembersSupport } from './create-modes';

/** A member scans its whole tree for each root. */
const countedMax = 10;

/** Counts the znodes of subtrees, including the roots. Null if members cannot count, or there are too many roots. */
export async function countZnodes(
  cluster: ClusterSettings,
  roots: readonly string[],
): Promise<number | null> {
  if (roots.length > countedMax || !allMembersSupport(cluster, ops.getAllChildrenNumber)) return null;
  await pacesOf(cluster).reads.wait(roots.length);
  const client = clusterSession(cluster).use();
  try {
    const below = await Promise.all(roots.map((path) => client.getAllChildrenNumber(path)));
    return below.reduce((sum, { value }) => sum + value, roots.length);
  } catch {
    // Missing, unreadable or no reply. Reading the subtrees will show which.
    return null;
  }
}
