import { startsWith } from './bytes';
import { Unreadable } from './reading';

/** Zstandard by its own makers' decoder as WebAssembly, which stays within the output that it is given. */

export function isZstd(bytes: Uint8Array): boolean {
  return startsWith(bytes, [0x28, 0xb5, 0x2f, 0xfd]);
}

/** Pages have the console's server do it. */
export type UnpackZstd = (bytes: Uint8Array, bytesMax: number) => Promise<Uint8Array>;

export async function unpackZstd(bytes: Uint8Array, bytesMax: number): Promise<Uint8Array> {
  const { ZSTDDecoder } = await import('zstddec');
  const decoder = new ZSTDDecoder();
  await decoder.init();
  const unpacked = decoder.decode(bytes, bytesMax);
  // What it cannot decode comes back as nothing.
  if (unpacked.length === 0) throw new Unreadable('not Zstandard, or too large');
  return unpacked;
}
