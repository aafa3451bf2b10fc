import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { createSinglebyteEncoder } from '@exodus/bytes/single-byte.js';
import { utf16fromString } from '@exodus/bytes/utf16.js';
import { decodeAs } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { encodeText } from './bytes';
import { attempt } from './decoded-value';

/** Turns text into bytes. The tables are large, so pages load this module on demand. */

type Encoder = (text: string) => Uint8Array;

const encoders: Readonly<Record<Encoding, (encoding: Encoding) => Encoder>> = {
  'utf-8': () => encodeText,
  gbk: createMultibyteEncoder,
  gb18030: createMultibyteEncoder,
  big5: createMultibyteEncoder,
  shift_jis: createMultibyteEncoder,
  'euc-jp': createMultibyteEncoder,
  'euc-kr': createMultibyteEncoder,
  'iso-8859-1': createSinglebyteEncoder,
  'windows-1252': createSinglebyteEncoder,
  'windows-1250': createSinglebyteEncoder,
  'windows-1251': createSinglebyteEncoder,
  macintosh: createSinglebyteEncoder,
  'utf-16le': () => (text) => utf16fromString(text, 'uint8-le'),
  'utf-16be': () => (text) => utf16fromString(text, 'uint8-be'),
};

/** Returns null if the encoding lacks a character. It never writes a similar one, as `\` for `¥` in Shift JIS. */
export function encodeAs(text: string, encoding: Encoding): Uint8Array | null {
  // Java and Windows have different bytes for it.
  if (encoding === 'gbk' && text.includes('€')) return null;
  const bytes = attempt(() => encoders[encoding](encoding)(text));
  return bytes !== null && decodeAs(bytes, encoding) === text ? bytes : null;
}

/** Returns the first character that `encodeAs` refuses, such as `😀 (U+1F600)`, or null. */
export function lackedCharacter(text: string, encoding: Encoding): string | null {
  const found = [...new Set(text)].find((character) => encodeAs(character, encoding) === null);
  if (found === undefined) return null;
  const code = `U+${found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
  return /[\p{C}\p{Z}\p{M}]/u.test(found) ? code : `${found} (${code})`;
}

/** Why a plan leaves out a value. */
export interface Lack {
  readonly encoding: Encoding;
  readonly character: string;
}

export function lackOf(text: string, encoding: Encoding): Lack | undefined {
  const character = lackedCharacter(text, encoding);
  return character === null ? undefined : { encoding, character };
}
