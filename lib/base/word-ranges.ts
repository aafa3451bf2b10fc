/** Locates the words of a filter in a name, so that they can be marked. Pure. */

import { wordsOf } from './matches-words';

export type TextRange = readonly [from: number, to: number];

/** Returns `wanted` as the first of these texts spells it. Only İ gets longer in lower case, which would shift the index. */
function spellingOf(texts: readonly string[], wanted: string): string[] {
  for (const text of texts) {
    const at = text.replaceAll('İ', 'i').toLowerCase().indexOf(wanted);
    if (at >= 0) return [text.slice(at, at + wanted.length)];
  }
  return [];
}

/** `texts` are the forms of one name, and `filter` is in lower case. Returns the whole filter or all its words, or nothing. */
export function matchedWords(texts: readonly string[], filter: string): string[] {
  const whole = filter === '' ? [] : spellingOf(texts, filter);
  if (whole.length > 0) return whole;
  const words = wordsOf(filter);
  const found = words.flatMap((word) => spellingOf(texts, word));
  return found.length === words.length ? found : [];
}

/** Returns where each word first occurs, in ascending order. Ranges that overlap are joined. */
export function rangesOf(text: string, words: readonly string[]): TextRange[] {
  const found = words
    .map((word): TextRange => [text.indexOf(word), text.indexOf(word) + word.length])
    .filter(([from]) => from >= 0)
    .sort(([one], [other]) => one - other);
  const joined: [number, number][] = [];
  for (const [from, to] of found) {
    const last = joined.at(-1);
    if (last !== undefined && from < last[1]) last[1] = Math.max(last[1], to);
    else joined.push([from, to]);
  }
  return joined;
}
