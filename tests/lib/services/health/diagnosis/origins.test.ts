import { describe, expect, test } from 'vitest';
import type { Problem, ProblemOrigin } from '@/lib/api/problems';
import { parseCons } from '@/lib/services/core/command-output/connections';
import { nextStepOf } from '@/lib/services/health/alerts/sentences';
import { mainHolder, mainSubtree } from '@/lib/services/health/diagnosis/analysis/holders';
import { Origins } from '@/lib/services/health/diagnosis/origin-cache';
import { stormSource } from '@/lib/services/health/diagnosis/origins/storm';
import { treeGrowth, type GrowthStat } from '@/lib/services/health/diagnosis/origins/tree-growth';
import { writerOf, type ConnectionsSnapshot } from '@/lib/services/health/diagnosis/origins/writers';

/** Builds a `cons` snapshot from tuples of session, last operation, requests received and last zxid. */
function look(at: number, ...connections: [bigint, string, number, number][]): ConnectionsSnapshot {
  const lines = connections.map(
    ([id, op, received, zxid]) =>
      ` /10.0.0.${id}:5[1](queued=0,recved=${received},sent=1,sid=0x${id.toString(16)},lop=${op},est=1,lzxid=0x${zxid.toString(16)})`,
  );
  const sessions = new Map(
    parseCons(lines.join('\n')).map((connection) => [connection.sessionId!, { connection }]),
  );
  return { at, sessions };
}

describe('identifying the writing client', () => {
  test('is certain if a client’s last zxid matches the znode’s, however busy others are', () => {
    const looks = [
      look(0, [1n, 'SETD', 100, 7], [2n, 'SETD', 0, 6], [3n, 'GETD', 0, 7]),
      look(10_000, [1n, 'GETD', 150, 9], [2n, 'SETD', 90_000, 8], [3n, 'GETD', 99_000, 9]),
    ];
    expect(writerOf(looks, new Set([7n]), null)).toEqual({
      session: 1n,
      address: '10.0.0.1:5',
      perSecond: 5,
      isCertain: true,
    });
  });

  test('otherwise picks a clearly busiest writer, but never the console', () => {
    const looks = [
      look(0, [1n, 'SETD', 0, 1], [2n, 'MULT', 0, 2], [9n, 'SETD', 0, 3]),
      look(10_000, [1n, 'SETD', 1_000, 4], [2n, 'MULT', 400, 5], [9n, 'SETD', 90_000, 6]),
    ];
    expect(writerOf(looks, new Set(), 9n)).toMatchObject({ session: 1n, perSecond: 100, isCertain: false });
    expect(writerOf(looks.slice(1), new Set(), 9n)).toBe(null);
    const even = [looks[0]!, look(10_000, [1n, 'SETD', 1_000, 4], [2n, 'MULT', 900, 5])];
    expect(writerOf(even, new Set(), 9n)).toBe(null);
  });
});

test('a watch storm comes from the znode whose changes reach the most watches', () => {
  const watches = new Map([
    ['/quiet', 5_000],
    ['/config', 200],
    ['/busy', 1],
    ['/anew', 900],
  ]);
  const versions = (at: number, config: number, busy: number, again: number) =>
    new Map([
      ['/quiet', { at, version: 3 }],
      ['/config', { at, version: config }],
      ['/busy', { at, version: busy }],
      ['/anew', { at, version: again }],
    ]);
  expect(stormSource(watches, versions(0, 10, 10, 40), versions(10_000, 110, 900, 2))).toEqual({
    path: '/config',
    changesPerSecond: 10,
    watches: 200,
  });
  expect(stormSource(watches, versions(0, 1, 1, 1), versions(10_000, 1, 1, 1))).toBe(null);
});

test('the main holder or subtree must account for at least half of the total', () => {
  expect(
    mainHolder(
      new Map([
        ['a', 10],
        ['b', 90],
      ]),
    ),
  ).toEqual({ of: 'b', count: 90 });
  expect(
    mainHolder(
      new Map([
        ['a', 10],
        ['b', 11],
        ['c', 9],
      ]),
    ),
  ).toBe(null);
  expect(
    mainSubtree(
      new Map([
        ['/a/b/c', 30],
        ['/a/b/d', 30],
        ['/a/x', 20],
        ['/z', 20],
      ]),
    ),
  ).toEqual({
    of: '/a/b',
    count: 60,
  });
  expect(
    mainSubtree(
      new Map([
        ['/a', 1],
        ['/b', 1],
        ['/c', 1],
      ]),
    ),
  ).toBe(null);
});

/** An in-memory tree that counts the Stats and names that are requested. */
function tree(nodes: ReadonlyMap<string, number>) {
  const children = new Map<string, string[]>();
  for (const path of nodes.keys()) {
    const cut = path.lastIndexOf('/');
    const parent = path.slice(0, cut) || '/';
    const names = children.get(parent) ?? [];
    children.set(parent, names);
    names.push(path.slice(cut + 1));
  }
  const asked = { stats: 0, names: 0 };
  const born = (path: string): GrowthStat => ({
    ctime: nodes.get(path) ?? 0,
    mtime: nodes.get(path) ?? 0,
    dataLength: 100,
    numChildren: children.get(path)?.length ?? 0,
  });
  const stats = (paths: readonly string[]) => {
    asked.stats += paths.length;
    return Promise.resolve(paths.map(born));
  };
  const list = (path: string) => {
    asked.names += children.get(path)!.length;
    return Promise.resolve(children.get(path)!);
  };
  return { asked, look: { stats, children: list } };
}

