/**
 * A Bloom filter of a block's lookup keys, with two bytes per key and one false positive in a few thousand. An index
 * would instead cost several disk accesses for each change that is written.
 */

const bitsPerKey = 16;
const probes = 6;
const half = 0x4000000;

/** Visits the bits of a key until `visit` returns false. */
function everyBit(lookupKey: number, size: number, visit: (at: number, mask: number) => boolean): boolean {
  const step = (Math.floor(lookupKey / half) % size) + 1;
  let bit = (lookupKey % half) % size;
  for (let probe = 0; probe < probes; probe += 1) {
    if (!visit(bit >>> 3, 1 << (bit & 7))) return false;
    bit += step;
    if (bit >= size) bit -= size;
  }
  return true;
}

export function bloomFilterOf(lookupKeys: readonly number[]): Buffer {
  // The size in bits is not a multiple of 8, because the steps would then hit the same bits.
  const filter = Buffer.alloc(Math.max(Math.ceil((lookupKeys.length * bitsPerKey) / 8), 8));
  const set = (at: number, mask: number): boolean => {
    filter[at]! |= mask;
    return true;
  };
  for (const lookupKey of lookupKeys) everyBit(lookupKey, filter.length * 8 - 1, set);
  return filter;
}

export function bloomFilterMayHave(filter: Uint8Array, lookupKey: number): boolean {
  return everyBit(lookupKey, filter.length * 8 - 1, (at, mask) => (filter[at]! & mask) !== 0);
}
