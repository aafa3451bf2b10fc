import type { ZooKeeperClient } from '@/lib/client/client';
import { joinPath } from '@/lib/protocol/path';
import type { Planted, Tree } from './lens-tree';

/** Reads a real server's tree in the format of the lens tests, so that a lens can read it as of a later time. */
export async function plantedTree(
  client: ZooKeeperClient,
  path = '/',
  tree: Record<string, Planted> = {},
): Promise<Tree> {
  const { data, stat } = (await client.getData(path)).value;
  tree[path] = {
    data,
    owner: stat.ephemeralOwner,
    at: Number(stat.mtime),
    cversion: stat.cversion,
  };
  if (stat.numChildren === 0) return tree;
  for (const name of (await client.getChildren(path)).value.children)
    if (name !== 'zookeeper') await plantedTree(client, joinPath(path, name), tree);
  return tree;
}
