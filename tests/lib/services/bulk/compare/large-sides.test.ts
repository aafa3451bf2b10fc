import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { comparisonDefaults } from '@/lib/api/comparison-defaults';
import type { ComparisonRules, ComparisonView, DifferenceRow } from '@/lib/api/comparisons';
import { ScratchFile } from '@/lib/data/backup/scratch-file';
import { compareRules } from '@/lib/data/compare/rules';
import { ChunkBuilder } from '@/lib/data/compare/store/records';
import { pairsOf, SortedSide } from '@/lib/data/compare/store/sorted-side';
import { classifyPairs, Tally } from '@/lib/services/bulk/compare/classify';
import { ComparisonStore } from '@/lib/services/bulk/compare/pairs';
import { compareContents } from '@/server/tools/data/compare-contents';
import { compare, linesOf, listed, shown, withRules } from '../../../../support/comparisons';
import { cluster } from '../../../../support/console-host';
import { upload } from '../../../../support/import-jobs';
import { Lines } from '../../../../support/lines';
import { serviceScene } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';

/** Checks comparison sides that are sorted on disk against an in-memory model. */

serviceScene('large-sides', (port) => [cluster('a', [port])]);
let dir: string;
beforeAll(async () => void (dir = await tempDir('large-sides-files')));
afterAll(() => removeDir(dir));

