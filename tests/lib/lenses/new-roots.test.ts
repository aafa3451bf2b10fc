import { expect, test } from 'vitest';
import { lenses } from '@/lib/lenses/all';
import { findRoots } from '@/lib/lenses/find-roots';
import { NewRootFinder } from '@/lib/lenses/new-roots';
import type { Stat } from '@/lib/protocol/data';
import { below, TreeLook, type Tree } from '../../support/lens-tree';
import { examples, exampleTree } from '../../support/lens-trees/examples';

/** As on a server, `pzxid` changes only with the children. These trees only grow. */
class GrowingLook extends TreeLook {
  override async stats(paths: readonly string[]): Promise<(Stat | null)[]> {
    const stats = (await super.stats(paths)) as (Stat | null)[];
    return stats.map((stat) => stat && { ...stat, pzxid: BigInt(stat.numChildren) });
  }
}

const large: Tree = {
  ...Object.fromEntries(
    Array.from({ length: 4_000 }, (_, index) => [`/teams/t${index % 40}/s${index % 400}/k${index}`, 'x']),
  ),
  '/chroot': null,
};
const scan = await findRoots(new GrowingLook(large), lenses);

/** Runs checks until none is pending. Returns the roots and the highest number of reads in one check. */
async function settle(finder: NewRootFinder, tree: Tree) {
  const look = new GrowingLook(tree);
  const found = { roots: [] as string[], reads: 0 };
  for (finder.noteChange(); finder.isCheckOwed; look.asked.clear()) {
    found.roots.push(...(await finder.check(look, lenses)).map(({ lens, path }) => `${lens.system} ${path}`));
    found.reads = Math.max(found.reads, look.asked.size);
  }
  return found;
}

function afterScan(): NewRootFinder {
  const finder = new NewRootFinder();
  finder.reset(scan.folders);
  return finder;
}

test.each(examples)('a new $system is found without a scan', async ({ system, root }) => {
  for (const top of ['/new', '/chroot', '/teams/t7/s47/deep']) {
    const { roots, reads } = await settle(afterScan(), {
      ...large,
      ...below(top, exampleTree(system, 'healthy')),
    });
    expect(roots).toContain(`${system} ${top}${root}`);
    expect(reads).toBeLessThan(450);
  }
});

test('detects a system that is still being created once its znodes exist', async () => {
  const finder = afterScan();
  const begun = { ...large, '/a/b/kafka/brokers': null };
  expect((await settle(finder, begun)).roots).toEqual([]);
  expect((await settle(finder, { ...begun, '/a/b/kafka/admin': null })).roots).toEqual(['kafka /a/b/kafka']);
});
