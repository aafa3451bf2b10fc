import { decodeAs, guessEncoding } from '@/lib/data/values/encodings';
import { importFault } from './imported';

/**
 * A table in an encoding of Windows or macOS, as Excel writes it unless one chooses “CSV UTF-8”. The same bytes are other letters in
 * another country, so it is read only where no other reading makes sense.
 */

const advice = 'save it as UTF-8, in Excel as “CSV UTF-8”';
const lineEnd = /\r\n|\r|\n/;
const foreignWord = /[\p{L}\u0080-\uffff]*[\u0080-\uffff][\p{L}\u0080-\uffff]*/gu;

/** Words of Latin languages have letters without accents too, and no capitals within. */
function isWord(word: string): boolean {
  const plain = word.match(/[a-z]/gi)?.length ?? 0;
  return plain * 4 >= word.length && /^\p{L}+$/u.test(word) && !/\p{Ll}\p{Lu}/u.test(word);
}

function makesSense(text: string): boolean {
  const words = text.match(foreignWord) ?? [];
  return words.length > 0 && words.filter(isWord).length * 2 >= words.length;
}

/** A word with a letter of macOS where Windows has a mark, or a letter that few languages use. */
const macWord =
  /[A-Za-z\u0080-\u00ff]*[\u0083\u0086-\u008b\u008d-\u0090\u0098\u009a\u009b\u009d-\u009f\u00a7][A-Za-z\u0080-\u00ff]*/g;

/** The text as Excel for Mac writes it; null where that makes no sense. */
function macText(bytes: Uint8Array): string | null {
  const decoder = new TextDecoder('macintosh');
  const words = Buffer.from(bytes).toString('latin1').match(macWord) ?? [];
  const sensible = words.filter((word) => isWord(decoder.decode(Buffer.from(word, 'latin1'))));
  return words.length > 0 && sensible.length * 2 >= words.length ? decoder.decode(bytes) : null;
}

/** Refuses the first line that differs. */
function refuseBoth(text: string, other: string): void {
  const others = other.split(lineEnd);
  for (const [index, line] of text.split(lineEnd).entries()) {
    const second = others[index] ?? '';
    if (line === second) continue;
    const shown = [line, second].map((one) => JSON.stringify(one.slice(0, 60))).join(' or ');
    throw importFault(`it may read ${shown}; ${advice}`, index + 1);
  }
}

export function windowsText(bytes: Uint8Array): string {
  const mac = macText(bytes);
  const encoding = guessEncoding(bytes);
  // Only there a line ends in CR alone.
  const isMac = bytes.includes(0x0d) && !bytes.includes(0x0a);
  if (isMac && (mac !== null || encoding === 'windows-1252'))
    return new TextDecoder('macintosh').decode(bytes);
  const text = encoding === null ? null : decodeAs(bytes, encoding);
  if (text === null) throw importFault(`it is neither UTF-8 nor UTF-16; ${advice}`);
  const western = decodeAs(bytes, 'windows-1252') ?? '';
  const central = new TextDecoder('windows-1250').decode(bytes);
  for (const other of [western, central]) if (other !== text && makesSense(other)) refuseBoth(text, other);
  if (mac !== null && encoding === 'windows-1252') refuseBoth(text, mac);
  return text;
}
