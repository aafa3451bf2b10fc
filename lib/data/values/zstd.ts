import { startsWith } from './bytes';
import { ValueFormatError } from './decoded-value';

// zstddec is the makers' decoder as WebAssembly. It runs on the server, because the page's policy forbids it.

/** Zstandard uses the reference decoder as WebAssembly, which respects the output limit. */

export function isZstd(bytes: Uint8Array): boolean {
  return startsWith(bytes, [0x28, 0xb5, 0x2f, 0xfd]);
}

/** In browsers, this calls the console's server. */
export type UnpackZstd = (bytes: Uint8Array, bytesMax: number) => Promise<Uint8Array>;

export async function unpackZstd(bytes: Uint8Array, bytesMax: number): Promise<Uint8Array> {
  const { ZSTDDecoder } = await import('zstddec');
  const decoder = new ZSTDDecoder();
  await decoder.init();
  const unpacked = decoder.decode(bytes, bytesMax);
  // The decoder returns an empty result on failure.
  if (unpacked.length === 0) throw new ValueFormatError('not Zstandard, or too large');
  return unpacked;
}
