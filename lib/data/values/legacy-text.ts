import { sameBytes } from './bytes';
import type { Encoding } from './decoded-value';
import { decodeAs, encodeAs, textEncodingOf } from './encodings';
import { guessForm } from './read';
import { mayBePacked, unpackSync } from './unpack';

/** Reads plain text in encodings such as GBK and Latin-1 as the editor does, for the tools that change many values. */

export interface LegacyText {
  readonly text: string;
  readonly encoding: Encoding;
}

/** Compressed bytes that look like text are short. */
const unpackedBytesMax = 1_048_576;

/**
 * Returns null for UTF-8, UTF-16, and packed or binary values. Also returns null unless encoding the text again gives
 * the same bytes, so an edit of the text changes no other bytes.
 */
export function legacyTextOf(bytes: Uint8Array): LegacyText | null {
  const encoding = textEncodingOf(bytes);
  if (encoding === null || encoding.startsWith('utf-') || guessForm(bytes, '') !== encoding) return null;
  if (mayBePacked(bytes) && unpackSync(bytes, unpackedBytesMax)?.layers.length !== 0) return null;
  const text = decodeAs(bytes, encoding);
  return text !== null && sameBytes(encodeAs(text, encoding), bytes) ? { text, encoding } : null;
}
