import { isAscii, isUtf8 } from 'node:buffer';
import { textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { isReadable } from '@/lib/base/readable';
import { looksLikeNumber, readNumber } from '@/lib/data/values/numbers';
import { mayHaveForm } from '@/lib/data/values/read';
import { mayBePacked } from '@/lib/data/values/unpack';
import { readsAsUtf8 } from '@/lib/data/values/reads-as-utf8';

const base64 = /^[A-Za-z0-9+/]+={0,2}$/;

function readableText(bytes: Buffer): string | null {
  if (!isUtf8(bytes)) return null;
  const text = bytes.toString('utf8');
  return isReadable(text) ? text : null;
}

/**
 * Returns the `text` that `readValue` would, for values that need no parser process: plain text, base64 of plain text,
 * numbers, and bytes in no known format (null). Returns undefined for all others. It takes linear time.
 */
export function simpleTextOf(bytes: Buffer, encoding: Encoding, isInner = false): string | null | undefined {
  const isLikeUtf8 = readsAsUtf8(bytes, encoding);
  const text = isLikeUtf8 ? readableText(bytes) : textIn(bytes, encoding);
  if (text === null) {
    if (looksLikeNumber(bytes)) return readNumber(bytes);
    return mayBePacked(bytes) || mayHaveForm(bytes) ? undefined : null;
  }
  // Base64 and the markers of packings are ASCII, whatever is declared.
  if (!isLikeUtf8) return isAscii(bytes) || mayBePacked(bytes) ? undefined : text;
  if (text.length !== bytes.length) return mayBePacked(bytes) ? undefined : text;
  if (text.startsWith('LZ4Block')) return undefined;
  if (text.length < 16 || text.length % 4 !== 0 || !base64.test(text)) return text;
  if (isInner) return undefined;
  // Hex digits and many words are valid base64 too. It counts only if it contains text.
  const inner = Buffer.from(text, 'base64');
  if (readableText(inner) === null) return mayBePacked(inner) ? undefined : text;
  return inner.toString('base64') === text ? simpleTextOf(inner, 'utf-8', true) : text;
}
