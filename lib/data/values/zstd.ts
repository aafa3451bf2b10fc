import { startsWith } from './bytes';

export function isZstd(bytes: Uint8Array): boolean {
  return startsWith(bytes, [0x28, 0xb5, 0x2f, 0xfd]);
}

/** The caller supplies the decoder: Node's own, or in pages a request to the console. */
export type UnpackZstd = (bytes: Uint8Array, bytesMax: number) => Promise<Uint8Array>;
