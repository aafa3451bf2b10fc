import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MergedWrites } from '@/lib/api/merged-writes';
import { watchCovers, watchScopes } from '@/lib/api/watch-modes';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import { recordedWrites, rootOf } from '@/lib/services/history/watches/matching';
import { Random } from '../../../../sim/random';
import { below, someDrafts, withTempDir } from '../../../data/history/drafts';

const startMs = Date.UTC(2026, 0, 5, 12);
const seeds = fc.integer({ min: 0, max: 1e9 });
const paths = ['/', '/app', '/app/3', '/app/3/1', '/busy', '/busy/0', '/absent'];

test('a reader that follows the history from its last id gets each watched change once, across packing and new files', () =>
  withTempDir('matching', async (folder) => {
    let runs = 0;
    const follows = (seed: number): void => {
      const random = new Random(seed);
      const home = `${folder}/${(runs += 1)}`;
      let nowMs = startMs;
      const writer = new HistoryWriter(home, { days: 30, bytes: 1e9, keepsEveryWrite: true }, () => nowMs);
      const reader = new HistoryReader(home);
      const watch = { path: paths[below(random, paths.length)]!, mode: watchScopes[below(random, 4)]! };
      const written: bigint[] = [];
      const found: bigint[] = [];
      let after = 0;
      let zxid = 1n;
      for (let step = 0; step < 12; step += 1) {
        const drafts = someDrafts(random, 1 + below(random, 300), nowMs, zxid);
        nowMs = drafts.at(-1)!.atMs + [0, 4e6, 9e7][below(random, 3)]!;
        zxid += BigInt(drafts.length);
        for (const draft of drafts) writer.add(draft);
        written.push(...drafts.filter((draft) => watchCovers(watch, draft)).map((draft) => draft.zxid));
        writer.flush(zxid);
        writer.maintain();
        if (step < 11 && below(random, 2) === 0) continue;
        const changes = [...reader.find({ roots: [rootOf(watch)], after })].flat().reverse();
        found.push(...changes.filter((change) => watchCovers(watch, change)).map((change) => change.zxid));
        after = reader.newestId;
        expect(reader.hasExpiredAfter(0)).toBe(false);
      }
      writer.close();
      reader.close();
      expect(found).toEqual(written);
    };
    await fc.assert(fc.property(seeds, follows), { numRuns: 15 });
  }));

test('merging keeps the number of changes of each znode, and every change that is not a write', async () => {
  const keepsCounts = (seed: number, writesMax: number): void => {
    const drafts = someDrafts(new Random(seed), 400, startMs).reverse();
    const changes = drafts.map((draft, index) => ({
      ...draft,
      id: -index,
      thinned: index % 3,
      before: null,
      after: null,
      images: () => ({ before: null, after: null }),
    }));
    const merged = new MergedWrites(recordedWrites, writesMax);
    for (const change of changes) if (!merged.merge(change)) merged.keep(change);
    const totals = (list: typeof merged.kept) =>
      list.reduce(
        (sums, { path, thinned }) => sums.set(path, (sums.get(path) ?? 0) + 1 + thinned),
        new Map<string, number>(),
      );
    const others = (list: typeof merged.kept) => list.filter(({ kind }) => kind !== 'set');
    expect(totals(merged.kept)).toEqual(totals(changes));
    expect(others(merged.kept)).toEqual(others(changes));
    expect(merged.kept.length).toBeLessThan(changes.length - 50);
  };
  await fc.assert(fc.property(seeds, fc.integer({ min: 1, max: 10 }), keepsCounts), { numRuns: 30 });
});

test('an ignored path hides its subtree, but not a sibling whose name begins the same', () => {
  const watch = { path: '/app', mode: 'subtree', ignored: ['/app/lock'] } as const;
  const written = ['/app', '/app/lock', '/app/lock/1', '/app/lock-timeout'];
  expect(written.filter((path) => watchCovers(watch, { kind: 'set', path }))).toEqual([
    '/app',
    '/app/lock-timeout',
  ]);
});
