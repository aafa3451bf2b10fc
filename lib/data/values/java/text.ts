import { decodeText, encodeText, joinByteArrays, startsWith } from '../bytes';
import { ValueFormatError } from '../decoded-value';

/** A single serialized Java string. This is zkclient's default value format. */

const shortText = [0xac, 0xed, 0, 5, 0x74];
const longText = [0xac, 0xed, 0, 5, 0x7c];

export function isJavaText(bytes: Uint8Array): boolean {
  return startsWith(bytes, shortText) || startsWith(bytes, longText);
}

export function unpackJavaText(bytes: Uint8Array): Uint8Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const isLong = startsWith(bytes, longText);
  const length = isLong ? Number(view.getBigUint64(5)) : view.getUint16(5);
  const text = bytes.subarray(isLong ? 13 : 7);
  if (text.length !== length) throw new ValueFormatError('more than one string, or a part of one');
  return encodeText(fromModified(text));
}

export function packJavaText(content: Uint8Array): Uint8Array {
  const text = decodeText(content);
  if (text === null) throw new ValueFormatError('not text');
  const modified = toModified(text);
  const isLong = modified.length > 0xffff;
  const header = new Uint8Array(isLong ? 13 : 7);
  header.set(isLong ? longText : shortText);
  const view = new DataView(header.buffer);
  if (isLong) view.setBigUint64(5, BigInt(modified.length));
  else view.setUint16(5, modified.length);
  return joinByteArrays([header, modified]);
}

/** Decodes modified UTF-8: NUL takes two bytes, and characters above U+FFFF are two surrogates of three bytes each. */
export function fromModified(bytes: Uint8Array): string {
  const plain = decodeText(bytes);
  if (plain !== null) return plain;
  let text = '';
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at]!;
    const length = first < 0x80 ? 1 : first >> 5 === 6 ? 2 : first >> 4 === 14 ? 3 : 0;
    const rest = bytes.subarray(at + 1, at + length);
    if (length === 0 || rest.length !== length - 1 || rest.some((byte) => byte >> 6 !== 2))
      throw new ValueFormatError('not valid modified UTF-8');
    const high = length === 1 ? first : first & (length === 2 ? 0x1f : 0x0f);
    text += String.fromCharCode(rest.reduce((code, byte) => (code << 6) | (byte & 0x3f), high));
    at += length;
  }
  return text;
}

export function toModified(text: string): Uint8Array {
  const parts = text.split(/(\0|[\u{10000}-\u{10ffff}])/u);
  return joinByteArrays(
    parts.map((part, index) => {
      if (index % 2 === 0) return encodeText(part);
      if (part === '\0') return Uint8Array.of(0xc0, 0x80);
      const halves = [part.charCodeAt(0), part.charCodeAt(1)];
      return Uint8Array.from(halves.flatMap((code) => [0xed, 0x80 | ((code >> 6) & 63), 0x80 | (code & 63)]));
    }),
  );
}
