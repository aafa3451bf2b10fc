import { isUtf8 } from 'node:buffer';
import fs from 'node:fs';

/** Decodes hand-written files in the encodings that editors use. */

const marks: readonly (readonly [mark: readonly number[], encoding: string])[] = [
  [[0xef, 0xbb, 0xbf], 'utf-8'],
  [[0xff, 0xfe], 'utf-16le'],
  [[0xfe, 0xff], 'utf-16be'],
];

/** Uses and strips a byte order mark. Without one, tries UTF-8 and falls back to Latin-1, as Java's properties use. */
export function decodeText(bytes: Buffer): string {
  const marked = marks.find(([mark]) => mark.every((byte, index) => bytes[index] === byte));
  if (marked !== undefined) return new TextDecoder(marked[1]).decode(bytes);
  return bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
}

export const readTextFile = (file: string): string => decodeText(fs.readFileSync(file));
