import { readableIn, textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { looksLikeNumber } from './numbers';
import { mayHaveForm } from './read';
import { mayBePacked } from './unpack';

/** Like `isUndecoded` of `readValue`, for code that may run no decoder. It is false for what may be a binary format. */
export function isPlainlyUndecoded(bytes: Uint8Array, encoding: Encoding): boolean {
  if (textIn(bytes, encoding) !== null || mayBePacked(bytes) || looksLikeNumber(bytes)) return false;
  // Windows-1252 has a character for every byte, so this only excludes control characters.
  return readableIn(bytes, 'windows-1252') !== null || !mayHaveForm(bytes);
}

/** Whether the bytes would read differently in another encoding. */
export const isTextBeyondAscii = (bytes: Uint8Array, encoding: Encoding): boolean =>
  /\P{ASCII}/u.test(textIn(bytes, encoding) ?? '');
