import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { membersSource, type TreeSource } from '@/lib/data/subtree/source';
import { treeReader } from '../clusters/walk';
import { openCopy } from './copy-source';

/** Returns the socket at which a process serves the cluster's tree (server/net/copy-server.ts), or null. */
type CopyProvider = (cluster: ClusterSettings) => string | null;

/** By a unique name. */
export const copyProviders = singleton('copyProviders', () => new Map<string, CopyProvider>());

/** Whether `openTree` will probably return a copy. Only opening it proves that it is up to date. */
export const hasTreeCopy = (cluster: ClusterSettings): boolean =>
  [...copyProviders().values()].some((provider) => provider(cluster) !== null);

/**
 * Opens a cluster's tree for bulk reads: the recorder's copy if it is up to date, and otherwise the members.
 *
 * A scan fails if it loses the copy, because continuing on the members would mix two states.
 */
export async function openTree(cluster: ClusterSettings, cancelled: () => boolean): Promise<TreeSource> {
  const reader = treeReader(cluster, cancelled);
  for (const provider of copyProviders().values()) {
    const socket = provider(cluster);
    const copy = socket === null ? null : await openCopy(cluster, socket, reader, cancelled);
    if (copy !== null) return copy;
  }
  return membersSource(reader);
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
