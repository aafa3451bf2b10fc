import {
  snappyStreamHeaderBytes as headerBytes,
  snappyStreamMagic,
  uncompressBlock,
} from '@/lib/base/snappy-block';

/**
 * Snappy as used in Apache's snapshots (`snapshot.compression.method=snappy`): blocks in the stream format of xerial's
 * snappy-java.
 *
 *   82 "SNAPPY" 00 | int version | int lowest compatible version | { int length | block } …
 */

/** In concatenated streams, the header also appears in place of a block length. */
export const snappyMagic = Buffer.from(snappyStreamMagic);
/** xerial's default block size. A stream may use others. */
const blockBytes = 32 << 10;
/** The maximum uncompressed size of a block, so that a forged length cannot cause a huge allocation. */
const blockBytesMax = 64 << 20;

function header(): Buffer {
  const bytes = Buffer.alloc(headerBytes);
  snappyMagic.copy(bytes);
  bytes.writeInt32BE(1, 8);
  bytes.writeInt32BE(1, 12);
  return bytes;
}

/** Throws if the block is incomplete or corrupt. */
export function snappyUncompress(block: Buffer): Buffer {
  const { buffer, byteOffset, length } = uncompressBlock(block, blockBytesMax);
  return Buffer.from(buffer, byteOffset, length);
}

const hashBits = 13;
const copyBytesMin = 4;
const copyBytesMax = 64;
/** The last position of each hash of four bytes. A candidate is verified against the bytes that it points to. */
const lastSeen = new Uint16Array(1 << hashBits);

function putLiteral(out: Buffer, at: number, bytes: Buffer, from: number, to: number): number {
  const size = to - from;
  if (size === 0) return at;
  let next = at;
  if (size <= 60) {
    out[next++] = (size - 1) << 2;
  } else {
    const extra = size <= 256 ? 1 : 2;
    out[next++] = (59 + extra) << 2;
    next = out.writeUIntLE(size - 1, next, extra);
  }
  bytes.copy(out, next, from, to);
  return next + size;
}

/** Compresses one block of at most `blockBytes`. */
export function snappyCompress(bytes: Buffer): Buffer {
  const out = Buffer.allocUnsafe(8 + bytes.length + Math.ceil(bytes.length / 6));
  let at = 0;
  for (let rest = bytes.length; ; rest >>>= 7) {
    out[at++] = rest >= 0x80 ? (rest & 0x7f) | 0x80 : rest;
    if (rest < 0x80) break;
  }
  lastSeen.fill(0);
  let literal = 0;
  for (let index = 1; index + copyBytesMin <= bytes.length;) {
    const four = bytes.readInt32LE(index);
    const hash = Math.imul(four, 0x1e35a7bd) >>> (32 - hashBits);
    const seen = lastSeen[hash]!;
    lastSeen[hash] = index;
    if (bytes.readInt32LE(seen) !== four || seen >= index) {
      // The longer there is no match, the more bytes are skipped.
      index += 1 + ((index - literal) >> 5);
      continue;
    }
    let end = index + copyBytesMin;
    while (end < bytes.length && bytes[end] === bytes[end - index + seen]) end += 1;
    at = putLiteral(out, at, bytes, literal, index);
    const offset = index - seen;
    for (let left = end - index; left > 0;) {
      const size = Math.min(left, copyBytesMax);
      out[at] = ((size - 1) << 2) | 2;
      at = out.writeUInt16LE(offset, at + 1);
      left -= size;
    }
    literal = index = end;
  }
  return out.subarray(0, putLiteral(out, at, bytes, literal, bytes.length));
}

/** Writes a stream block by block. `add` returns the buffers that are ready. */
export class SnappyWriter {
  private readonly waiting = Buffer.allocUnsafe(blockBytes);
  private filled = 0;
  private hasBegun = false;

  add(bytes: Buffer): Buffer[] {
    const ready = this.begin();
    for (let from = 0; from < bytes.length;) {
      const taken = bytes.copy(this.waiting, this.filled, from);
      this.filled += taken;
      from += taken;
      if (this.filled === blockBytes) ready.push(...this.block());
    }
    return ready;
  }

  end(): Buffer[] {
    return [...this.begin(), ...(this.filled > 0 ? this.block() : [])];
  }

  private begin(): Buffer[] {
    if (this.hasBegun) return [];
    this.hasBegun = true;
    return [header()];
  }

  private block(): Buffer[] {
    const block = snappyCompress(this.waiting.subarray(0, this.filled));
    this.filled = 0;
    const length = Buffer.alloc(4);
    length.writeInt32BE(block.length);
    return [length, block];
  }
}

/** Returns the bytes that the complete elements of a truncated block describe. */
function uncompressPrefix(block: Buffer): Buffer {
  const start = block.findIndex((byte) => byte < 0x80) + 1;
  let at = start;
  let bytes = 0;
  while (start > 0 && at < block.length) {
    const kind = block[at]! & 3;
    const size = block[at]! >> 2;
    const extra = kind === 0 ? Math.max(size - 59, 0) : 1 << (kind - 1);
    if (at + extra >= block.length) break;
    const literal = (extra === 0 ? size : block.readUIntLE(at + 1, extra)) + 1;
    const end = at + 1 + extra + (kind === 0 ? literal : 0);
    if (end > block.length) break;
    bytes += kind === 0 ? literal : kind === 1 ? (size & 7) + 4 : size + 1;
    at = end;
  }
  const length = [0, 7, 14, 21].map((shift) => ((bytes >> shift) & 0x7f) | (shift < 21 ? 0x80 : 0));
  return snappyUncompress(Buffer.concat([Buffer.from(length), block.subarray(start, at)]));
}

/**
 * Yields the uncompressed blocks of a stream. Throws if it is truncated or is not a snappy stream. With `salvages`, it
 * first yields the readable part of a truncated block.
 */
export async function* snappyChunks(
  chunks: AsyncIterable<Buffer> | Iterable<Buffer>,
  salvages = false,
): AsyncGenerator<Buffer> {
  let held: Buffer = Buffer.alloc(0);
  let wantsHeader = true;
  for await (const chunk of chunks) {
    held = Buffer.concat([held, chunk]);
    for (;;) {
      if (wantsHeader) {
        if (held.length < headerBytes) break;
        if (!held.subarray(0, snappyMagic.length).equals(snappyMagic))
          throw new Error('it does not begin with a snappy stream header');
        held = held.subarray(headerBytes);
        wantsHeader = false;
      }
      if (held.length < 4) break;
      if (held.readUInt32BE(0) === snappyMagic.readUInt32BE(0)) {
        wantsHeader = true;
        continue;
      }
      const length = held.readInt32BE(0);
      if (length < 0 || length > blockBytesMax)
        throw new Error(`${length} is not a valid length of a snappy block`);
      if (held.length < 4 + length) break;
      yield snappyUncompress(held.subarray(4, 4 + length));
      held = held.subarray(4 + length);
    }
  }
  if (salvages && !wantsHeader && held.length > 4) yield uncompressPrefix(held.subarray(4));
  if (wantsHeader || held.length > 0) throw new Error('the file ends inside a snappy block');
}
