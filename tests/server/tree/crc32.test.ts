import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { crcOfInts } from '@/server/tree/crc32';

const seed = fc.nat(0xffff_ffff);

test('continues zlib’s CRC over an even or odd number of big-endian ints, in the given order', async () => {
  const ints = fc.int32Array({ minLength: 20, maxLength: 20 });
  const offsets = fc.uint8Array({ minLength: 1, maxLength: 16, max: 15 });
  await fc.assert(
    fc.property(seed, ints, fc.nat(4), offsets, (before, row, base, order) => {
      const bytes = Buffer.alloc(order.length * 4);
      order.forEach((offset, index) => bytes.writeInt32BE(row[base + offset]!, index * 4));
      expect(~crcOfInts(~before, row, base, order) >>> 0).toBe(crc32(bytes, before));
    }),
  );
});
