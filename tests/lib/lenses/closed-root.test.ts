import { describe, expect, test } from 'vitest';
import { lenses } from '@/lib/lenses/all';
import { findRoots } from '@/lib/lenses/find-roots';
import { readReport } from '@/lib/lenses/read-report';
import type { Stat } from '@/lib/protocol/data';
import { seenIn, TreeLook, type Tree } from '../../support/lens-tree';
import { examples, exampleTree } from '../../support/lens-trees/examples';

/** A search gets no children for a znode that it may not list. */
class UnlistedRoot extends TreeLook {
  override async children(path: string): Promise<readonly string[] | null> {
    return path === '/' ? [] : super.children(path);
  }
}

/** Since ZooKeeper 3.8.4 and 3.9.2, it gets no Stat either. */
class HiddenRoot extends UnlistedRoot {
  override async stats(paths: readonly string[]): Promise<(Stat | null)[]> {
    return (await super.stats(paths)).map((stat, index) => (paths[index] === '/' ? null : stat));
  }
}

const withoutChroot = (tree: Tree, chroot: string): Tree =>
  Object.fromEntries(Object.entries(tree).map(([path, one]) => [path.slice(chroot.length) || '/', one]));

const cases = [
  ...examples.map(({ system, root }) => ({ system, root: root || '/', tree: exampleTree(system, 'broken') })),
  ...(['kafka', 'solr'] as const).map((system) => ({
    ...{ system, root: '/' },
    tree: withoutChroot(exampleTree(system, 'broken'), `/${system}`),
  })),
];

describe.each([UnlistedRoot, HiddenRoot])('$name', (Closed) => {
  test.each(cases)(
    '$system at $root has the same report as with an open root',
    async ({ system, root, tree }) => {
      const { roots } = await findRoots(new Closed(tree), lenses);
      const { lens } = roots.find((one) => one.lens.system === system && one.path === root)!;
      const report = await readReport(lens, new TreeLook({ ...tree, '/': { isHidden: true } }), root, false);
      const open = (await seenIn(tree)).find((one) => one.system === system && one.root === root)!;
      expect([report?.facts, report?.findings]).toEqual([open.facts, open.findings]);
    },
  );

  test('a tree without applications costs one Stat for each default path', async () => {
    const look = new Closed({ '/app/config': 'x' });
    expect(await findRoots(look, lenses)).toMatchObject({ roots: [], isPartial: true });
    expect(look.asked.size).toBeLessThan(35);
  });
});
