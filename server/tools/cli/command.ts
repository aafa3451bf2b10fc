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

/** Returns no children for a znode below the root that was deleted meanwhile, and the error for one that is unreadable. */
async function childPaths(
  client: ZooKeeperClient,
  path: string,
  root: string,
  watch: boolean,
): Promise<string[] | Error> {
  try {
    return (await client.getChildren(path, watch)).value.children.sort().map((name) => joinPath(path, name));
  } catch (error) {
    if (path !== root && isKeeperError(error, 'NONODE')) return [];
    if (path !== root && isKeeperError(error, 'NOAUTH')) return error;
    throw error;
  }
}

/**
 * Lists a subtree as Apache's shell does: all children of a znode, sorted, and then what is below each. The list ends at
 * the first znode that cannot be read.
 */
export async function listSubtree(
  client: ZooKeeperClient,
  root: string,
  watch: boolean,
): Promise<{ readonly paths: string[]; readonly failure?: Error }> {
  const childrenOf = new Map<string, readonly string[] | Error>();
  const found = [root];
  for (let from = 0; from < found.length;) {
    const asked = found.slice(from, from + outstandingMax);
    from += asked.length;
    const lists = await Promise.all(asked.map((path) => childPaths(client, path, root, watch)));
    for (const [index, children] of lists.entries()) {
      childrenOf.set(asked[index]!, children);
      if (Array.isArray(children)) for (const child of children) found.push(child);
    }
  }
  const paths = [root];
  // A tree can be deeper than the call stack.
  const waiting = [root];
  while (waiting.length > 0) {
    const children = childrenOf.get(waiting.pop()!)!;
    if (children instanceof Error) return { paths, failure: children };
    for (const child of children) paths.push(child);
    for (const child of children.toReversed()) waiting.push(child);
  }
  return { paths };
}

/** Throws unless the whole subtree can be read. */
export async function subtree(client: ZooKeeperClient, root: string): Promise<string[]> {
  const { paths, failure } = await listSubtree(client, root, false);
  if (failure !== undefined) throw failure;
  return paths;
}
