import { TextDecoder } from '@exodus/bytes/encoding-browser.js';
import type { Encoding } from './encodings';
import { isReadable } from './readable';

/** Turns bytes into text. Pages use the browser's tables, and Node gets the same ones from the library. */

const decoders = new Map<Encoding, InstanceType<typeof TextDecoder>>();

/** Keeps a byte order mark. Returns null if the bytes are not valid in the encoding. */
export function decodeAs(bytes: Uint8Array, encoding: Encoding): string | null {
  // The standard of browsers reads Latin-1 as Windows-1252, which has letters where Java has none.
  if (encoding === 'iso-8859-1' && bytes.some((byte) => byte >= 0x80 && byte < 0xa0)) return null;
  const decoder = decoders.get(encoding) ?? new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  decoders.set(encoding, decoder);
  try {
    return decoder.decode(bytes);
  } catch (error) {
    // Missing tables must not look like invalid bytes.
    if ((error as Error).name !== 'TypeError') throw error;
    // Some browsers keep the rest of a failed input.
    decoders.delete(encoding);
    return null;
  }
}

/** Also returns null for binary data that happens to be valid in the encoding. */
export function readableIn(bytes: Uint8Array, encoding: Encoding): string | null {
  const text = decodeAs(bytes, encoding);
  return text !== null && isReadable(text) ? text : null;
}

/**
 * Whether a value with another declared encoding is valid UTF-8 with an East Asian word. Most such values are valid GBK
 * too, so declaring a folder with both kinds would let an edit mix the two. This chooses no encoding: a person must.
 */
export function isInDoubt(bytes: Uint8Array, declared: Encoding): boolean {
  if (declared === 'utf-8') return false;
  const startsThree = (at: number): boolean =>
    bytes[at]! >> 4 === 0xe && bytes[at + 1]! >> 6 === 2 && bytes[at + 2]! >> 6 === 2;
  return bytes.some((_, at) => startsThree(at) && startsThree(at + 3)) && decodeAs(bytes, 'utf-8') !== null;
}

/** Returns the text of a value in its declared encoding, or null if it has none. */
export const textIn = (bytes: Uint8Array, declared: Encoding): string | null =>
  isInDoubt(bytes, declared) ? null : readableIn(bytes, declared);
