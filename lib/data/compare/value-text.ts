import { isAscii, isUtf8 } from 'node:buffer';
import { decodeAs, isInDoubt } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { readsAsUtf8 } from '@/lib/data/values/reads-as-utf8';
import { mayBePacked, unpackSync } from '@/lib/data/values/unpack';

/** Null if the bytes are not UTF-8. */
export function utf8TextOf(data: Uint8Array): string | null {
  return isUtf8(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString() : null;
}

export interface ValueText {
  /** The byte order mark, or nothing. It counts as a difference, because many parsers fail on it. */
  readonly mark: string;
  readonly text: string;
  /** Whether the bytes are ASCII. */
  readonly isAscii: boolean;
}

export function hasControlCharacter(text: string): boolean {
  // oxlint-disable-next-line no-control-regex -- text does not have these characters
  return /[\0-\x08\x0e-\x1a\x1c-\x1f]/.test(text);
}

/** Compressed bytes that look like text are short. */
const unpackedBytesMax = 1_048_576;

const isPacked = (data: Uint8Array): boolean =>
  mayBePacked(data) && unpackSync(data, unpackedBytesMax)?.layers.length !== 0;

/** Null for null data, for undecoded data, and for binary data, in which a replacement would break lengths and checksums. */
export function valueText(data: Uint8Array | null, encoding: Encoding): ValueText | null {
  if (data === null) return null;
  const isLikeUtf8 = readsAsUtf8(data, encoding);
  const whole = isLikeUtf8 ? utf8TextOf(data) : decodeAs(data, encoding);
  if (
    whole === null ||
    hasControlCharacter(whole) ||
    (!isLikeUtf8 && (isPacked(data) || isInDoubt(data, encoding)))
  )
    return null;
  const mark = whole.startsWith('\ufeff') ? '\ufeff' : '';
  return { mark, text: whole.slice(mark.length), isAscii: isLikeUtf8 && isAscii(data) };
}
