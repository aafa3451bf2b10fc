import { isUtf8 } from 'node:buffer';
import fs from 'node:fs';

/** The text of files that people write, in the encodings that editors save. */

const marks: readonly (readonly [mark: readonly number[], encoding: string])[] = [
  [[0xef, 0xbb, 0xbf], 'utf-8'],
  [[0xff, 0xfe], 'utf-16le'],
  [[0xfe, 0xff], 'utf-16be'],
];

/** A byte order mark names the encoding and is no part of the text. Without one it is UTF-8, or what Java takes all files for. */
export function decodeText(bytes: Buffer): string {
  const marked = marks.find(([mark]) => mark.every((byte, index) => bytes[index] === byte));
  if (marked !== undefined) return new TextDecoder(marked[1]).decode(bytes);
  return bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
}

export const readTextFile = (file: string): string => decodeText(fs.readFileSync(file));
