/**
 * Decodes one block in Google's Snappy format: a varint with the uncompressed length, then elements. The low two bits
 * of an element's tag are 0 for a literal. Other values mean a copy of earlier output, with an offset of 1, 2 or 4
 * bytes.
 */

/** Starts a snappy-java stream. Two 4-byte version numbers follow. */
export const snappyStreamMagic: readonly number[] = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00];
export const snappyStreamHeaderBytes = 16;

/** Returns the uncompressed length, and the offset of the first element. */
function blockLength(block: Uint8Array): { readonly length: number; readonly start: number } {
  let length = 0;
  for (let index = 0; index < Math.min(block.length, 5); index += 1) {
    length += (block[index]! & 0x7f) * 2 ** (7 * index);
    if (block[index]! < 0x80) return { length, start: index + 1 };
  }
  throw new Error('a snappy block does not begin with its length');
}

/** Little-endian. */
function numberAt(bytes: Uint8Array, at: number, size: number): number {
  let value = 0;
  for (let index = size - 1; index >= 0; index -= 1) value = value * 256 + bytes[at + index]!;
  return value;
}

/** Whether the elements fill the block and add up to its declared length. Other data almost never does. */
export function isWholeBlock(block: Uint8Array): boolean {
  let last = 0;
  while (last < 5 && block[last]! >= 0x80) last += 1;
  // The first element must be a literal.
  if (last === 5 || last + 1 >= block.length || (block[last + 1]! & 3) !== 0) return false;
  const { length, start } = blockLength(block);
  let from = start;
  let total = 0;
  while (from < block.length) {
    const tag = block[from]!;
    const kind = tag & 3;
    const extra = kind === 0 ? Math.max(0, (tag >>> 2) - 59) : kind === 3 ? 4 : kind;
    if (from + 1 + extra > block.length) return false;
    const literal = kind === 0 ? 1 + (extra > 0 ? numberAt(block, from + 1, extra) : tag >>> 2) : 0;
    total += kind === 0 ? literal : kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
    from += 1 + extra + literal;
  }
  return from === block.length && total === length && length > 0;
}

/** Throws if the block is corrupt, or declares more than `bytesMax` bytes. */
export function uncompressBlock(block: Uint8Array, bytesMax: number): Uint8Array {
  const { length, start } = blockLength(block);
  if (length > bytesMax)
    throw new Error(`a snappy block claims ${length} bytes, but the limit is ${bytesMax}`);
  const out = new Uint8Array(length);
  let at = 0;
  for (let from = start; from < block.length;) {
    const tag = block[from]!;
    const kind = tag & 3;
    from += 1;
    if (kind === 0) {
      let size = tag >>> 2;
      if (size >= 60) {
        const extra = size - 59;
        if (from + extra > block.length) throw new Error('a snappy block ends inside a literal');
        size = numberAt(block, from, extra);
        from += extra;
      }
      size += 1;
      if (from + size > block.length || at + size > length)
        throw new Error('a snappy literal is longer than its block');
      out.set(block.subarray(from, from + size), at);
      from += size;
      at += size;
    } else {
      const bytes = kind === 3 ? 4 : kind;
      if (from + bytes > block.length) throw new Error('a snappy block ends inside a copy');
      const low = numberAt(block, from, bytes);
      const offset = kind === 1 ? ((tag >>> 5) << 8) | low : low;
      const size = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
      from += bytes;
      if (offset === 0 || offset > at || at + size > length)
        throw new Error('a snappy copy reaches out of its block');
      // A copy that overlaps its own output must proceed byte by byte.
      if (offset >= size) out.copyWithin(at, at - offset, at - offset + size);
      else for (let index = 0; index < size; index += 1) out[at + index] = out[at + index - offset]!;
      at += size;
    }
  }
  if (at !== length) throw new Error(`a snappy block has ${at} bytes, but claims ${length}`);
  return out;
}
