import 'server-only';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclView } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { aclHash, dataHash } from '@/lib/services/core/journal/image';

/** Compares moved znodes with those that are at their old paths now. */

export interface Occupant {
  readonly node: WalkedZnode;
  readonly hasSameValue: boolean;
  readonly hasSameAcl: boolean;
}

/** Leaves out what cannot be read. Only hashes are held, because values may be large. */
export async function hashesOf(
  tree: TreeSource,
  paths: readonly string[],
): Promise<Map<string, string | null>> {
  const hashes = new Map<string, string | null>();
  if (paths.length === 0) return hashes;
  for await (const nodes of tree.walk(paths, { data: true, depth: 0 }))
    for (const { path, data, readable } of nodes) if (readable) hashes.set(path, dataHash(data));
  return hashes;
}

/** `moved` maps old paths to the moved znodes. The result has the old paths that exist. */
export async function readOccupants(
  trees: Readonly<Record<'old' | 'moved', TreeSource>>,
  moved: ReadonlyMap<string, WalkedZnode>,
): Promise<Map<string, Occupant>> {
  if (moved.size === 0) return new Map();
  const found = (await readZnodes(trees.old, [...moved.keys()], { acl: true, kinds: true })).filter(
    (node) => node !== null,
  );
  const alike = found
    .filter(({ path, stat }) => stat !== null && stat.dataLength === moved.get(path)!.stat?.dataLength)
    .filter(({ stat }) => !isEphemeral(stat!.ephemeralOwner))
    .map(({ path }) => path);
  const oldHashes = await hashesOf(trees.old, alike);
  const movedHashes = await hashesOf(
    trees.moved,
    alike.map((path) => moved.get(path)!.path),
  );
  return new Map(
    found.map((node) => {
      const { path, acl } = moved.get(node.path)!;
      const hasSameValue = oldHashes.has(node.path) && oldHashes.get(node.path) === movedHashes.get(path);
      const hasSameAcl =
        acl !== null && node.acl !== null && aclHash(aclView(acl)) === aclHash(aclView(node.acl));
      return [node.path, { node, hasSameValue, hasSameAcl }];
    }),
  );
}
