import { crc32 } from 'node:zlib';

/**
 * CRC-32 over strings, bytes and ints, without copying. For the few bytes of most znodes, a copy and a call into zlib
 * cost more than the sum itself. Each function continues `state`, which starts as −1. The CRC is the complement of the
 * final state.
 */

/** From this length on zlib is faster. */
const nativeBytesMin = 192;

/** Four tables of 256 entries: the contribution of a byte that is followed by 0, 1, 2 or 3 others. */
const tables = new Int32Array(4 * 256);
for (let index = 0; index < tables.length; index += 1) {
  let value = index < 256 ? index : tables[index - 256]!;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0xedb8_8320 : 0);
  tables[index] = value;
}

function addByte(state: number, byte: number): number {
  return tables[(state ^ byte) & 0xff]! ^ (state >>> 8);
}

function addFour(state: number, a: number, b: number, c: number, d: number): number {
  return (
    tables[768 + ((state ^ a) & 0xff)]! ^
    tables[512 + (((state >>> 8) ^ b) & 0xff)]! ^
    tables[256 + (((state >>> 16) ^ c) & 0xff)]! ^
    tables[((state >>> 24) ^ d) & 0xff]!
  );
}

/** Adds the int in big-endian order. */
export function crcOfInt(state: number, value: number): number {
  return addFour(state, value >>> 24, value >>> 16, value >>> 8, value);
}

export function crcOfBytes(state: number, bytes: Uint8Array, from: number, to: number): number {
  if (to - from >= nativeBytesMin)
    return ~crc32(to - from === bytes.length ? bytes : bytes.subarray(from, to), ~state >>> 0);
  let next = state;
  let at = from;
  for (; at + 4 <= to; at += 4)
    next = addFour(next, bytes[at]!, bytes[at + 1]!, bytes[at + 2]!, bytes[at + 3]!);
  for (; at < to; at += 1) next = addByte(next, bytes[at]!);
  return next;
}

/** Adds the text as UTF-8. */
export function crcOfText(state: number, text: string): number {
  let next = state;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code >= 0x80 || text.length >= nativeBytesMin) return ~crc32(text, ~state >>> 0);
    next = addByte(next, code);
  }
  return next;
}
