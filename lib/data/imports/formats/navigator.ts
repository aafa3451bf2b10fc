import { z } from 'zod';
import { base64, permissionNames } from '@/lib/api/common';
import { isWithin, nodeName } from '@/lib/protocol/path';
import { importError, type ParsedImport } from '../imported';
import { invalidEntryError, SavedTree } from './saved-tree';

/** ZooNavigator's export: a list of trees `{h: {path, data, acl}, t: […]}` with data in base64. */

const depthMax = 1_000;

const permission = z
  .string()
  .transform((name) => name.toUpperCase())
  .pipe(z.enum(permissionNames));
const navigatorHead = z.object({
  path: z.string(),
  data: base64,
  acl: z.array(z.object({ scheme: z.string(), id: z.string(), permissions: z.array(permission) })),
});
const navigatorTree = z.object({ h: navigatorHead, t: z.array(z.unknown()) });

/** Imports each tree below the target, under the name of its root. Returns null if the list has no trees. */
export async function parseNavigator(roots: readonly unknown[]): Promise<ParsedImport | null> {
  const isTree = (root: unknown) => typeof root === 'object' && root !== null && 'h' in root;
  if (!roots.some(isTree)) return null;
  const all = new SavedTree();
  let count = 0;
  const add = async (tree: unknown, root: string | null, depth: number): Promise<void> => {
    count += 1;
    const parsed = navigatorTree.safeParse(tree);
    if (!parsed.success) throw invalidEntryError(`znode ${count}`, 'ZooNavigator', parsed.error);
    if (depth > depthMax) throw importError(`it is more than ${depthMax} levels deep`);
    const { h, t } = parsed.data;
    const top = root ?? h.path;
    if (!isWithin(h.path, top)) throw importError(`${h.path.slice(0, 200)} is not below ${top}`);
    const path = top === '/' ? h.path : `/${nodeName(top)}${h.path.slice(top.length)}`;
    await all.add({ path, data: Buffer.from(h.data, 'base64'), acl: h.acl });
    for (const child of t) await add(child, top, depth + 1);
  };
  for (const root of roots) await add(root, null, 1);
  return all.parsed('zoonavigator');
}
