import { isReadable } from '@/lib/base/readable';
import { ByteReader } from '../byte-reader';
import { looksLikeNumber, readNumber } from '../numbers';
import { wholeNumber, type Plain } from '../plain';
import { attempt } from '../reading';
import { fromModified } from './text';

/** A text as `DataOutput.writeUTF` writes it: its length in two bytes, then Java's own UTF-8. */
export function readUtf(reader: ByteReader): string {
  return fromModified(reader.take(reader.u16()));
}

/** A host and a port, for example. Null where the bytes are anything else. */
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
 * Bytes that a class wrote without saying what they are. They are shown as texts only where such texts fill them to the
 * last byte, and as a number only where no other bytes look so.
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
