import { describe, expect, test } from 'vitest';
import { lenses } from '@/lib/lenses/all';
import { findRoots } from '@/lib/lenses/find-roots';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { Unread } from '@/lib/lenses/unread';
import type { Stat } from '@/lib/protocol/data';
import { seenIn, TreeLook, type Tree } from '../../support/lens-tree';
import { examples, exampleTree } from '../../support/lens-trees/examples';

class UnlistedRoot extends TreeLook {
  override async children(path: string): Promise<readonly string[] | Unread> {
    return path === '/' ? new Unread(path, 'acl') : super.children(path);
  }
}

/** Since ZooKeeper 3.8.4 and 3.9.2, a search gets no Stat either. */
class HiddenRoot extends UnlistedRoot {
  override async stats(paths: readonly string[]): Promise<(Stat | null | Unread)[]> {
    return (await super.stats(paths)).map((stat, index) =>
      paths[index] === '/' ? new Unread('/', 'acl') : stat,
    );
  }
}

const withoutChroot = (tree: Tree, chroot: string): Tree =>
  Object.fromEntries(Object.entries(tree).map(([path, one]) => [path.slice(chroot.length) || '/', one]));

const cases = [
  ...examples.map(({ system, root }) => ({ system, root: root || '/', tree: exampleTree(system, 'broken') })),
  ...(['kafka', 'solr'] as const).map((system) => ({
    system,
    root: '/',
    tree: withoutChroot(exampleTree(system, 'broken'), `/${system}`),
  })),
];

describe.each([UnlistedRoot, HiddenRoot])('$name', (Closed) => {
  test.each(cases)(
    '$system at $root has the same report as with an open root',
    async ({ system, root, tree }) => {
      const { roots } = await findRoots(new Closed(tree), lenses);
      const { lens } = roots.find((one) => one.lens.system === system && one.path === root)!;
      const reading = new Reading(new TreeLook({ ...tree, '/': { isHidden: true } }));
      const report = await readReport(lens, reading, root);
      const open = (await seenIn(tree)).find((one) => one.system === system && one.root === root)!;
      expect([report?.facts, report?.findings]).toEqual([open.facts, open.findings]);
    },
  );

  test('a tree without applications costs one Stat for each default path', async () => {
    const look = new Closed({ '/app/config': 'x' });
    expect(await findRoots(look, lenses)).toMatchObject({
      roots: [],
      unsearched: [{ path: '/', reason: 'acl' }],
    });
    expect(look.asked.size).toBeLessThan(35);
  });
});
