import { startsWith, uint32LeAt } from './bytes';
import { DecompressionBuffer } from './output';
import { ValueFormatError } from './decoded-value';

/**
 * Reads the LZ4 frame format and lz4-java's blocks. The existing packages are unmaintained, and trust lengths in the
 * input.
 */

const frameMagic = [0x04, 0x22, 0x4d, 0x18];
const javaMagic = [...'LZ4Block'].map((letter) => letter.charCodeAt(0));
const javaHeaderBytes = 21;

export function isLz4(bytes: Uint8Array): boolean {
  return startsWith(bytes, frameMagic) || startsWith(bytes, javaMagic);
}

export function unpackLz4(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const output = new DecompressionBuffer(bytesMax);
  const read = startsWith(bytes, frameMagic) ? readFrame : readJavaBlock;
  for (let at = 0; at < bytes.length;) at = read(bytes, at, output);
  return output.finish();
}

/** Reads a raw block without a frame. */
export function unpackLz4Block(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const output = new DecompressionBuffer(bytesMax);
  readBlock(bytes, 0, bytes.length, output);
  return output.finish();
}

/** Magic, flags, block size, optional content size and dictionary id, checksum, and then blocks up to an empty one. */
function readFrame(bytes: Uint8Array, start: number, output: DecompressionBuffer): number {
  if (!startsWith(bytes.subarray(start), frameMagic)) throw new ValueFormatError('no LZ4 frame');
  const flags = bytes[start + 4] ?? 0;
  if (flags >> 6 !== 1) throw new ValueFormatError('an unknown version of LZ4 frames');
  let at = start + 7 + (flags & 8 ? 8 : 0) + (flags & 1 ? 4 : 0);
  for (;;) {
    const size = uint32LeAt(bytes, at);
    at += 4;
    if (size === 0) return at + (flags & 4 ? 4 : 0);
    const length = size & 0x7fff_ffff;
    if (size & 0x8000_0000) output.append(bytes, at, length);
    else readBlock(bytes, at, at + length, output);
    at += length + (flags & 16 ? 4 : 0);
  }
}

/** Magic, method, compressed size, size, checksum. An empty block ends the stream. */
function readJavaBlock(bytes: Uint8Array, start: number, output: DecompressionBuffer): number {
  if (!startsWith(bytes.subarray(start), javaMagic)) throw new ValueFormatError('no LZ4 block');
  const method = bytes[start + 8]! >> 4;
  const packed = uint32LeAt(bytes, start + 9);
  const at = start + javaHeaderBytes;
  if (method === 1) output.append(bytes, at, packed);
  else if (packed > 0) readBlock(bytes, at, at + packed, output);
  return at + packed;
}

/** A block is a series of literals, each followed by a copy. The last has no copy. */
function readBlock(bytes: Uint8Array, start: number, end: number, output: DecompressionBuffer): void {
  if (end > bytes.length) throw new ValueFormatError('a block extends past the input');
  let at = start;
  const lengthOf = (short: number): number => {
    let length = short;
    for (let more = short === 15 ? 255 : 0; more === 255; at += 1) {
      if (at >= end) throw new ValueFormatError('a length is cut off');
      more = bytes[at]!;
      length += more;
    }
    return length;
  };
  while (at < end) {
    const token = bytes[at]!;
    at += 1;
    const literals = lengthOf(token >> 4);
    output.append(bytes, at, literals);
    at += literals;
    if (at >= end) return;
    const distance = bytes[at]! | ((bytes[at + 1] ?? 0) << 8);
    at += 2;
    output.repeat(distance, 4 + lengthOf(token & 15));
  }
}
