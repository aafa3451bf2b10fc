import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { retainedBases, type SizedBase, type SizedSpan } from '@/server/recorder/retention';

const size = fc.integer({ min: 1, max: 500 });
const base = fc.record({ afterMs: fc.integer({ min: 1, max: 40 }), snapshotBytes: size, logBytes: size });
const drawnSpans = fc.array(
  fc.record({
    bases: fc.array(base, { minLength: 1, maxLength: 12 }),
    isOnlyCopy: fc.boolean(),
    znodes: size,
  }),
  { minLength: 1, maxLength: 6 },
);

const bytesOf = (bases: readonly SizedBase[]): number =>
  bases.reduce((sum, { snapshotBytes, logBytes }) => sum + snapshotBytes + logBytes, 0);

test('retention covers the time if it fits, meets the size if it can, and keeps the largest sole copies', async () => {
  const property = fc.property(
    drawnSpans,
    size,
    fc.integer({ min: 1, max: 40_000 }),
    (drawn, keepMs, bytes) => {
      let nowMs = 0;
      const spans = drawn.map(({ bases, isOnlyCopy, znodes }, index): SizedSpan<SizedBase> => ({
        bases: bases.map(({ afterMs, ...sizes }) => ({ ...sizes, atMs: (nowMs += afterMs) })),
        endMs: nowMs,
        kind: index === drawn.length - 1 ? 'current' : isOnlyCopy ? 'onlyCopy' : 'superseded',
        znodes: znodes * 10 + index,
      }));
      const kept = retainedBases(spans, { nowMs, keepMs, onlyCopyMs: Infinity, bytes });
      const fits = bytesOf(spans.flatMap(({ bases }) => bases)) <= bytes;
      const copies = spans
        .filter(({ kind }) => kind === 'onlyCopy')
        .sort((one, other) => other.znodes - one.znodes);
      for (const [index, span] of spans.entries()) {
        const bases = kept[index]!;
        if (span.kind === 'current' || copies.slice(0, 2).includes(span))
          expect(bases.length).toBeGreaterThan(0);
        if (fits && span.endMs >= nowMs - keepMs)
          expect(bases[0]!.atMs).toBeLessThanOrEqual(Math.max(nowMs - keepMs, span.bases[0]!.atMs));
        if (bases.length === 0) continue;
        expect(bases.at(-1)!.atMs).toBe(span.endMs);
        const logsOf = (list: readonly SizedBase[]) => list.reduce((sum, { logBytes }) => sum + logBytes, 0);
        expect(logsOf(bases)).toBe(logsOf(span.bases.filter(({ atMs }) => atMs >= bases[0]!.atMs)));
      }
      // Two snapshots of the current span, and one for each of two spans that are the only copy of their data.
      if (bytesOf(kept.flat()) > bytes) expect(kept.flat().length).toBeLessThanOrEqual(4);
    },
  );
  await fc.assert(property, { seed: 50, numRuns: 300 });
});
