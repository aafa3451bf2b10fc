import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { permissionsOfRoles } from '@/lib/access/roles';
import { visibleRoots, visibilityOf } from '@/lib/access/visibility';
import type { ZooKeeperClient } from '@/lib/client/client';
import { createdStat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { Pacer } from '@/lib/data/subtree/pace';
import { walkTree, type TreeReader } from '@/lib/data/subtree/walk';

const names = ['a', 'b', 'c'];
/** Three levels of three children each. */
const all = ['/'];
for (const path of all)
  if (path.split('/').length < 4 || path === '/') all.push(...names.map((name) => joinPath(path, name)));
const childrenOf = (path: string): string[] => names.filter((name) => all.includes(joinPath(path, name)));

/** A fake reader that adds each path whose data or Stat is read to `asked`. */
function readerOf(asked: Set<string>): TreeReader {
  const answer = async (path: string) => {
    if (!all.includes(path)) throw new KeeperError('NONODE', { path });
    const children = childrenOf(path);
    const stat = { ...createdStat(5n, 0), numChildren: children.length, cversion: 3, pzxid: 9n };
    return { value: { data: null, children, stat } };
  };
  const client = {
    isSystem: () => false,
    readEach: async (op: string, paths: readonly string[]) => {
      if (op !== 'getChildren2') for (const path of paths) asked.add(path);
      const read = async (path: string) => {
        if (!all.includes(path)) return 'NONODE';
        const { data, children, stat } = (await answer(path)).value;
        return op === 'getChildren2' ? { children, stat } : op === 'getData' ? { data, stat } : { stat };
      };
      return { results: await Promise.all(paths.map(read)), roundTripMs: 0 };
    },
    getChildren: answer,
  } as unknown as ZooKeeperClient;
  return { run: (work) => work(client), reads: new Pacer(1_000_000) };
}

const pattern = fc
  .tuple(fc.array(fc.constantFrom(...names, 'none', '*'), { maxLength: 3 }), fc.boolean())
  .map(([parts, isDeep]) => pathPattern(`/${[...parts, ...(isDeep ? ['**'] : [])].join('/')}`));

test('a restricted walk returns each visible znode once and counts only visible children', async () => {
  await fc.assert(
    fc.property(fc.array(pattern, { minLength: 1, maxLength: 4 }), async (paths) => {
      const role = { name: '', who: [], clusters: null, paths, can: new Set(['read'] as const) };
      const visibility = visibilityOf(permissionsOfRoles([role]));
      const asked = new Set<string>();
      const found = [];
      for await (const nodes of walkTree(readerOf(asked), visibleRoots(visibility, '/'), {
        data: true,
        visibility,
      }))
        found.push(...nodes);
      expect(found.map(({ path }) => path).sort()).toEqual(all.filter(visibility.sees).sort());
      expect([...asked].filter((path) => !visibility.sees(path))).toEqual([]);
      for (const { path, stat } of found)
        expect(stat?.numChildren).toBe(visibility.visibleChildren(path, childrenOf(path)).length);
    }),
  );
});
