import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import type { Planted, Tree } from './lens-tree';

/** The number of concurrent creates. */
const together = 1_000;

function plantedOf(one: Tree[string] | undefined): Planted {
  if (one === undefined || one === null || typeof one === 'string' || one instanceof Uint8Array)
    return { data: one };
  return one;
}

function dataOf({ data = null }: Planted): Buffer | null {
  if (data === null) return null;
  if (typeof data === 'string' || data instanceof Uint8Array) return Buffer.from(data as string);
  return Buffer.from(JSON.stringify(data));
}

/**
 * Creates a lens test's tree on a real server. Ephemerals belong to the client. Timestamps and simulated long lists
 * cannot be reproduced.
 */
export async function plant(client: ZooKeeperClient, tree: Tree): Promise<void> {
  const levels: string[][] = [];
  const known = new Set(['/']);
  const add = (path: string): number => {
    if (path === '/') return 0;
    const depth = add(parentPath(path)) + 1;
    if (!known.has(path)) (levels[depth] ??= []).push(path);
    known.add(path);
    return depth;
  };
  for (const path of Object.keys(tree)) add(path);
  for (const paths of levels)
    for (let from = 0; from < (paths?.length ?? 0); from += together)
      await Promise.all(
        paths.slice(from, from + together).map((path) => create(client, path, plantedOf(tree[path]))),
      );
}

async function create(client: ZooKeeperClient, path: string, planted: Planted): Promise<void> {
  try {
    const mode = planted.owner === undefined ? 'persistent' : 'ephemeral';
    await client.create(path, dataOf(planted), openAcl, mode);
  } catch (error) {
    if (!isKeeperError(error, 'NODEEXISTS')) throw error;
  }
}
