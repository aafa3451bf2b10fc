import { decodeText } from '@/lib/data/values/bytes';
import { guessEncoding } from '@/lib/data/values/encodings';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName } from '@/lib/base/encodings';
import { importError, type FileText } from './imported';

/**
 * Decodes a file in an encoding such as GBK or Latin-1, as the editor does. The same bytes are other letters in other
 * countries, so the file is accepted only if exactly one encoding is plausible.
 */

const lineEnd = /\r\n|\r|\n/;
const foreignWord = /[\p{L}\u0080-\uffff]*[\u0080-\uffff][\p{L}\u0080-\uffff]*/gu;

/** Words in Latin scripts also have unaccented letters, and no capitals in the middle. */
function isWord(word: string): boolean {
  const plain = word.match(/[a-z]/gi)?.length ?? 0;
  return plain * 4 >= word.length && /^\p{L}+$/u.test(word) && !/\p{Ll}\p{Lu}/u.test(word);
}

function isPlausible(text: string): boolean {
  const words = text.match(foreignWord) ?? [];
  return words.length > 0 && words.filter(isWord).length * 2 >= words.length;
}

/** A word with a byte that is a letter on macOS, but punctuation or a rare letter on Windows. */
const macWord =
  /[A-Za-z\u0080-\u00ff]*[\u0083\u0086-\u008b\u008d-\u0090\u0098\u009a\u009b\u009d-\u009f\u00a7][A-Za-z\u0080-\u00ff]*/g;

/** Decodes the encoding of Excel for Mac. Returns null if the result is not plausible. */
function macText(bytes: Uint8Array): string | null {
  const decoder = new TextDecoder('macintosh');
  const words = Buffer.from(bytes).toString('latin1').match(macWord) ?? [];
  const sensible = words.filter((word) => isWord(decoder.decode(Buffer.from(word, 'latin1'))));
  return words.length > 0 && sensible.length * 2 >= words.length ? decoder.decode(bytes) : null;
}

/** Throws an error for the first line in which the two decodings differ. */
function rejectAmbiguous(text: string, other: string, advice: string): void {
  const others = other.split(lineEnd);
  for (const [index, line] of text.split(lineEnd).entries()) {
    const second = others[index] ?? '';
    if (line === second) continue;
    const shown = [line, second].map((one) => JSON.stringify(one.slice(0, 60))).join(' or ');
    throw importError(`it could be read as ${shown}; ${advice}`, index + 1);
  }
}

/** Text in another encoding is rarely valid UTF-8 with an accent in a word, or with a character of three bytes. */
function rejectMixed(bytes: Uint8Array, advice: string): void {
  const isUtf8 = (line: string): boolean =>
    /[a-z][à-ÿ][a-z]|[\u0800-\uffff]/.test(decodeText(Buffer.from(line, 'latin1')) ?? '');
  const lines = Buffer.from(bytes).toString('latin1').split(lineEnd);
  const index = lines.findIndex((line) => /\P{ASCII}/u.test(line) && isUtf8(line));
  if (index >= 0) throw importError(`this line is UTF-8, but other lines are not; ${advice}`, index + 1);
}

export function windowsText(bytes: Uint8Array, isTable: boolean): FileText {
  const advice = isTable ? 'save it as UTF-8, in Excel as “CSV UTF-8”' : 'save it as UTF-8';
  const mac = isTable ? macText(bytes) : null;
  const encoding = guessEncoding(bytes);
  // Only macOS ends lines with CR alone.
  const isMac = isTable && bytes.includes(0x0d) && !bytes.includes(0x0a);
  if (isMac && (mac !== null || encoding === 'windows-1252'))
    return { text: new TextDecoder('macintosh').decode(bytes), guessedEncoding: 'Mac Roman' };
  // A few words in GBK can look like Big5 or Japanese.
  const isAllowed = isTable || encoding === 'gb18030' || encoding === 'windows-1252';
  const text = encoding === null || !isAllowed ? null : decodeAs(bytes, encoding);
  if (encoding === null || text === null) throw importError(`it is neither UTF-8 nor UTF-16; ${advice}`);
  rejectMixed(bytes, advice);
  const western = decodeAs(bytes, 'windows-1252') ?? '';
  // Java's own encoding of settings is Latin-1, but Excel uses that of the country.
  const others = isTable ? [western, new TextDecoder('windows-1250').decode(bytes)] : [western];
  for (const other of others) if (other !== text && isPlausible(other)) rejectAmbiguous(text, other, advice);
  if (mac !== null && encoding === 'windows-1252') rejectAmbiguous(text, mac, advice);
  return { text, guessedEncoding: encodingName(encoding) };
}
