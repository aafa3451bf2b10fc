import { expect, test } from 'vitest';
import { ops } from '@/lib/protocol/ops';
import { joinPath, parentPath } from '@/lib/protocol/path';
import { CopyFrames, copyFrame, type CopyBatch } from '@/lib/protocol/tree-copy';
import { CopyRows } from '@/lib/services/core/trees/copy-rows';
import { imageOf } from '@/server/recorder/images';
import { FrozenTree } from '@/server/tree/frozen-tree';
import { column, noSlot, rootSlot } from '@/server/tree/node-store';
import { TreeCursor } from '@/server/tree/tree-cursor';
import { Random } from '../../sim/random';
import { create, endSession, multi, newDatabase, remove, set, txn, type TxnFacts } from '../recorder/stage';

/** A walk sees the tree at one zxid, whatever is written between its batches. */

class Stage {
  readonly database = newDatabase();
  readonly tree = this.database.tree;
  private zxid = 0n;

  constructor(readonly random: Random) {
    // The usage of a quota changes without a transaction of its own.
    for (const path of ['/a', '/zookeeper/quota/a']) this.apply(create(path));
    for (const name of ['limits', 'stats'])
      this.apply(create(`/zookeeper/quota/a/zookeeper_${name}`, 'count=9'));
  }

  apply(facts: TxnFacts): void {
    this.database.apply(txn((this.zxid += 1n), facts));
  }

  /** Few names, so that paths and slots are reused all the time. */
  private operation(): TxnFacts {
    const { random, tree } = this;
    const names = Array.from({ length: random.int(1, 3) }, () =>
      random.pick(['a', 'b', 'ü系统', 'x'.repeat(60)]),
    );
    const path = `/${names.join('/')}`;
    const value = String(random.int(0, 9)).repeat(random.pick([0, 3, 5, 40, 40, 200, 4_100]));
    const acl = [{ perms: random.int(1, 31), scheme: 'digest', id: `u${random.int(0, 3)}:h` }];
    const slot = tree.nodes.find(path);
    if (slot === noSlot) {
      const ephemeral =
        names.length === 3 && tree.nodes.find(parentPath(path)) !== noSlot && random.chance(0.5);
      return create(path, value, {
        ephemeral,
        ...(random.chance(0.5) && { acl }),
        ...(random.chance(0.1) && { value: undefined }),
      });
    }
    if (random.chance(0.2)) return { type: ops.setACL.code, path, acl, version: random.int(1, 99) };
    return tree.nodes.get(slot, column.numChildren) === 0 && random.chance(0.7)
      ? remove(path)
      : set(path, value, random.int(1, 99));
  }

  write(count: number): void {
    const { random } = this;
    for (let left = count; left > 0; left -= 1) {
      if (random.chance(0.04)) this.apply(endSession(5n));
      else this.apply(random.chance(0.2) ? multi(this.operation(), this.operation()) : this.operation());
    }
  }

  model(): Map<string, unknown> {
    const { tree } = this;
    return new Map([...tree.nodes.walk()].map((slot) => [tree.nodes.path(slot) || '/', imageOf(tree, slot)]));
  }
}

/** Sends each batch through a frame, in pieces of any size. */
function walk(stage: Stage, frozen: FrozenTree, root: string): Map<string, unknown> {
  const cursor = new TreeCursor(
    frozen,
    { roots: [root], depth: null, hasValues: true },
    stage.random.int(1, 5),
  );
  const found = new Map<string, unknown>();
  const above: string[] = [];
  const frames = new CopyFrames<CopyBatch>((batch, body) => {
    for (const rows = new CopyRows({ ...batch, body }, 0); rows.next();) {
      const path = rows.depth === 0 ? rows.name() || '/' : joinPath(above[rows.depth - 1]!, rows.name());
      above[rows.depth] = path;
      expect(found.has(path)).toBe(false);
      found.set(path, { data: rows.value(), acl: rows.acls[rows.aclIndex], stat: rows.stat() });
    }
  });
  for (let isLast = false; !isLast; stage.write(stage.random.int(0, 6))) {
    const { batch, parts } = cursor.next();
    const frame = copyFrame(batch, ...parts);
    const cut = stage.random.int(0, stage.random.pick([10, frame.length]));
    for (const piece of [frame.subarray(0, cut), frame.subarray(cut)]) frames.push(piece);
    isLast = batch.isLast;
  }
  return found;
}

const lines = (znodes: Iterable<[string, unknown]>): string[] =>
  [...znodes]
    .map((entry) =>
      JSON.stringify(entry, function (this: Record<string, unknown>, key, value: unknown) {
        const raw = this[key];
        return typeof raw === 'bigint' || Buffer.isBuffer(raw) ? String(raw) : value;
      }),
    )
    .sort();

test('a walk during concurrent writes returns the tree at the zxid when it was frozen', () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const stage = new Stage(new Random(seed));
    const opened = [150, 20].map((writes) => {
      stage.write(writes);
      return { frozen: new FrozenTree(stage.tree), model: stage.model(), zxid: stage.tree.lastZxid };
    });
    for (const { frozen, model, zxid } of opened) {
      for (const root of ['/', '/a', '/b/a', '/b/b/b']) {
        const wanted = [...model].filter(([path]) => root === '/' || `${path}/`.startsWith(`${root}/`));
        expect(lines(walk(stage, frozen, root)), `seed ${seed}, ${root}`).toEqual(lines(wanted));
      }
      let count = 0;
      for (let slot = rootSlot; slot !== noSlot; slot = frozen.after(slot, rootSlot)) count += 1;
      expect([count, frozen.zxid, frozen.failure]).toEqual([model.size, zxid, null]);
      frozen.close();
    }
  }
});

test('a frozen tree fails when it would retain too much, or when the tree is replaced', () => {
  const stage = new Stage(new Random(1));
  stage.apply(create('/large', 'x'.repeat(2 << 20)));
  const small = new FrozenTree(stage.tree, 1 << 20);
  const other = new FrozenTree(stage.tree);
  stage.apply(set('/large', ''));
  expect([small.failure, other.failure]).toEqual(['more than 1 MiB of znodes changed meanwhile', null]);
  expect(other.image(other.find('/large'))?.data).toHaveLength(2 << 20);
  stage.database.beginRestore();
  expect(other.failure).toBe('the whole tree was replaced');
});
