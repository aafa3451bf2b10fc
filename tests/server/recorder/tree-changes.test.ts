import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ops } from '@/lib/protocol/ops';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import type { ChangeDraft } from '@/lib/data/history/changes';
import type { Database } from '@/server/processors/database';
import { imageAt } from '@/server/recorder/images';
import { TreeChanges } from '@/server/recorder/tree-changes';
import { TreeRestore } from '@/server/tree/tree-snapshot';
import { Random } from '../../sim/random';
import {
  create,
  endSession,
  multi,
  newDatabase,
  remove,
  set,
  startMs,
  reported,
  txn,
  type TxnFacts,
} from './stage';

/** Derives from the tree how a transaction changes each znode. */

class Stage {
  readonly database = newDatabase();
  readonly changes = new TreeChanges(this.database);
  private zxid = 0n;

  apply(facts: TxnFacts): ChangeDraft[] {
    return this.changes.apply(txn((this.zxid += 1n), facts), startMs);
  }
}

test('each change has the state before and after, its session and its zxid', () => {
  const stage = new Stage();
  expect(stage.apply(create('/a', 'one')).map(reported)).toEqual(['create /a  one']);
  expect(stage.apply(set('/a', 'two')).map(reported)).toEqual(['set /a one two']);
  const acl = [{ perms: 1, scheme: 'world', id: 'anyone' }];
  const [closed] = stage.apply({ type: ops.setACL.code, path: '/a', acl, version: 1 });
  expect([closed!.kind, closed!.before!.acl[0]!.perms, closed!.after!.acl]).toEqual(['acl', 31, acl]);
  const [gone] = stage.apply(remove('/a'));
  expect(reported(gone!)).toBe('delete /a two ');
  expect([gone!.session, gone!.zxid, gone!.sinceMs]).toEqual([5n, 4n, null]);
});

describe('a multi', () => {
  test('yields one change per znode, with its final state', () => {
    const stage = new Stage();
    stage.apply(create('/old', 'x'));
    const parts = [create('/n', '1'), set('/n', '2', 1), create('/n/c', 'c'), remove('/old')];
    expect(stage.apply(multi(...parts)).map(reported)).toEqual([
      'create /n  2',
      'create /n/c  c',
      'delete /old x ',
    ]);
  });

  test('reports nothing for a znode that it creates and deletes, and both changes for one it replaces', () => {
    const stage = new Stage();
    stage.apply(create('/a', 'old'));
    expect(stage.apply(multi(create('/t', 't'), remove('/t')))).toEqual([]);
    expect(stage.apply(multi(remove('/a'), create('/a', 'new'))).map(reported)).toEqual([
      'delete /a old ',
      'create /a  new',
    ]);
    expect(stage.apply(multi(remove('/a'), create('/a', 'x'), remove('/a'))).map(reported)).toEqual([
      'delete /a new ',
    ]);
  });
});

test('a session that ends deletes its ephemerals, whether the transaction lists them or not', () => {
  const stage = new Stage();
  const own = { ephemeral: true, session: 9n };
  for (const name of ['a', 'b', 'c']) stage.apply(create(`/${name}`, name, own));
  stage.apply(create('/kept', 'k'));
  expect(
    stage
      .apply(endSession(9n, ['/b']))
      .map(reported)
      .sort(),
  ).toEqual(['sessionEnd /a a ', 'sessionEnd /b b ', 'sessionEnd /c c ']);
  expect(stage.apply(endSession(9n))).toEqual([]);
});

test('flags a transaction that cannot apply to the tree as a mismatch', () => {
  const stage = new Stage();
  stage.apply(create('/a', ''));
  expect(stage.changes.isMismatch).toBe(false);
  for (const facts of [remove('/none'), set('/none', ''), create('/a', ''), create('/none/child', '')]) {
    stage.apply(facts);
    expect(stage.changes.isMismatch).toBe(true);
  }
  stage.apply({ type: ops.error.code });
  expect(stage.changes.isMismatch).toBe(false);
});

/** Builds a fuzzy snapshot, as if taken during writes: some znodes already have their later state. */
function fuzzy(early: Database, late: Database, random: Random): Database {
  const database = newDatabase();
  const { tree } = database;
  tree.clear();
  const restore = new TreeRestore(tree);
  const paths = new Set([...early.tree.nodes.walk()].map((slot) => early.tree.nodes.path(slot)));
  for (const path of paths) {
    // Its parent may already be deleted in the later tree.
    const isLate = random.chance(0.5) && path !== '';
    const from = isLate ? late : early;
    const slot = from.tree.nodes.find(path || '/');
    if (slot < 0 || tree.nodes.find(path.slice(0, Math.max(path.lastIndexOf('/'), 0)) || '/') < 0) continue;
    const writer = new JuteWriter(256);
    from.tree.nodes.writeData(writer, slot);
    writer.long(-1n);
    const row = from.tree.nodes.row(slot);
    for (let index = 0; index < 15; index += 1) writer.int(row[from.tree.nodes.base(slot) + index]!);
    restore.node(path, new JuteReader(writer.copy()));
  }
  return database;
}

const facts = (random: Random): TxnFacts => {
  const path = `/${random.int(0, 7)}`;
  const value = String(random.int(0, 1e6));
  const parts = (): TxnFacts[] => [create(path, value), random.chance(0.5) ? remove(path) : set(path, 'x')];
  return random.pick([
    create(path, value),
    set(path, value, random.int(1, 9)),
    remove(path),
    multi(...parts()),
  ]);
};

test('replay on a fuzzy snapshot reports the same changes, and never a wrong previous value', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 1e9 }), (seed) => {
      const random = new Random(seed);
      const stage = new Stage();
      const early = newDatabase();
      const all: { zxid: bigint; facts: TxnFacts; changes: readonly ChangeDraft[] }[] = [];
      for (let zxid = 1n; all.length < 40; zxid += 1n) {
        const one = facts(random);
        // Like a leader, log only transactions that can be applied.
        const probe = new TreeChanges(stage.database);
        const path = one.path ?? one.parts![0]!.path!;
        const isThere = imageAt(stage.database.tree, path) !== null;
        const isCreate = one.type === ops.create.code || one.type === ops.multi.code;
        if (isThere === isCreate) continue;
        const changes = probe.apply(txn(zxid, one), startMs);
        all.push({ zxid, facts: one, changes });
        if (all.length <= 15) early.apply(txn(zxid, one));
      }
      const again = new TreeChanges(fuzzy(early, stage.database, random));
      again.isFuzzy = true;
      for (const { zxid, facts: one, changes } of all.slice(15)) {
        const found = again.apply(txn(zxid, one), startMs);
        expect(found.map(({ kind, path }) => `${kind} ${path}`)).toEqual(
          changes.map(({ kind, path }) => `${kind} ${path}`),
        );
        for (const [index, { before, after }] of found.entries()) {
          const exact = changes[index]!;
          if (before !== undefined) expect(before?.data ?? null).toEqual(exact.before?.data ?? null);
          expect(after?.data ?? null).toEqual(exact.after?.data ?? null);
        }
      }
    }),
    { numRuns: 40 },
  );
});
