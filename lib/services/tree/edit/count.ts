import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { ops } from '@/lib/protocol/ops';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { allHave } from './create-modes';

/** A member looks through its whole tree for each. */
const countedMax = 10;

/** How many znodes subtrees have, their roots included; null where members cannot count them, or for many roots. */
export async function countOf(cluster: ClusterSettings, roots: readonly string[]): Promise<number | null> {
  if (roots.length > countedMax || !allHave(cluster, ops.getAllChildrenNumber)) return null;
  await pacesOf(cluster).reads.wait(roots.length);
  const client = clusterSession(cluster).use();
  try {
    const below = await Promise.all(roots.map((path) => client.getAllChildrenNumber(path)));
    return below.reduce((sum, { value }) => sum + value, roots.length);
  } catch {
    // Gone, closed to the console, or no answer: reading the subtrees then says which.
    return null;
  }
}
