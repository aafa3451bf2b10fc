import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allocate, budgetOf, shareOut, type Consumer } from '@/lib/services/health/storage/allocation';
import { fillingOf } from '@/lib/services/health/storage/filling';

const gib = 2 ** 30;
const bytes = fc.oneof(
  fc.integer({ min: 0, max: 1_000 }),
  fc.integer({ min: 0, max: 2 ** 30 }).map((one) => one * 64),
);
const consumer = fc.record<Consumer>({
  used: bytes,
  limit: fc.oneof(bytes, fc.constant(Infinity)),
  floor: fc.oneof(fc.constant(0), bytes),
});
const consumers = fc.record({
  metrics: consumer,
  history: consumer,
  recorders: fc.array(consumer, { maxLength: 6 }),
});
const budget = fc.tuple(bytes, fc.integer({ min: 1, max: 8 })).map(([one, factor]) => one * factor);
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

test('the allocation fits the budget, respects limits and floors, and deletes nothing while the total fits', async () => {
  await fc.assert(
    fc.property(budget, consumers, (total, given) => {
      const shares = allocate(total, given);
      const all = [given.metrics, given.history, ...given.recorders];
      const allowed = [shares.metrics, shares.history, ...shares.recorders];
      const kept = all.map(({ used }, index) => Math.min(used, allowed[index]!));
      all.forEach(({ limit, floor }, index) => {
        expect(allowed[index]).toBeLessThanOrEqual(limit);
        expect(allowed[index]).toBeGreaterThanOrEqual(Math.min(floor, limit));
      });
      expect(sum(kept)).toBeLessThanOrEqual(Math.max(total, sum(all.map(({ floor }) => floor))));
      if (sum(all.map(({ used }) => used)) <= total)
        expect(kept).toEqual(all.map(({ used, limit }) => Math.min(used, limit)));
    }),
    { numRuns: 500 },
  );
});

test('a cut takes no more than it must, takes from the largest, and is not repeated', async () => {
  await fc.assert(
    fc.property(budget, fc.array(bytes, { minLength: 1, maxLength: 8 }), (total, sizes) => {
      const cut = (used: readonly number[]): number[] =>
        shareOut(
          total,
          used.map((one) => ({ used: one, limit: Infinity, floor: 0 })),
        ).map((share, index) => Math.min(share, used[index]!));
      const kept = cut(sizes);
      expect(sum(kept)).toBeGreaterThan(Math.min(total, sum(sizes)) - sizes.length);
      for (const one of kept.filter((left, index) => left < sizes[index]!))
        expect(one).toBe(Math.max(...kept));
      expect(cut(kept)).toEqual(kept);
    }),
    { numRuns: 500 },
  );
});

test('many recorders leave a third each to metrics and history', () => {
  const large: Consumer = { used: 3 * gib, limit: 3 * gib, floor: 0 };
  const small: Consumer = { used: 0, limit: Infinity, floor: 0 };
  const shares = allocate(6 * gib, {
    metrics: small,
    history: small,
    recorders: Array<Consumer>(50).fill(large),
  });
  expect([shares.metrics, shares.history]).toEqual([2 * gib, 2 * gib]);
});

test('the default budget follows the volume, and filling it raises no warning', () => {
  expect([10, 100].map((size) => budgetOf(size * gib, 0, null) / gib)).toEqual([7, 92]);
  expect([gib, 9 * gib].map((kept) => budgetOf(10 * gib, kept, null) / gib)).toEqual([6, 2.5]);
  expect([budgetOf(10 * gib, 9 * gib, gib), budgetOf(Infinity, 0, null)]).toEqual([gib, Infinity]);
  for (const totalBytes of [0.25, 2, 10, 1_000].map((size) => size * gib))
    expect(
      fillingOf(
        { totalBytes, freeBytes: totalBytes - budgetOf(totalBytes, 0, null), inodes: null },
        [],
        true,
      ),
    ).toBeNull();
});
