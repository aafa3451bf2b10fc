/**
 * Which places a block may have, in two bytes each. A filter never denies a place that is there, and says of one in some thousands that it is
 * there when it is not. An index would let each change wait for the disk several times.
 */

const bitsPerPlace = 16;
const probes = 6;
const half = 0x4000000;

/** Goes through the bits of a place until `visit` says no. */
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
  // Not a multiple of 8: the steps through it would meet the same bits.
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
