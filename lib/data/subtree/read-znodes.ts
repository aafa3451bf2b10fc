import type { Stat } from '@/lib/protocol/data';
import type { SourceWalkOptions, TreeSource } from './source';
import type { WalkedZnode } from './walk';

/** Reads single znodes, and returns them in the order of the paths. One that does not exist is null. */
export async function readZnodes(
  tree: TreeSource,
  paths: readonly string[],
  wants: Pick<SourceWalkOptions, 'acl' | 'data' | 'kinds'>,
): Promise<(WalkedZnode | null)[]> {
  const found = new Map<string, WalkedZnode>();
  for await (const nodes of tree.walk([...new Set(paths)], { ...wants, depth: 0 }))
    for (const node of nodes) found.set(node.path, node);
  return paths.map((path) => found.get(path) ?? null);
}

/** Reads Stats. A znode that grants only ADMIN shows its Stat with its ACL. One that grants neither is `hidden`. */
export async function readZnodeStats(
  tree: TreeSource,
  paths: readonly string[],
  onRefused?: (path: string) => void,
): Promise<(Stat | null | 'hidden')[]> {
  const nodes = await readZnodes(tree, paths, {});
  const hidden = paths.filter((_, at) => nodes[at]?.stat === null);
  for (const path of hidden) onRefused?.(path);
  const again = await readZnodes(tree, hidden, { acl: true });
  let next = 0;
  return nodes.map((first) => {
    const node = first?.stat === null ? again[next++]! : first;
    return node && (node.stat ?? 'hidden');
  });
}
