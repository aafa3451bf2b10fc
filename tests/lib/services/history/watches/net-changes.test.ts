import { expect, test } from 'vitest';
import type { StoredChange, StoredImage } from '@/lib/data/history/changes';
import { arrange } from '@/lib/services/history/watches/net/arrange';
import { NetChanges } from '@/lib/services/history/watches/net/net-changes';
import { Random } from '../../../../sim/random';

type Step = readonly [kind: 'create' | 'set' | 'delete', path: string, thinned?: number];

function changesOf(steps: readonly Step[]): StoredChange[] {
  const versions = new Map<string, number>();
  const image = (version: number) => ({ stat: { version, ephemeralOwner: 0n } }) as StoredImage;
  return steps.map(([kind, path, thinned = 0], index) => {
    const old = (versions.get(path) ?? 0) + thinned;
    versions.set(path, kind === 'set' ? old + 1 : 0);
    const before = kind === 'create' ? null : image(old);
    const after = kind === 'delete' ? null : image(versions.get(path)!);
    return {
      id: index + 1,
      kind,
      path,
      atMs: index,
      sinceMs: null,
      zxid: 0n,
      session: 0n,
      thinned,
      before,
      after,
    };
  });
}

function netOf(changes: readonly StoredChange[]): NetChanges {
  const net = new NetChanges();
  for (const change of changes.toReversed()) net.addOlder(change, change.path);
  return net;
}

function arranged(steps: readonly Step[]) {
  const net = netOf(changesOf(steps));
  const { znodes, groups } = arrange('/app', { different: [...net.znodes.values()], same: [] }, net.passing);
  const lines = groups.map(({ kind, path, count }) => `${count} ${kind} ${path}`);
  return { paths: znodes.map(({ path }) => path), lines };
}

const times = <Item>(count: number, itemsOf: (index: number) => Item[]): Item[] =>
  Array.from({ length: count }, (_, index) => itemsOf(index)).flat();

test('what existed then and exists now does not depend on where the history is divided', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = new Random(seed);
    const paths = ['/app/a', '/app/b', '/app/c'];
    const then = new Set(paths.filter(() => random.chance(0.5)));
    const now = new Set(then);
    const steps = times<Step>(12, () => {
      const path = random.pick(paths);
      if (!now.has(path)) return (now.add(path), [['create', path]]);
      return random.chance(0.5) ? [['set', path]] : (now.delete(path), [['delete', path]]);
    });
    const changes = changesOf(steps);
    const cut = random.int(0, 12);
    const divided = netOf(changes.slice(0, cut));
    divided.addNewer(netOf(changes.slice(cut)));
    const changed = paths.filter(
      (path) => (then.has(path) || now.has(path)) && steps.some((step) => step[1] === path),
    );
    for (const { znodes } of [netOf(changes), divided])
      expect([...znodes.values()].map(({ path, existed, exists }) => [path, existed, exists]).sort()).toEqual(
        changed.map((path) => [path, then.has(path), now.has(path)]),
      );
  }
});

test('the old value is unknown if the history has dropped the writes before the first change', () => {
  const isOldKnown = (...steps: Step[]) => netOf(changesOf(steps)).znodes.get('/app')!.isOldKnown;
  expect([isOldKnown(['set', '/app', 5]), isOldKnown(['set', '/app'], ['set', '/app', 5])]).toEqual([
    false,
    true,
  ]);
});

test('locks with a directory each share one line, however many there are', () => {
  const steps = times<Step>(3_000, (index) => {
    const directory = `/app/locks/order-${index}`;
    const lock = `/app/locks/order-${index}/lock-0`;
    return [
      ['create', directory],
      ['create', lock],
      ['delete', lock],
      ['delete', directory],
    ];
  });
  expect(arranged([['set', '/app/size'], ...steps])).toMatchObject({
    paths: ['/app/size'],
    lines: ['6000 passing /app/locks'],
  });
});

test('a changed value precedes newer creations, and a bulk of those shares a line', () => {
  const queue = times<Step>(10, (index) => [['create', `/app/queue/item-${index}`]]);
  const subtree = [
    ...times<Step>(9, (index) => [['delete', `/app/old/${index}`]]),
    ['delete', '/app/old'] as const,
  ];
  expect(arranged([['set', '/app/size'], ['create', '/app/new'], ...queue, ...subtree])).toMatchObject({
    paths: ['/app/size', '/app/new'],
    lines: ['10 deleted /app/old', '10 created /app/queue'],
  });
});

test('the gaps of one interruption are one', () => {
  const gap = (path: string, sinceMs: number, atMs: number) =>
    ({ kind: 'gap', path, sinceMs, atMs, thinned: 0, before: undefined }) as StoredChange;
  const net = netOf([gap('/app', 0, 1_000), gap('/', 60_000, 62_000)]);
  net.addNewer(netOf([gap('/app', 62_000, 62_100), gap('/app/a', 62_000, 62_200)]));
  expect(net.gaps).toMatchObject([gap('/', 60_000, 62_200), gap('/app', 0, 1_000)]);
});
