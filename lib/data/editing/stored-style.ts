import { escapeNonAscii } from '@/lib/data/formats/escapes';
import { showEscaped } from '@/lib/data/values/layout';
import { originsOf } from './hunks';

/**
 * Converts a text that was edited in its pretty-printed form back to the stored style. Unchanged tokens get their own white space and
 * escapes again, and new ones follow the rest of the text. Pure.
 */

/** Names the kind of gap between two tokens. Gaps of one kind usually have the same white space. */
type GapKind = (before: string, after: string) => string;

/** `stored` consists of `tokens` and white space. */
export function restoreSpacing(
  stored: string,
  tokens: readonly string[],
  edited: readonly string[],
  kindOf: GapKind = () => '',
): string {
  let end = 0;
  const gaps = tokens.map((token) => {
    const gap = stored.slice(end, stored.indexOf(token, end));
    end += gap.length + token.length;
    return gap;
  });
  const kinds = tokens.map((token, index) => (index === 0 ? null : kindOf(tokens[index - 1]!, token)));
  const usual = new Map(kinds.map((kind, index) => [kind, gaps[index]!]));
  // JSON with a single field shows its style only after the colon.
  if (!usual.has('after,')) usual.set('after,', usual.get('after:') ?? '');
  const origins = originsOf(tokens, edited);
  const pieces = edited.map((token, index) => {
    const kind = index === 0 ? null : kindOf(edited[index - 1]!, token);
    const origin = origins[index]!;
    return (kinds[origin] === kind ? gaps[origin]! : (usual.get(kind) ?? '')) + token;
  });
  return pieces.join('') + stored.slice(end);
}

const jsonToken = /"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"|[\w.+-]+|[^ \t\r\n]/g;
const isWord = (token: string | undefined): boolean => /^[\w.+-]/.test(token ?? '');

const jsonGapKind: GapKind = (before, after) => {
  if (before === ',' || before === ':') return `after${before}`;
  if (before === '{' || before === '[') return after === '}' || after === ']' ? 'empty' : `after${before}`;
  return `before${after[0]}`;
};

/** Returns null if white space may have a meaning in the text, as it has in a comment or an unclosed string. */
export function jsonTokens(text: string): string[] | null {
  const tokens: string[] = text.match(jsonToken) ?? [];
  const isSafe = (token: string, index: number): boolean =>
    isWord(token) ? !isWord(tokens[index + 1]) : token.length > 1 || '{}[],:'.includes(token);
  return /^[[{"]/.test(tokens[0] ?? '') && tokens.every(isSafe) ? tokens : null;
}

/** A text that is not made of JSON's tokens stays as it was typed. */
export function restoreJsonSpacing(stored: string, edited: string): string {
  const before = jsonTokens(stored);
  const after = jsonTokens(edited);
  return before === null || after === null ? edited : restoreSpacing(stored, before, after, jsonGapKind);
}

const escapeToken = /\\u[dD][89abAB]\p{AHex}{2}\\u[dD][c-fC-F]\p{AHex}{2}|\\u\p{AHex}{4}|\\[^]|\w+| +|[^]/gu;

/** Reverses `showEscaped`. New letters are escaped if `always` is set, or if the stored text has only ASCII. */
export function restoreEscapes(stored: string, edited: string, always: boolean): string {
  if (showEscaped(stored) === stored) return edited;
  const spelled: string[] = stored.match(escapeToken) ?? [];
  const shown = spelled.map(showEscaped);
  const typed: string[] = edited.match(escapeToken) ?? [];
  const origins = originsOf(shown, typed);
  const escapesNew = always || !/\P{ASCII}/u.test(stored);
  const isUpperCase = /\\u\d{0,3}[A-F]/.test(stored);
  const pieces = typed.map((token, index) => {
    if (shown[origins[index]!] === token) return spelled[origins[index]!];
    return escapesNew && token.charCodeAt(0) > 0x7f ? escapeNonAscii('json', token, isUpperCase) : token;
  });
  return pieces.join('');
}
