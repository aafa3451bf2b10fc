import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { countZnodes } from '@/lib/services/tree/edit/count';
import type { PlanBuilder } from './plan';

/** Counts the znodes that the plan will read, for its progress bar. */
export async function expectedReads(
  cluster: ClusterSettings,
  roots: readonly string[],
  plan: PlanBuilder,
): Promise<number | null> {
  const tree = await plan.treeOf(cluster);
  if (tree.count === undefined) return countZnodes(cluster, roots);
  let sum = 0;
  for (const root of roots) sum += await tree.count(root);
  return sum;
}
