import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';

/** Requests kept outstanding while a subtree is walked or deleted. */
export const outstandingMax = 100;

export async function statOf(client: ZooKeeperClient, path: string, watch: boolean): Promise<Stat> {
  const { value } = await client.exists(path, watch);
  if (value === null) throw new KeeperError('NONODE', { path });
  return value;
}

/** Lists a subtree breadth-first, with siblings sorted. Does not descend into a znode that is deleted meanwhile. */
export async function subtree(client: ZooKeeperClient, root: string): Promise<string[]> {
  const paths = [root];
  for (let from = 0; from < paths.length;) {
    const asked = paths.slice(from, from + outstandingMax);
    from += asked.length;
    const found = await Promise.all(
      asked.map(async (path) => {
        try {
          return (await client.getChildren(path)).value.children.sort().map((name) => joinPath(path, name));
        } catch (error) {
          if (path !== root && isKeeperError(error, 'NONODE')) return [];
          throw error;
        }
      }),
    );
    for (const children of found) for (const child of children) paths.push(child);
  }
  return paths;
}
