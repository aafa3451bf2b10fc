import { ByteWriter } from './byte-writer';
import { decodeText, joinByteArrays, startsWith, uint32LeAt } from './bytes';
import { checksumOf, inflate, rawDeflateLike } from './deflate';
import type { Plain } from './plain';
import { ValueFormatError } from './decoded-value';

/** Programs use single-file zips as a compression format, because Java's `ZipOutputStream` makes that easy. */

const localMagic = [0x50, 0x4b, 3, 4];
const listMagic = [0x50, 0x4b, 1, 2];
const endMagic = [0x50, 0x4b, 5, 6];
const endBytes = 22;

export const startsLikeZip = (bytes: Uint8Array): boolean => startsWith(bytes, localMagic);

export function isZip(bytes: Uint8Array): boolean {
  return startsWith(bytes, localMagic) && oneFile(bytes) !== null;
}

interface Entry {
  /** The offsets of the central directory and of its end record. */
  readonly list: number;
  readonly end: number;
  readonly method: number;
  readonly dataAt: number;
  readonly packedBytes: number;
}

function shortAt(bytes: Uint8Array, at: number): number {
  return uint32LeAt(bytes, at) & 0xffff;
}

/** Returns the offset of the end record, which a comment may follow, or null. */
function endOf(bytes: Uint8Array): number | null {
  const last = bytes.length - endBytes;
  for (let end = last; end >= Math.max(0, last - 0xffff); end -= 1)
    if (startsWith(bytes.subarray(end, end + 4), endMagic)) return end;
  return null;
}

/** Follows the end record to the central directory, and that to the only file. */
function oneFile(bytes: Uint8Array): Entry | null {
  const end = endOf(bytes);
  if (end === null || shortAt(bytes, end + 10) !== 1) return null;
  const list = uint32LeAt(bytes, end + 16);
  if (!startsWith(bytes.subarray(list), listMagic) || uint32LeAt(bytes, list + 42) !== 0) return null;
  const flags = shortAt(bytes, list + 8);
  const method = shortAt(bytes, list + 10);
  const dataAt = 30 + shortAt(bytes, 26) + shortAt(bytes, 28);
  const packedBytes = uint32LeAt(bytes, list + 20);
  const isPlain = (flags & 1) === 0 && (method === 0 || method === 8);
  return isPlain && dataAt + packedBytes <= list ? { list, end, method, dataAt, packedBytes } : null;
}

/** Lists the files of a zip with their sizes. Their contents are not shown. */
export function readZipList(bytes: Uint8Array): Plain {
  const end = startsWith(bytes, localMagic) ? endOf(bytes) : null;
  if (end === null) throw new ValueFormatError('no zip');
  const files: Plain[] = [];
  let at = uint32LeAt(bytes, end + 16);
  for (let left = shortAt(bytes, end + 10); left > 0; left -= 1) {
    if (!startsWith(bytes.subarray(at, at + 4), listMagic)) throw new ValueFormatError('a broken list');
    const nameBytes = shortAt(bytes, at + 28);
    const name = bytes.subarray(at + 46, at + 46 + nameBytes);
    files.push(
      new Map<string, Plain>([
        ['name', decodeText(name) ?? name],
        ['size', uint32LeAt(bytes, at + 24)],
        ['modified', timeOf(shortAt(bytes, at + 14), shortAt(bytes, at + 12))],
      ]),
    );
    at += 46 + nameBytes + shortAt(bytes, at + 30) + shortAt(bytes, at + 32);
  }
  return files;
}

/** Zip files have local times, in steps of two seconds. */
function timeOf(date: number, time: number): string {
  const pad2 = (number: number): string => String(number).padStart(2, '0');
  const day = `${1980 + (date >> 9)}-${pad2((date >> 5) & 15)}-${pad2(date & 31)}`;
  return `${day} ${pad2(time >> 11)}:${pad2((time >> 5) & 63)}:${pad2(2 * (time & 31))}`;
}

export function unpackZip(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const entry = oneFile(bytes);
  if (entry === null) throw new ValueFormatError('no zip of one file');
  const data = bytes.subarray(entry.dataAt, entry.dataAt + entry.packedBytes);
  if (entry.method === 0 && data.length > bytesMax) throw new ValueFormatError(`more than ${bytesMax} bytes`);
  const content = entry.method === 0 ? data : inflate(data, bytesMax, true);
  if (checksumOf(content) !== uint32LeAt(bytes, entry.list + 16))
    throw new ValueFormatError('the checksum does not match');
  return content;
}

/** Returns a function that replaces the zip's file, or null if it cannot reproduce the original bytes. */
export function zipLike(
  packed: Uint8Array,
  content: Uint8Array,
): ((content: Uint8Array) => Uint8Array) | null {
  const entry = oneFile(packed)!;
  const data = packed.subarray(entry.dataAt, entry.dataAt + entry.packedBytes);
  const pack = entry.method === 0 ? (next: Uint8Array) => next : rawDeflateLike(data, content);
  if (pack === null) return null;
  return (next) => {
    const fresh = pack(next);
    const sizes = [checksumOf(next), fresh.length, next.length];
    // The sizes are in the local header, or in a data descriptor after the data.
    const hasDescriptor = (shortAt(packed, 6) & 8) !== 0;
    const head = packed.slice(0, entry.dataAt);
    const descriptor = packed.slice(entry.dataAt + entry.packedBytes, entry.list);
    const tail = packed.slice(entry.list);
    if (hasDescriptor) put(descriptor, descriptor.length - 12, sizes);
    else put(head, 14, sizes);
    put(tail, 16, sizes);
    put(tail, entry.end - entry.list + 16, [head.length + fresh.length + descriptor.length]);
    return joinByteArrays([head, fresh, descriptor, tail]);
  };
}

/** Writes 32-bit little-endian integers. */
function put(bytes: Uint8Array, at: number, numbers: readonly number[]): void {
  numbers.forEach((number, index) =>
    bytes.set(new ByteWriter().i32(number).finish().reverse(), at + 4 * index),
  );
}