const figures = { since: 1_000, newShare: 0.9, bytesEach: 100 };

describe('locating tree growth', () => {
  test('finds the growing subtree among many old siblings with few Stats', async () => {
    const nodes = new Map<string, number>();
    for (let tenant = 0; tenant < 300; tenant += 1) {
      nodes.set(`/t/${tenant}`, 1).set(`/t/${tenant}/jobs`, 1);
      for (let job = 0; job < 5; job += 1) nodes.set(`/t/${tenant}/jobs/${job}`, 1);
    }
    nodes.set('/t', 1);
    for (let job = 0; job < 30_000; job += 1) nodes.set(`/t/77/jobs/new-${job}`, 2_000);
    const { asked, look: at } = tree(nodes);
    const found = mainSubtree((await treeGrowth(at, figures)).znodes)!;
    expect(found.of).toBe('/t/77/jobs');
    expect(found.count / 30_000).toBeCloseTo(1, 1);
    expect(asked.stats).toBeLessThan(2_100);
  });

  test('names the parent of too many children to list, or of many similar subtrees', async () => {
    const wide = new Map([['/queue', 1]]);
    for (let item = 0; item < 50_000; item += 1) wide.set(`/queue/${item}`, 2_000);
    const one = tree(wide);
    expect(mainSubtree((await treeGrowth(one.look, figures)).znodes)).toEqual({
      of: '/queue',
      count: 45_000,
    });
    expect(one.asked.names).toBe(1);
    const deep = new Map([['/runs', 1]]);
    for (let run = 0; run < 2_000; run += 1) {
      deep.set(`/runs/${run}`, 2_000);
      for (let step = 0; step < 10; step += 1) deep.set(`/runs/${run}/${step}`, 2_000);
    }
    const growth = await treeGrowth(tree(deep).look, figures);
    expect(mainSubtree(growth.znodes)).toEqual({ of: '/runs', count: 22_000 });
    expect(mainSubtree(growth.bytes)).toEqual({ of: '/runs', count: 2_200_000 });
  });
});

const storm: Problem = {
  kind: 'watchStorm',
  tone: 'warn',
  member: 'zk1',
  since: 0,
  value: 4_000,
  against: null,
  isCertain: true,
};
const origin: ProblemOrigin = {
  place: { path: '/config', count: 9.96, watches: 200 },
  client: { address: '10.0.0.1:5', session: '0x1', count: 10, isCertain: true },
};

test('an alert names the znode and its writer, and marks an uncertain writer as probable', () => {
  expect(nextStepOf({ ...storm, origin })).toMatch(
    /^\/config changes 10 times per second and has 200 watches\. 10\.0\.0\.1:5 writes there\. Many sessions/,
  );
  const client = { ...origin.client!, isCertain: false, count: 1_200 };
  expect(nextStepOf({ ...storm, origin: { place: null, client } })).toMatch(
    /^10\.0\.0\.1:5 probably writes there\. It sends 1,200 requests per second/,
  );
});

test('looks up the origin of a lasting problem once, and one problem at a time', async () => {
  const asked: string[] = [];
  const faults: unknown[] = [];
  const origins = new Origins(
    ({ kind }) =>
      kind === 'slowDisk'
        ? null
        : () => {
            asked.push(kind);
            return kind === 'moreData' ? Promise.reject(new Error('cut')) : Promise.resolve(origin);
          },
    (_, error) => faults.push(error),
  );
  const problems: Problem[] = [
    storm,
    { ...storm, member: 'zk2' },
    ...(['moreData', 'slowDisk'] as const).map((kind) => ({ ...storm, kind })),
  ];
  const turn = () => new Promise((resolve) => setImmediate(resolve));
  expect(origins.explain(problems, 0)).toEqual(problems);
  expect(asked).toEqual(['watchStorm']);
  await turn();
  expect(origins.explain(problems, 10).map((problem) => problem.origin)).toEqual([
    origin,
    origin,
    undefined,
    undefined,
  ]);
  await turn();
  for (let at = 20; at < 600_000; at += 30_000) origins.explain(problems, at);
  expect(asked).toEqual(['watchStorm', 'moreData']);
  expect(faults).toHaveLength(1);
  origins.explain([], 700_000);
  origins.explain([storm], 700_001);
  expect(asked).toHaveLength(3);
});

const guess: ProblemOrigin = { ...origin, client: { ...origin.client!, isCertain: false } };
const noWriter: ProblemOrigin = { ...origin, client: null };

test.each([
  ['stops once the writer is certain', storm, [guess, noWriter, origin], 3, origin],
  ['gives up after four searches', storm, [guess], 4, guess],
  ['keeps its result if a retry finds nothing', storm, [guess, { place: null, client: null }], 4, guess],
  [
    'is not repeated for a subtree that no longer grows',
    { ...storm, kind: 'moreZnodes' },
    [noWriter],
    1,
    noWriter,
  ],
] as const)('the search for an unproven writer %s', async (_, problem, answers, searches, shown) => {
  let count = 0;
  const origins = new Origins(
    () => async () => answers[Math.min(count++, answers.length - 1)]!,
    () => undefined,
  );
  for (let at = 0; at < 500_000; at += 5_000) {
    origins.explain([problem], at);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(count).toBe(searches);
  expect(origins.explainCached([problem])[0]!.origin).toEqual(shown);
});
