import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { membersSource, type TreeSource } from '@/lib/data/subtree/source';
import { treeReader } from '../clusters/walk';

/** Opens a cluster's tree for bulk reads: the recorder's copy if it is up to date, and otherwise the members. */
export function openTree(cluster: ClusterSettings, cancelled: () => boolean): Promise<TreeSource> {
  return Promise.resolve(membersSource(treeReader(cluster, cancelled)));
}

/** Opens the tree for one piece of work, and closes it afterwards. */
export async function withTree<T>(
  cluster: ClusterSettings,
  cancelled: () => boolean,
  work: (tree: TreeSource) => Promise<T>,
): Promise<T> {
  const tree = await openTree(cluster, cancelled);
  try {
    return await work(tree);
  } finally {
    tree.close();
  }
}
