import { crc32 } from 'node:zlib';

/**
 * CRC-32 over strings, bytes and ints, without copying. For the few bytes of most znodes, a copy and a call into zlib
 * cost more than the sum itself. Each function continues `state`, which starts as −1. The CRC is the complement of the
 * final state.
 *
 * Each step has to wait for the state of the previous one, so a step takes up to eight bytes.
 */

/** From this length on zlib is faster. */
const nativeBytesMin = 192;

/** Eight tables of 256 entries: the contribution of a byte that is followed by 0 to 7 others. */
const tables = new Int32Array(8 * 256);
for (let index = 0; index < tables.length; index += 1) {
  let value = index < 256 ? index : tables[index - 256]!;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0xedb8_8320 : 0);
  tables[index] = value;
}

function addByte(state: number, byte: number): number {
  return tables[(state ^ byte) & 0xff]! ^ (state >>> 8);
}

/** The contribution of four bytes that are followed by `after` others. The first is the lowest byte of `word`. */
function ofWord(word: number, after: number): number {
  const base = after * 256;
  return (
    tables[base + 768 + (word & 0xff)]! ^
    tables[base + 512 + ((word >>> 8) & 0xff)]! ^
    tables[base + 256 + ((word >>> 16) & 0xff)]! ^
    tables[base + (word >>> 24)]!
  );
}

function swapBytes(value: number): number {
  return (value << 24) | ((value & 0xff00) << 8) | ((value >>> 8) & 0xff00) | (value >>> 24);
}

function wordAt(bytes: Uint8Array, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

/** Adds the ints at `base` plus each of `offsets`, in big-endian order. */
export function crcOfInts(state: number, ints: Int32Array, base: number, offsets: Uint8Array): number {
  let next = state;
  let at = 0;
  for (; at + 2 <= offsets.length; at += 2) {
    const first = swapBytes(ints[base + offsets[at]!]!);
    const second = swapBytes(ints[base + offsets[at + 1]!]!);
    next = ofWord(next ^ first, 4) ^ ofWord(second, 0);
  }
  return at === offsets.length ? next : ofWord(next ^ swapBytes(ints[base + offsets[at]!]!), 0);
}

export function crcOfBytes(state: number, bytes: Uint8Array, from: number, to: number): number {
  if (to - from >= nativeBytesMin)
    return ~crc32(to - from === bytes.length ? bytes : bytes.subarray(from, to), ~state >>> 0);
  let next = state;
  let at = from;
  for (; at + 8 <= to; at += 8) next = ofWord(next ^ wordAt(bytes, at), 4) ^ ofWord(wordAt(bytes, at + 4), 0);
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
