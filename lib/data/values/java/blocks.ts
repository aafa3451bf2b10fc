import { isReadable } from '@/lib/base/readable';
import { ByteReader } from '../byte-reader';
import { looksLikeNumber, readNumber } from '../numbers';
import { wholeNumber, type Plain } from '../plain';
import { attempt } from '../decoded-value';
import { fromModified } from './text';

/** Reads the format of `DataOutput.writeUTF`: a two-byte length, then modified UTF-8. */
export function readUtf(reader: ByteReader): string {
  return fromModified(reader.take(reader.u16()));
}

/** Reads strings followed by a number, such as a host and a port. Returns null for anything else. */
function textsAndNumber(bytes: Uint8Array): Plain[] | null {
  const reader = new ByteReader(bytes);
  const found: Plain[] = [];
  while (reader.left > 0) {
    const rest = bytes.subarray(reader.at);
    if (found.length > 0 && looksLikeNumber(rest))
      return [...found, wholeNumber(BigInt(readNumber(rest) ?? 0))];
    const text = readUtf(reader);
    if (text.length < 3 || !isReadable(text)) return null;
    found.push(text);
  }
  return null;
}

/**
 * Guesses the content of untyped bytes that a class wrote. They are shown as strings only if strings cover every byte,
 * and as a number only if they clearly look like one.
 */
export function textsIn(bytes: Uint8Array): Plain {
  const texts = attempt(() => {
    const reader = new ByteReader(bytes);
    const found: string[] = [];
    while (reader.left > 0) found.push(reader.part(() => readUtf(reader)));
    return found;
  });
  const letters = texts?.reduce((sum, text) => sum + text.length, 0) ?? 0;
  if (texts !== null && letters > 2 && letters > texts.length && texts.every(isReadable))
    return texts.length === 1 ? texts[0]! : texts;
  const mixed = attempt(() => textsAndNumber(bytes));
  if (mixed !== null) return mixed;
  return looksLikeNumber(bytes) ? BigInt(readNumber(bytes) ?? 0) : bytes;
}
