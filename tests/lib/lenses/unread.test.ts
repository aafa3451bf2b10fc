import { describe, expect, test } from 'vitest';
import { systems, type System } from '@/lib/api/applications/systems';
import { lenses } from '@/lib/lenses/all';
import { findRoots, type LensRoot } from '@/lib/lenses/find-roots';
import { readReport, type ReadReport } from '@/lib/lenses/read-report';
import { Reading, type RoleLimit } from '@/lib/lenses/reading';
import { affects } from '@/lib/lenses/unread';
import { isWithin, joinPath, parentPath } from '@/lib/protocol/path';
import { factsOf, TreeLook, type Planted, type Tree } from '../../support/lens-tree';
import { exampleTree } from '../../support/lens-trees/examples';
import * as databases from '../../support/lens-trees/generated/databases';
import { changed, type Generated, type Picker } from '../../support/lens-trees/generated/parts';
import * as pipelines from '../../support/lens-trees/generated/pipelines';
import * as services from '../../support/lens-trees/generated/services';

// Each lens reads healthy and broken trees in full, and again with a low limit, a mask, an ACL or a role.

/**
 * Each finding stays, or the report says what it did not read, and none is invented. `UNREAD_SEEDS=100` runs more
 * seeds.
 */
const seeds = Number(process.env.UNREAD_SEEDS ?? 2);
const placesPerTree = 6;

const generators = { ...databases, ...pipelines, ...services } as Partial<
  Record<System, (pick: Picker) => Generated>
>;

function pickerOf(seed: number): Picker {
  let state = seed * 7_919 + 1;
  return (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
}

function treesOf(system: System, pick: Picker): [name: string, tree: Tree][] {
  const generated = generators[system]?.(pick);
  const broken = Object.entries(generated?.breaks ?? {}).map(([name, { change }]): [string, Tree] => [
    name,
    changed(generated!.tree, change),
  ]);
  return [
    ['recorded and healthy', exampleTree(system, 'healthy')],
    ['recorded and broken', exampleTree(system, 'broken')],
    ...(generated === undefined ? [] : [['healthy', generated.tree] as [string, Tree]]),
    ...broken,
  ];
}

function withFlag(tree: Tree, path: string, flag: Planted): Tree {
  const one = tree[path] ?? null;
  const isValue = one === null || typeof one === 'string' || one instanceof Uint8Array;
  return { ...tree, [path]: { ...(isValue ? { data: one } : one), ...flag } };
}

const roleWithout = (hidden: string): RoleLimit => ({
  sees: (path) => !isWithin(path, hidden),
  visibleChildren: (path, names) => names.filter((name) => !isWithin(joinPath(path, name), hidden)),
});

const ownFindings = ({ findings }: ReadReport) =>
  findings.filter(({ kind }) => !kind.startsWith('unread ') && kind !== 'damaged');

function expectNothingSilent(full: ReadReport, part: ReadReport | null, place: string): void {
  expect(part, `${place}: the application is still listed`).not.toBeNull();
  const { unread, facts, tables, findings } = part!;
  const kinds = ownFindings(part!).map(({ kind }) => kind);
  for (const { kind, from } of ownFindings(full)) {
    const isExcused = facts.length === 0 || unread.some(({ path }) => affects(from)(path));
    expect(kinds.includes(kind) || isExcused, `${place}: "${kind}" is there, or its source is unread`).toBe(
      true,
    );
  }
  const fullKinds = ownFindings(full).map(({ kind }) => kind);
  expect(
    kinds.filter((kind) => !fullKinds.includes(kind)),
    `${place}: no finding is invented`,
  ).toEqual([]);
  for (const { name } of facts.filter(({ isPartial }) => !isPartial))
    expect(factsOf(part!)[name], `${place}: the fact "${name}" is right or marked`).toBe(factsOf(full)[name]);
  for (const { name, total } of tables.filter(({ isPartial }) => !isPartial))
    expect(total, `${place}: the table "${name}" is whole or marked`).toBe(
      full.tables.find((table) => table.name === name)?.total,
    );
  if (facts.length === 0 || Object.keys(factsOf(full)).some((name) => !(name in factsOf(part!))))
    expect(unread, `${place}: a missing fact has a reason`).not.toEqual([]);
  const notes = findings.length - kinds.length;
  expect(notes, `${place}: each reason has a note`).toBe(new Set(unread.map(({ reason }) => reason)).size);
}

async function tryRoot(
  { lens, path: root }: LensRoot,
  tree: Tree,
  pick: Picker,
  name: string,
): Promise<number> {
  const look = new TreeLook(tree);
  const reading = new Reading(look);
  const full = await readReport(lens, reading, root);
  if (full === null) return 0;
  const again = (next: Reading, role?: RoleLimit) => readReport(lens, next, root, { wasSeen: true, role });
  const parents = new Set(Object.keys(tree).map(parentPath));
  const read = [...look.asked].filter((path) => path in tree || parents.has(path));
  for (let count = 0; count < placesPerTree; count += 1) {
    const bytesMax = pick(look.asked.size * 500);
    expectNothingSilent(full, await again(new Reading(look, bytesMax)), `${name}, ${bytesMax} bytes`);
    const path = read[pick(read.length)]!;
    const masked = await again(new Reading(new TreeLook(withFlag(tree, path, { isMasked: true }))));
    expectNothingSilent(full, masked, `${name}, mask of ${path}`);
    const hidden = await again(new Reading(new TreeLook(withFlag(tree, path, { isHidden: true }))));
    expectNothingSilent(full, hidden, `${name}, ACL of ${path}`);
    const limited = await again(new Reading(reading.replay()), roleWithout(path));
    expectNothingSilent(full, limited, `${name}, role without ${path}`);
    const linked = [...limited!.findings, ...limited!.tables.flatMap(({ rows }) => rows.flat())];
    const leaks = linked.filter(
      (one) => one.path !== undefined && one.path !== root && isWithin(one.path, path),
    );
    expect(leaks, `${name}, role without ${path}: nothing links to it`).toEqual([]);
    // A lens that recognises its system by the values of leaves may have lost its only one.
    if (!lens.rootOfLeaf)
      expect(masked!.facts, `${name}, mask of ${path}: the rest is reported`).not.toEqual([]);
  }
  return 1;
}

describe.each(systems)('%s', (system) => {
  test('each finding of the full reading is still there, or the report says what it did not read', async () => {
    for (let seed = 1; seed <= seeds; seed += 1) {
      const pick = pickerOf(seed);
      for (const [name, tree] of treesOf(system, pick)) {
        const { roots } = await findRoots(new TreeLook(tree), lenses);
        let reports = 0;
        for (const root of roots.filter(({ lens }) => lens.system === system))
          reports += await tryRoot(root, tree, pick, `seed ${seed}, ${name}`);
        expect(reports, `seed ${seed}, ${name}`).toBeGreaterThan(0);
      }
    }
  });
});
