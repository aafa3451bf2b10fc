import { expect, test } from 'vitest';
import { dayMs } from '@/lib/base/duration';
import { UsageFold, type FoldLimits } from '@/lib/data/subtree/usage/fold';
import { idleSubtrees, subtreeAt, type Subtree } from '@/lib/data/subtree/usage/subtree';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { Random } from '../../../sim/random';
import { sizeOf, UsageModel, type ModelZnode } from './usage-model';

const seeds = Array.from({ length: 20 }, (_, seed) => seed);
const tight: FoldLimits = { rootChildren: 6, children: 2, subtrees: 4, ranked: 5 };

function modelOf(seed: number): UsageModel {
  const random = new Random(seed);
  return new UsageModel((limit) => Math.floor(random.next() * limit)).change(300);
}

function folded(model: UsageModel, nodes: readonly ModelZnode[], limits?: FoldLimits, path = '/') {
  const fold = new UsageFold(path, model.now, limits);
  fold.add(nodes);
  return fold;
}

const flat = (path: string, subtree: Subtree): [string, Subtree][] => [
  [path, subtree],
  ...subtree.children.flatMap((child) => flat(joinPath(path, child.name), child)),
];

function expectTotals(model: UsageModel, root: [string, Subtree], read: readonly ModelZnode[]): void {
  for (const [path, subtree] of flat(...root)) {
    const all = read.filter((one) => isWithin(one.path, path));
    const recent = sizeOf(all.filter(({ stat }) => Number(stat.ctime) > model.now - dayMs));
    const modifiedAt = Math.max(...all.map(({ stat }) => Number(stat.mtime)));
    const expected = { ...sizeOf(all), newZnodes: recent.znodes, newBytes: recent.bytes, modifiedAt };
    expect(subtree, path).toMatchObject(expected);
  }
}

test.each(seeds)('every subtree of a small tree has exact totals, also halfway (seed %i)', (seed) => {
  const model = modelOf(seed);
  const path = seed % 2 === 0 ? '/' : model.childrenOf('/')[0]!.path;
  const nodes = model.walk(path);
  const half = nodes.slice(0, Math.ceil(nodes.length / 2));
  const fold = folded(model, half, undefined, path);
  expectTotals(model, [path, fold.snapshot().root], half);
  fold.add(nodes.slice(half.length));
  const { root } = fold.finish();
  expect(flat(path, root)).toHaveLength(nodes.length);
  expectTotals(model, [path, root], nodes);
});

test.each(seeds)(
  'with tight limits, keeps the largest subtrees and reports no znode as absent (seed %i)',
  (seed) => {
    const model = modelOf(seed);
    const nodes = model.walk('/');
    const usage = folded(model, nodes, tight).finish();
    expectTotals(model, ['/', usage.root], nodes);
    expect(flat('/', usage.root).length).toBeLessThanOrEqual(1 + 4 * tight.children + 6 * tight.subtrees);
    for (const { path } of nodes) expect(subtreeAt(usage, path)).not.toBe('absent');
    const sizes = model.childrenOf('/').map(({ path }) => sizeOf(model.within(path)).bytes);
    expect(Math.max(...usage.root.children.map(({ bytes }) => bytes))).toBe(Math.max(...sizes));
    expect(usage.root.childCount).toBe(sizes.length);

    const top = (figure: 'dataLength' | 'numChildren') =>
      nodes.map(({ stat }) => stat[figure]).sort((left, right) => right - left);
    expect(usage.values.items.map(({ bytes }) => bytes)).toEqual(top('dataLength').slice(0, 5));
    expect(usage.values.floor).toBeLessThanOrEqual(top('dataLength')[4]!);
    expect(usage.parents.items.map(({ children }) => children)).toEqual(top('numChildren').slice(0, 5));
    for (const { path, listBytes, unreadNames } of usage.parents.items) {
      const names = model.childrenOf(path).map((child) => 4 + Buffer.byteLength(nodeName(child.path)));
      expect([listBytes, unreadNames]).toEqual([names.reduce((sum, bytes) => sum + bytes, 88), 0]);
    }
  },
);

test.each(seeds)('the topmost unchanged subtrees are found, and a deletion is a change (seed %i)', (seed) => {
  const model = modelOf(seed);
  const usage = folded(model, model.walk('/')).finish();
  const before = model.now - 40 * dayMs;
  const isIdle = (path: string, by = before) =>
    model.within(path).every(({ changedAt, stat }) => changedAt < by && stat.ephemeralOwner <= 0n);
  const found = idleSubtrees(usage, { path: '/', subtree: usage.root }, before, () => true);
  for (const { path, since } of found) {
    expect(isIdle(path, since + 1), path).toBe(true);
    expect(isIdle(parentPath(path), before - 10 * dayMs), path).toBe(false);
  }
  // A deletion is dated by a later write, so a subtree is certain to be found only a few days later.
  for (const path of model.znodes.keys())
    if (isIdle(path, before - 10 * dayMs))
      expect(found.filter((one) => isWithin(path, one.path))).toHaveLength(1);
});

test('omitted ancestors, deleted children and unreadable znodes leave the totals exact', () => {
  const model = modelOf(1);
  const nodes = model.walk('/').filter((_, index) => index % 3 !== 0);
  const fold = folded(model, nodes);
  fold.add([{ path: '/closed', stat: null, readable: false }]);
  const usage = fold.finish();
  expect(usage.root).toMatchObject({ ...sizeOf(nodes), znodes: nodes.length + 1, unreadable: 1 });
  for (const { path } of nodes)
    expect(subtreeAt(usage, path)).toMatchObject(sizeOf(nodes.filter((one) => isWithin(one.path, path))));
  expect(subtreeAt(usage, '/closed/child')).toBe('unknown');
  expect(subtreeAt(usage, '/other')).toBe('absent');
});
