import { readableIn } from '@/lib/base/decode-text';
import { encodings, type Encoding } from '@/lib/base/encodings';

/** Shows bytes in each encoding in which they are text, so that a person can choose. Nothing here decides. */

export interface Reading {
  readonly encoding: Encoding;
  /** One line, which has the first character that is not ASCII. */
  readonly start: string;
}

/** The encodings that speakers of a language meet most. The others follow in their usual order. */
const byLanguage: readonly (readonly [RegExp, ...Encoding[]])[] = [
  [/^zh-(tw|hk|mo|hant)\b/i, 'big5', 'gbk'],
  [/^zh\b/i, 'gbk', 'gb18030', 'big5'],
  [/^ja\b/i, 'shift_jis', 'euc-jp'],
  [/^ko\b/i, 'euc-kr'],
  [/^(ru|uk|be|bg|sr|mk)\b/i, 'windows-1251'],
  [/^(pl|cs|sk|hu|sl|hr|ro)\b/i, 'windows-1250'],
  [/./, 'iso-8859-1', 'windows-1252'],
];

const shownChars = { before: 20, all: 80 };

function startOf(text: string): string {
  const at = Math.max(0, text.search(/[^\p{ASCII}\ufeff]/u));
  const line = Math.max(text.lastIndexOf('\n', at), text.lastIndexOf('\r', at)) + 1;
  const from = Math.max(line, at - shownChars.before);
  const rest = text.slice(from, from + 2 * shownChars.all).trimStart();
  const characters = [.../^[^\r\n]*/.exec(rest)![0]];
  const end = characters.length > shownChars.all ? '…' : '';
  return `${from > line ? '…' : ''}${characters.slice(0, shownChars.all).join('')}${end}`;
}

/** `language` is a tag such as `zh-CN`. Of encodings that give the same text, only the first is listed. */
export function readingsOf(bytes: Uint8Array, language: string): Reading[] {
  const [, ...usual] = byLanguage.find(([tags]) => tags.test(language)) ?? [];
  const seen = new Set<string>();
  return [...new Set<Encoding>(['utf-8', ...usual, ...encodings])].flatMap((encoding) => {
    const text = readableIn(bytes, encoding);
    // The decoders map some unassigned bytes to control characters, and a reversed byte order mark to U+FFFE.
    if (text === null || seen.has(text) || /[\x80-\x9f\ufffe\uffff]/.test(text)) return [];
    seen.add(text);
    return [{ encoding, start: startOf(text) }];
  });
}
