import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { connectTo } from '../../support/connect';
import { cluster } from '../../support/console-host';
import { pageScene } from '../../support/dom/page-scene';
import { exported } from '../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { removeDir, tempDir } from '../../support/temp';
import { clusters, methods, undo, type Stage } from './defaults/methods';
import { aclAt, decisions, expectedOf, isMoreOpen, refusals, type Pair } from './defaults/oracle';
import { commonFeatures, featuresOf, pairOf, themes } from './defaults/pairs';
import {
  isInside,
  loginOf,
  parentOf,
  pathsOf,
  plantTree,
  readTree,
  selected,
  type Tree,
} from './defaults/trees';

/**
 * A sync, an import and a restore without options give the same tree through a page, the API and zkData, or all three
 * refuse. Nobody gains or loses access, nothing outside the request changes, and an undo restores the tree.
 * `DEFAULTS_SEEDS=11..100` runs other seeds.
 */
const usualSeeds = `1..${themes.length}`;

function casesOf(range: string): [Pair['kind'], number, Pair][] {
  const [first = 1, last = first] = range.split('..').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index).flatMap((seed) =>
    (['sync', 'import', 'restore'] as const).flatMap((kind) => {
      const pair = pairOf(seed, kind);
      return pair === null ? [] : [[kind, seed, pair] as [Pair['kind'], number, Pair]];
    }),
  );
}

const usualCases = casesOf(usualSeeds);
const cases = process.env.DEFAULTS_SEEDS ? casesOf(process.env.DEFAULTS_SEEDS) : usualCases;

const sides = ['source', 'target'] as const;
const servers = {} as Record<(typeof sides)[number], InProcessServer>;
const clients = {} as Record<(typeof sides)[number], ZooKeeperClient>;
const digest = loginOf('console');
let stage: Stage;

beforeAll(async () => {
  const dir = await tempDir('defaults');
  for (const side of sides) {
    servers[side] = await startInProcess(path.join(dir, side), { forceSync: 'no' });
    clients[side] = connectTo(servers[side].port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from(digest) }],
    });
  }
  const [source = '', target = ''] = sides.map((side) => `127.0.0.1:${servers[side].port}`);
  stage = { open, dir, servers: { source, target } };
});
afterAll(async () => {
  for (const client of Object.values(clients)) client.close();
  for (const server of Object.values(servers)) await server.close();
  await removeDir(stage.dir);
});
const { open } = pageScene(clusters.target, undefined, undefined, () =>
  sides.map((side) => cluster(clusters[side], [servers[side].port], { digest })),
);

/** These hold whichever branch of the rule applies. */
function violationsOf({ kind, target, to }: Pair, result: Tree): string[] {
  const paths = pathsOf(result);
  const named = (violation: string, found: string[]) => found.map((one) => `${one}: ${violation}`);
  const outside = pathsOf({ ...target, ...result }).filter(
    (one) => !isInside(one, to) && (one in target || !isInside(to, one)),
  );
  const changed = named(
    'changed outside the scope',
    outside.filter((one) => JSON.stringify(target[one]) !== JSON.stringify(result[one])),
  );
  // A restore puts the saved ACLs back.
  if (kind === 'restore') return changed;
  return [
    ...changed,
    ...named(
      'its ACL changed',
      paths.filter((one) => one in target && target[one]!.acl !== result[one]!.acl),
    ),
    ...named(
      'has a user of the source',
      paths.filter((one) => result[one]!.acl.includes('staging')),
    ),
    ...named(
      'is more open than its parent',
      paths.filter((one) => !(one in target) && isMoreOpen(result[one]!.acl, aclAt(result, parentOf(one)))),
    ),
  ];
}

async function backupOf({ kind, source, from }: Pair): Promise<Buffer | null> {
  if (kind === 'sync') return null;
  const side = kind === 'restore' ? 'target' : 'source';
  await plantTree(clients[side], source);
  return exported(from, 'backup', clusters[side]);
}

/** One line for each znode, so that a failure shows only those that differ. */
const linesOf = (tree: Tree, other: Tree, notes?: ReadonlyMap<string, string>): string[] =>
  pathsOf(selected(tree, (one) => JSON.stringify(tree[one]) !== JSON.stringify(other[one]))).map(
    (one) => `${one} = "${tree[one]!.value}" [${tree[one]!.acl}] ${notes?.get(one) ?? ''}`,
  );

function expectTree(found: Tree, wanted: Tree, message: string, notes?: ReadonlyMap<string, string>): void {
  expect.soft(linesOf(found, wanted, notes), message).toEqual(linesOf(wanted, found, notes));
}

test.each(cases)('the %s of seed %i is the same in a page, the API and zkData', async (_, __, pair) => {
  const { refusal, tree, branches } = expectedOf(pair);
  const backup = await backupOf(pair);
  const causes = [...branches].filter(([, branch]) => refusals.some((one) => one === branch)).join();
  for (const [name, method] of Object.entries(methods)) {
    for (const side of sides) await plantTree(clients[side], pair[side]);
    const { refusal: given, job } = await method(stage, pair, backup);
    const result = await readTree(clients.target);
    expect.soft(given, `The refusal of ${name} (${causes})`).toBe(refusal);
    expect.soft(violationsOf(pair, result), name).toEqual([]);
    expectTree(result, tree, `The result of ${name}`, branches);
    expectTree(await readTree(clients.source), pair.source, `The source after ${name}`);
    if (job === undefined) continue;
    await undo(job);
    expectTree(await readTree(clients.target), pair.target, `The undo of ${name}`);
  }
});

describe('the usual seeds', () => {
  /** A refused request shows only its cause. */
  const reachedBy = (kind: Pair['kind']): string[] =>
    usualCases.flatMap(([one, , pair]) => {
      if (one !== kind) return [];
      const { refusal, branches } = expectedOf(pair);
      const reached = [...branches.values()];
      return refusal !== null
        ? [refusal, ...refusals.filter((branch) => reached.includes(branch))]
        : [...reached, ...featuresOf(pair)];
    });
  const always = [...commonFeatures, 'missing target', 'protected missing parent', 'same path'];
  const fromStaging = [...always, ...decisions, ...refusals, 'other path'];

  test.each<[Pair['kind'], string[]]>([
    ['sync', [...fromStaging, 'missing source']],
    ['import', fromStaging],
    ['restore', always],
  ])('reach each branch of the rule with %s', (kind, needed) => {
    const reached = reachedBy(kind);
    expect(needed.filter((one) => !reached.includes(one))).toEqual([]);
  });
});
