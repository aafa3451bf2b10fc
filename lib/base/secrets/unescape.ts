import { percentDecoded } from '../url-names';
import type { Escaping } from './scan';

/** Decodes a text that is embedded in another one, and maps its positions back. Pure. */

const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const escapings: Readonly<Record<Escaping, readonly [RegExp, (escape: string) => string]>> = {
  backslashes: [
    /\\(?:u[\da-fA-F]{4}|[nrt"'\\/:=#!])/g,
    (escape) =>
      escape.length === 6
        ? String.fromCharCode(parseInt(escape.slice(2), 16))
        : (controls[escape[1]!] ?? escape[1]!),
  ],
  entities: [
    /&(?:amp|lt|gt|quot|apos|#\d{1,5}|#x[\da-fA-F]{1,4});/g,
    (escape) => entities[escape.slice(1, -1)] ?? String.fromCharCode(Number(`0${escape.slice(2, -1)}`)),
  ],
  // An encoded space does not end a word.
  percent: [
    /%[0-7][\da-f]|%e[\da-f](?:%[89ab][\da-f]){2}/gi,
    (escape) => (escape === '%20' ? '\u00a0' : (percentDecoded(escape) ?? '\ufffd')),
  ],
};

export interface Unescaped {
  readonly text: string;
  /** Takes indexes in ascending order. */
  readonly sourceIndex: (index: number) => number;
}

export function unescape(source: string, escaping: Escaping): Unescaped {
  const [pattern, decode] = escapings[escaping];
  // Each escape becomes one character.
  const shifts: { readonly after: number; readonly by: number }[] = [];
  const text = source.replace(pattern, (escape: string, at: number) => {
    const earlier = shifts.at(-1)?.by ?? 0;
    shifts.push({ after: at - earlier, by: earlier + escape.length - 1 });
    return decode(escape);
  });
  let passed = 0;
  const sourceIndex = (index: number): number => {
    while (passed < shifts.length && shifts[passed]!.after < index) passed += 1;
    return index + (shifts[passed - 1]?.by ?? 0);
  };
  return { text, sourceIndex };
}
