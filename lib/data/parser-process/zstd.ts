import { zstdDecompressSync } from 'node:zlib';
import { ValueFormatError, type DecodedValue } from '@/lib/data/values/decoded-value';
import { readValue, type ReadValueOptions } from '@/lib/data/values/read';

/** Zstandard needs Node's zlib, so pages have the console unpack it. */

/** The result with the option `info`, which Node's types omit. */
interface Decompressed {
  readonly buffer: Buffer;
  readonly engine: { readonly bytesWritten: number };
}

/** Unpacks all frames. Rejects if one is damaged or cut off, or if they hold more than `bytesMax` together. */
export async function unpackZstd(bytes: Uint8Array, bytesMax: number): Promise<Uint8Array> {
  // Node 26.0 stops after one frame, and accepts one that is cut off. Only such a frame consumes the extra byte.
  const input = Buffer.concat([bytes, Uint8Array.of(0)]);
  const parts: Uint8Array[] = [];
  for (let at = 0, left = bytesMax; at < bytes.length;) {
    const options = { info: true, maxOutputLength: left + 1 };
    const { buffer, engine } = zstdDecompressSync(input.subarray(at), options) as unknown as Decompressed;
    at += engine.bytesWritten;
    left -= buffer.length;
    if (at > bytes.length || left < 0) throw new ValueFormatError('not Zstandard, or too large');
    // A short result is a view of a large chunk.
    parts.push(new Uint8Array(buffer));
  }
  return Buffer.concat(parts);
}

export const readValueWithZstd = (
  stored: Uint8Array,
  options: ReadValueOptions = {},
): Promise<DecodedValue> => readValue(stored, { ...options, zstd: unpackZstd });