function randomOf(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Parents first, and siblings by name. */
function byPath(one: string, other: string): number {
  const [ones, others] = [one, other].map((at) => at.split('/').filter(Boolean)) as [string[], string[]];
  const at = ones.findIndex((name, index) => name !== others[index]);
  if (at < 0 || at === others.length) return ones.length - others.length;
  return ones[at]! < others[at]! ? -1 : 1;
}

/** Some of these sort before the slash. */
const names = ['a', 'a b', 'a-b', 'a.b', 'é', '树', 'Z'];

test.each([1, 2, 3])(
  'seed %i: returns the last record of each path in order, for any chunk boundaries',
  async (seed) => {
    const random = randomOf(seed);
    const file = new ScratchFile(path.join(dir, `scratch-${seed}`), { memoryBytes: 50_000 });
    const sides = [new SortedSide(file), new SortedSide(file)] as const;
    const models = [new Map<string, Buffer | null>(), new Map<string, Buffer | null>()] as const;
    for (let chunks = 0; chunks < 60; chunks += 1) {
      const side = random(2);
      const builder = new ChunkBuilder();
      for (let count = random(40); count > 0; count -= 1) {
        const at = `/${Array.from({ length: random(4) }, () => names[random(names.length)]).join('/')}`;
        // Some paths and values are longer than a reader's buffer.
        const long = random(200) === 0 ? `/long/${'n'.repeat(140_000)}` : at;
        const data = random(5) === 0 ? null : Buffer.alloc([0, 10, 100, 100, 140_000][random(5)]!, random(2));
        if (random(6) === 0) {
          builder.remove(long);
          models[side]!.delete(long);
        } else {
          builder.add({ path: long, data, acl: null, kind: null });
          models[side]!.set(long, data);
        }
      }
      await sides[side]!.addChunk(builder.take());
    }
    const pairs = [...pairsOf(...sides)].flat();
    const paths = new Set(models.flatMap((model) => [...model.keys()]));
    expect(pairs.map((pair) => pair.path)).toEqual([...paths].sort(byPath));
    const summaryOf = (data: Buffer | null | undefined) =>
      data && `${data.length} of ${data[0]} to ${data.at(-1)}`;
    for (const { path: at, left, right } of pairs) {
      const [one, other] = models.map((model) => summaryOf(model.get(at)));
      expect([summaryOf(left?.data), summaryOf(right?.data)]).toEqual([one, other]);
      if (left !== null && right !== null) expect(left.hasSameData(right)).toBe(one === other);
    }
    file.close();
  },
);

/** Values with the same meaning are equal. */
const values = [
  { meaning: 'null', text: null },
  { meaning: 'empty', text: '' },
  { meaning: 'json', text: '{"a":1,"b":"x y"}' },
  { meaning: 'json', text: '{ "b": "x \\u0079", "a": 1 }' },
  { meaning: 'swapped', text: '{"b":1,"a":"x y"}' },
  { meaning: 'properties', text: 'a=1\nb=2' },
  { meaning: 'properties', text: '# note\nb = 2\na = 1' },
  { meaning: 'binary', text: '\0\u0001' },
];
const entry = (id: string) => ({ scheme: 'sasl', id, permissions: ['READ'] });
const acls = [
  { meaning: 'one', entries: [entry('a')] },
  { meaning: 'two', entries: [entry('a'), entry('b')] },
  { meaning: 'two', entries: [entry('b'), entry('a')] },
];

type Tree = Map<string, { readonly value: number; readonly acl: number }>;

/** One wide parent and one deep chain. Each side is larger than a chunk, and has its own order. */
function treesOf(seed: number): readonly [Tree, Tree] {
  const random = randomOf(seed);
  const wide = Array.from({ length: 22_000 }, (_, index) => `/wide/${names[index % names.length]}${index}`);
  const deep = Array.from({ length: 100 }, (_, index) => '/d'.repeat(index + 1));
  const made = () => ({ value: random(values.length), acl: random(acls.length) });
  const common = ['/wide', ...deep, ...wide].map((at) => [at, made()] as const);
  const sideOf = (): Tree => {
    const leaves = common.slice(deep.length + 1).filter(() => random(30) > 0);
    const order = new Map(leaves.map(([at]) => [at, random(2 ** 30)]));
    leaves.sort(([one], [other]) => order.get(one)! - order.get(other)!);
    const all = [...common.slice(0, deep.length + 1), ...leaves];
    return new Map(all.map(([at, node]) => [at, random(20) === 0 ? made() : node]));
  };
  return [sideOf(), sideOf()];
}

function backupOf(tree: Tree): Buffer {
  const nodes = [...tree].map(([at, { value, acl }]) => {
    const { text } = values[value]!;
    return { path: at, data: text && Buffer.from(text).toString('base64'), acl: acls[acl]!.entries };
  });
  const lines = [
    { format: 'zoodeck', version: 2, paths: ['/'] },
    ...nodes,
    { end: true, nodes: nodes.length },
  ];
  return gzipSync(lines.map((line) => JSON.stringify(line)).join('\n'), { level: 1 });
}

function modelOf([left, right]: readonly [Tree, Tree]): Omit<DifferenceRow, 'seq'>[] {
  const rows = [...new Set([...left.keys(), ...right.keys()])].flatMap((at): Omit<DifferenceRow, 'seq'>[] => {
    const one = left.get(at);
    const other = right.get(at);
    if (one === undefined || other === undefined) return [{ path: at, is: one ? 'left' : 'right', in: [] }];
    const parts: DifferenceRow['in'] = [];
    if (values[one.value]!.meaning !== values[other.value]!.meaning) parts.push('value');
    if (acls[one.acl]!.meaning !== acls[other.acl]!.meaning) parts.push('acl');
    return parts.length === 0 ? [] : [{ path: at, is: 'different', in: parts }];
  });
  return rows.sort((one, other) => byPath(one.path, other.path));
}

async function allListed(run: ComparisonView, query: Readonly<Record<string, string>> = {}) {
  const rows: DifferenceRow[] = [];
  for (;;) {
    const page = await listed(run, { ...query, limit: 700, after: rows.at(-1)?.seq ?? 0 });
    if (page.length === 0) return rows;
    rows.push(...page);
  }
}

test('the console and zkData find the model’s differences between two differently ordered backups', async () => {
  const trees = treesOf(49);
  const expected = modelOf(trees).map((row, index) => ({ seq: index + 1, ...row }));
  const files = trees.map(backupOf);
  const sideOf = async (file: Buffer) =>
    ({ kind: 'upload', upload: (await upload(file, 'a')).id, path: '/' }) as const;
  const run = await compare({
    left: await sideOf(files[0]!),
    right: await sideOf(files[1]!),
    includeAcls: true,
  });
  const count = (is: string): number => expected.filter((row) => row.is === is).length;
  const equal = trees[0].size - count('left') - count('different');
  expect(run).toMatchObject({
    error: null,
    partial: null,
    source: null,
    zxid: null,
    left: { read: trees[0].size, source: null },
    counts: { left: count('left'), right: count('right'), different: count('different'), unread: 0, equal },
  });
  expect(expected.length).toBeGreaterThan(3_000);
  expect(await allListed(run)).toEqual(expected);
  expect(await allListed(run, { is: 'right', text: '/z1' })).toEqual(
    expected.filter((row) => row.is === 'right' && row.path.includes('/Z1')),
  );
  for (const row of [0, 999, 1_000, expected.length - 1].map((index) => expected[index]!)) {
    const { difference, left, right } = await shown(run, row.path);
    expect(difference).toEqual(row);
    expect([left?.acl, right?.acl]).toEqual(
      trees.map((tree) => acls[tree.get(row.path)?.acl ?? -1]?.entries),
    );
  }
  const ruled = await withRules(run, { ignore: ['/d/**'], includeAcls: true });
  expect(linesOf(await allListed(ruled))).toEqual(
    linesOf(expected.filter((row) => !row.path.startsWith('/d'))),
  );

  const names = [path.join(dir, 'left.jsonl.gz'), path.join(dir, 'right.jsonl.gz')] as const;
  await Promise.all(names.map((name, index) => writeFile(name, files[index]!)));
  const out = new Lines(1);
  const options = {
    isJson: true,
    hasAll: false,
    hasAcls: true,
    hasLayout: false,
    rules: compareRules([], []),
    credentials: [],
    upTo: 0n,
  };
  await compareContents(names, { ...options, printError: () => undefined }, out);
  expect(out.all.slice(0, -1).map((line) => JSON.parse(line) as unknown)).toEqual(modelOf(trees));
});

test('a stopped comparison keeps its partial results, pageable both ways, until its rules change', async () => {
  const store = new ComparisonStore(path.join(dir, 'stopped'));
  const paths = Array.from({ length: 5_000 }, (_, index) => `/n${index}`).sort();
  await store.left.add(paths.map((at) => ({ path: at, data: null, acl: null, kind: null })));
  await store.left.finish();
  const tally = new Tally();
  const rules: ComparisonRules = { ignore: [], substitute: [], ...comparisonDefaults };
  const side = { root: '/', isMissing: false, covers: () => true, sees: () => true };
  const reach = {
    sides: { left: side, right: side },
    extent: { roots: [], isListed: () => true, hasValues: true },
    isMasked: () => false,
  };
  await classifyPairs(store, tally, { ...reach, rules, cancelled: () => tally.compared >= 2_500 });
  const { found } = store;
  const pathsOf = (rows: readonly DifferenceRow[]): string[] => rows.map((row) => row.path);
  const soFar = paths.slice(0, tally.counts.left);
  expect(soFar).toHaveLength(2_500);
  expect(pathsOf(await found.page({ after: 0, limit: 5_000 }))).toEqual(soFar);
  expect(pathsOf(await found.page({ after: 2_101, limit: 1_200 }, true))).toEqual(
    soFar.slice(900, 2_100).reverse(),
  );
  store.clearFound();
  await expect(found.page({ after: 0, limit: 1 })).rejects.toThrow('new rules');
  store.close();
});
