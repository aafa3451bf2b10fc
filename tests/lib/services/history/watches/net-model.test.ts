import { describe, expect, test } from 'vitest';
import type { ZnodeDifference } from '@/lib/api/watch-differences';
import { ops } from '@/lib/protocol/ops';
import { joinPath } from '@/lib/protocol/path';
import { Random } from '../../../../sim/random';
import { client, create, me, proxy, restart, set, start, useScene } from './scene';

/** The differences of a watch are those of the real tree when it was last read, and the real tree now. */

useScene();

const watch = '/config';
type Tree = Map<string, string>;

async function realTree(path = watch, tree: Tree = new Map()): Promise<Tree> {
  tree.set(path, String((await client.getData(path)).value.data));
  for (const name of (await client.getChildren(path)).value.children)
    await realTree(joinPath(path, name), tree);
  return tree;
}

const differenceOf = (then: Tree, now: Tree): string[] =>
  [...new Set([...then.keys(), ...now.keys()])]
    .filter((path) => then.get(path) !== now.get(path))
    .map((path) => `${path} ${then.get(path)} → ${now.get(path)}`)
    .sort();

const lineOf = ({ path, preview }: ZnodeDifference): string =>
  `${path} ${preview?.before} → ${preview?.after}`;

async function shown(): Promise<{ lines: string[]; position: number }> {
  const { znodes, groups, gaps, position } = await me.differences({ watch });
  expect(gaps).toEqual([]);
  for (const { kind, path } of groups)
    if (kind === 'created' || kind === 'deleted')
      znodes.push(...(await me.differences({ watch, group: kind, path })).znodes);
  return { lines: znodes.map(lineOf).sort(), position };
}

/** Few names and values, so that znodes often return to an earlier state. */
async function changeSome(random: Random, writes: Map<string, number>): Promise<void> {
  const value = (): string => random.pick(['x', 'y', 'z']);
  for (let count = random.int(0, 15); count >= 0; count -= 1) {
    const paths = [...(await realTree()).keys()].sort();
    const path = random.pick(paths);
    const child = joinPath(path, random.pick(['a', 'b', 'c']));
    const isLeaf = path !== watch && !paths.some((other) => other.startsWith(`${path}/`));
    const step = random.int(0, 2);
    if (step === 0 && isLeaf) {
      await client.delete(path, -1);
      if (random.chance(0.4)) await create(path, value());
    } else if (step === 1 && !paths.includes(child)) await create(child, value());
    // The history drops the values of a znode with more writes in a minute.
    else if (writes.set(path, (writes.get(path) ?? 0) + 1).get(path)! <= 10) await set(path, value());
  }
}

describe.each([
  ['a recursive watch', []],
  ['one-time watches', [ops.addWatch.code, ops.removeWatches.code]],
])('with %s', (_, refused) => {
  test.each([1, 2])('seed %i, across lost connections and restarts', async (seed) => {
    const random = new Random(seed);
    const writes = new Map<string, number>();
    await Promise.all([set(watch, 'x'), set('/config/b', 'x')]);
    proxy.refuseOps(refused);
    start();
    await me.add({ path: watch });
    let then = await realTree();
    let compared = 0;
    for (let round = 0; round < 15; round += 1) {
      if (round % 5 === 2) {
        proxy.refuse(true);
        proxy.cut();
        await me.untilState(watch, 'offline');
        await changeSome(random, writes);
        proxy.refuse(false);
      } else if (round % 5 === 4) await restart(() => changeSome(random, writes));
      await changeSome(random, writes);
      await me.untilState(watch, 'active');
      const now = await realTree();
      const expected = differenceOf(then, now);
      let position = 0;
      await expect
        .poll(() => shown().then((found) => ((position = found.position), found.lines)))
        .toEqual(expected);
      compared += expected.length;
      if (!random.chance(0.4)) continue;
      await me.markSeen(position, watch);
      then = now;
    }
    expect(compared).toBeGreaterThan(30);
  });
});
