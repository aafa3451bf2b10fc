import { isAscii, isUtf8 } from 'node:buffer';
import { legacyTextOf } from '@/lib/data/values/legacy-text';
import type { Encoding } from '@/lib/base/encodings';

/** Null if the bytes are not UTF-8. */
export function utf8TextOf(data: Uint8Array): string | null {
  return isUtf8(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString() : null;
}

export interface ValueText {
  /** The byte order mark, or nothing. It counts as a difference, because many parsers fail on it. */
  readonly mark: string;
  readonly text: string;
  /** Null for ASCII, which fits every encoding. */
  readonly encoding: Encoding | null;
}

export function hasControlCharacter(text: string): boolean {
  // oxlint-disable-next-line no-control-regex -- text does not have these characters
  return /[\0-\x08\x0e-\x1a\x1c-\x1f]/.test(text);
}

/** Null for null data and for binary data, in which a replacement would break lengths and checksums. */
export function valueText(data: Uint8Array | null): ValueText | null {
  if (data === null) return null;
  const encoding = isAscii(data) ? null : 'utf-8';
  const legacy = encoding && legacyTextOf(data);
  if (legacy !== null) return { mark: '', ...legacy };
  const whole = utf8TextOf(data);
  if (whole === null || hasControlCharacter(whole)) return null;
  const mark = whole.startsWith('\ufeff') ? '\ufeff' : '';
  return { mark, text: whole.slice(mark.length), encoding };
}

/** Programs read bytes, so the same text in two encodings is a difference. */
export const differInEncoding = (one: ValueText, other: ValueText): boolean =>
  one.encoding !== null && other.encoding !== null && one.encoding !== other.encoding;
