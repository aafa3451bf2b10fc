import { isReadable } from '@/lib/base/readable';
import { decodeText, encodeText, joinByteArrays } from './bytes';

/** Decodes UTF-8, and shows each unreadable byte as an escape such as `\x80`. */

export function escapeBytes(bytes: Uint8Array): string {
  const parts: string[] = [];
  let from = 0;
  for (let at = 0; at < bytes.length;) {
    const length = characterLength(bytes, at);
    if (length === 0) {
      if (at > from) parts.push(decodeText(bytes.subarray(from, at)) ?? '');
      parts.push(`\\x${bytes[at]!.toString(16).padStart(2, '0')}`);
      from = at + 1;
    }
    at += Math.max(1, length);
  }
  parts.push(decodeText(bytes.subarray(from)) ?? '');
  return parts.join('');
}

const readableAscii = Array.from({ length: 128 }, (_, code) => isReadable(String.fromCharCode(code)));

/** Returns the byte length of the readable character at `at`, or 0 if there is none. */
function characterLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  if (first < 0x80) return readableAscii[first] ? 1 : 0;
  const length = first > 0xf4 ? 0 : first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc2 ? 2 : 0;
  if (length === 0 || at + length > bytes.length) return 0;
  for (let index = at + 1; index < at + length; index += 1) if (bytes[index]! >> 6 !== 2) return 0;
  // Rejects overlong encodings, surrogates, and code points above U+10FFFF.
  const second = bytes[at + 1]!;
  const isWrong =
    (first === 0xe0 && second < 0xa0) ||
    (first === 0xed && second > 0x9f) ||
    (first === 0xf0 && second < 0x90) ||
    (first === 0xf4 && second > 0x8f);
  return isWrong ? 0 : length;
}

export function unescapeBytes(text: string): Uint8Array {
  const parts = text.split(/\\x([0-9a-f]{2})/);
  return joinByteArrays(
    parts.map((part, index) =>
      index % 2 === 0 ? encodeText(part) : Uint8Array.of(Number.parseInt(part, 16)),
    ),
  );
}

/** Only the start of a value is inspected. */
const inspectedBytesMax = 65_536;

/** Whether the bytes are a C string: text followed by one or more NULs. */
function endsInNul(bytes: Uint8Array): boolean {
  const end = bytes.indexOf(0);
  if (end < 2 || bytes.subarray(end).some((byte) => byte !== 0)) return false;
  const text = decodeText(bytes.subarray(0, end));
  return text !== null && isReadable(text) && /[\p{L}\p{N}].*[\p{L}\p{N}]/su.test(text);
}

/** Whether the bytes are better shown as text with escapes than as hex. */
export function isMostlyText(bytes: Uint8Array): boolean {
  if (endsInNul(bytes)) return true;
  if (bytes.length < 12) return false;
  const end = Math.min(bytes.length, inspectedBytesMax);
  let readable = 0;
  for (let at = 0; at < end;) {
    const length = characterLength(bytes, at);
    readable += length;
    at += Math.max(1, length);
  }
  return readable / end > 0.65;
}
