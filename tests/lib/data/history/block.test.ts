import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DamagedBlockError, imageOf, readBody, readHead, writeBlock } from '@/lib/data/history/block';
import { nextChangeId } from '@/lib/data/history/change-ids';
import type { ZnodeImage, DraftWithId, StoredImage } from '@/lib/data/history/changes';
import { bloomFilterOf, bloomFilterMayHave } from '@/lib/data/history/bloom-filter';
import {
  descendantLookupKey,
  childrenLookupKey,
  ownLookupKey,
  lookupKeysOf,
  sessionLookupKey,
} from '@/lib/data/history/lookup-keys';
import { thinned } from '@/lib/data/history/thin';
import { Random } from '../../../sim/random';
import { below, draft, image, someDrafts } from './drafts';

const keptOf = (random: Random, count: number): DraftWithId[] => {
  let id = 0;
  return someDrafts(random, count, 1_700_000_000_000).map((one) => {
    id = nextChangeId(id, one.atMs, 'recorder');
    return { ...one, id, thinned: 0 };
  });
};
const seeds = fc.integer({ min: 0, max: 1e9 });

describe('a block', () => {
  test('round-trips its changes, compressed or not', async () => {
    await fc.assert(
      fc.property(seeds, fc.boolean(), fc.integer({ min: 1, max: 60 }), (seed, packed, count) => {
        const changes = keptOf(new Random(seed), count);
        const { head, body } = writeBlock(changes, packed);
        const values = readBody(body, packed);
        const whole = (stored: StoredImage | null | undefined) => stored && imageOf(stored, values);
        const read = readHead(head, packed).map((one) => ({
          ...one,
          before: whole(one.before),
          after: whole(one.after),
        }));
        expect(read).toEqual(changes);
      }),
    );
  });

  test('stores a shared value once, and distinguishes null, empty and unknown values', () => {
    const value = 'x'.repeat(10_000);
    const at = { path: '/a', atMs: 5, sinceMs: null, session: 1n, thinned: 0 };
    const acl = (before: ZnodeImage | null | undefined, id: number): DraftWithId => ({
      ...at,
      id,
      kind: 'acl',
      zxid: 9n,
      before,
      after: image(3n, value),
    });
    const { head, body } = writeBlock([acl(image(3n, value), 2), acl(undefined, 4)], false);
    expect(body.length).toBeLessThan(11_000);
    expect(readHead(head, false).map(({ before }) => before?.value)).toEqual([0, undefined]);
    const empty = writeBlock([{ ...acl(image(1n, ''), 6), after: image(2n, null) }], true);
    expect(readBody(empty.body, true).values).toEqual([Buffer.alloc(0), null]);
  });

  test('with random damage is either read or rejected with DamagedBlockError', async () => {
    const written = writeBlock(keptOf(new Random(1), 30), false);
    const packed = writeBlock(keptOf(new Random(1), 30), true);
    await fc.assert(
      fc.property(seeds, fc.boolean(), fc.boolean(), (seed, isPacked, isCut) => {
        const random = new Random(seed);
        const damage = (bytes: Buffer): Buffer => {
          const copy = Buffer.from(bytes);
          for (let left = 1 + below(random, 4); left > 0; left -= 1)
            copy[below(random, copy.length)] = below(random, 256);
          return isCut ? copy.subarray(0, below(random, copy.length)) : copy;
        };
        const { head, body } = isPacked ? packed : written;
        for (const read of [() => readHead(damage(head), isPacked), () => readBody(damage(body), isPacked)])
          try {
            read();
          } catch (error) {
            expect(error).toBeInstanceOf(DamagedBlockError);
          }
      }),
      { numRuns: 1_000 },
    );
  });
});

test('the Bloom filter has no false negatives and under 1% false positives', async () => {
  let wrong = 0;
  let asked = 0;
  await fc.assert(
    fc.property(seeds, fc.integer({ min: 1, max: 300 }), (seed, count) => {
      const changes = keptOf(new Random(seed), count);
      const filter = bloomFilterOf(lookupKeysOf(changes));
      for (const { path, kind, session } of changes) {
        const above = path.slice(0, path.lastIndexOf('/'));
        const places = [
          ownLookupKey(path),
          descendantLookupKey('/'),
          descendantLookupKey(above),
          sessionLookupKey(session),
        ];
        if (kind !== 'set' && kind !== 'acl') places.push(childrenLookupKey(above));
        expect(places.every((place) => bloomFilterMayHave(filter, place))).toBe(true);
      }
      for (let index = 0; index < 50; index += 1) {
        asked += 1;
        if (bloomFilterMayHave(filter, ownLookupKey(`/other/${seed}/${index}`))) wrong += 1;
      }
    }),
  );
  expect(wrong / asked).toBeLessThan(0.01);
});

describe('change IDs', () => {
  test('always increase, whatever the clock does, and encode who assigned them', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(50), fc.boolean())), (steps) => {
        let last = 0;
        for (const [atMs, isConsole] of steps) {
          const next = nextChangeId(last, 1_700_000_000_000 + atMs, isConsole ? 'console' : 'recorder');
          expect(next).toBeGreaterThan(last);
          expect(next % 2).toBe(isConsole ? 1 : 0);
          last = next;
        }
      }),
    );
  });
});

describe('thinning', () => {
  test('keeps the first and last write of a minute and counts the others', () => {
    const writes = Array.from({ length: 100 }, (_, index) => ({
      ...draft({ path: '/offset', atMs: 60_000 + index * 1_000, zxid: BigInt(index + 2) }),
      id: index * 2,
      thinned: 0,
    }));
    const kept = thinned(writes);
    expect(kept.map(({ zxid, thinned: left }) => [Number(zxid), left])).toEqual([
      [2, 0],
      [61, 58],
      [62, 0],
      [101, 38],
    ]);
    // Thinning the result again changes nothing.
    expect(thinned(kept)).toEqual(kept);
  });

  test('drops only value updates, and counts each one that it drops', async () => {
    await fc.assert(
      fc.property(seeds, fc.integer({ min: 1, max: 400 }), (seed, count) => {
        const changes = keptOf(new Random(seed), count);
        const kept = thinned(thinned(changes));
        const others = (list: readonly DraftWithId[]) => list.filter(({ kind }) => kind !== 'set');
        expect(others(kept)).toEqual(others(changes));
        const left = kept.reduce((sum, one) => sum + one.thinned, 0);
        expect(kept.length + left).toBe(changes.length);
        const ids = kept.map(({ id }) => id);
        expect(ids).toEqual([...ids].sort((a, b) => a - b));
        const lastOf = (list: readonly DraftWithId[]) =>
          new Map(list.map(({ path, atMs, id }) => [`${path} ${Math.floor(atMs / 60_000)}`, id]));
        expect(lastOf(kept)).toEqual(lastOf(changes));
      }),
    );
  });
});
