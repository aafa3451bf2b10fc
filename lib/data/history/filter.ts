/**
 * A Bloom filter of a block's lookup keys, with two bytes per key and one false positive in a few thousand. An index
 * would instead cost several disk accesses for each change that is written.
 */

const bitsPerPlace = 16;
const probes = 6;
const half = 0x4000000;

/** Visits the bits of a key until `visit` returns false. */
function everyBit(place: number, size: number, visit: (at: number, mask: number) => boolean): boolean {
  const step = (Math.floor(place / half) % size) + 1;
  let bit = (place % half) % size;
  for (let probe = 0; probe < probes; probe += 1) {
    if (!visit(bit >>> 3, 1 << (bit & 7))) return false;
    bit += step;
    if (bit >= size) bit -= size;
  }
  return true;
}

export function filterOf(places: readonly number[]): Buffer {
  // The size in bits is not a multiple of 8, because the steps would then hit the same bits.
  const filter = Buffer.alloc(Math.max(Math.ceil((places.length * bitsPerPlace) / 8), 8));
  const set = (at: number, mask: number): boolean => {
    filter[at]! |= mask;
    return true;
  };
  for (const place of places) everyBit(place, filter.length * 8 - 1, set);
  return filter;
}

export function mayHave(filter: Buffer, place: number): boolean {
  return everyBit(place, filter.length * 8 - 1, (at, mask) => (filter[at]! & mask) !== 0);
}
