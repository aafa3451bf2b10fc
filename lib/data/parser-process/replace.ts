import { compilePattern, expandReplacement, type SearchPattern } from '@/lib/base/search-pattern';
import { applyEdits } from '@/lib/data/formats/edits';
import { matchesIn, type StoredText, type TextMatch } from '@/lib/data/formats/stored-text';
import type { Misread, WriteOptions } from '@/lib/data/formats/write/misread';
import type { Insertion } from '@/lib/data/formats/write/parts';
import { writeMatches } from '@/lib/data/formats/write/write-matches';
import { encodeAs, lackOf, type Lack } from '@/lib/data/values/encode-text';
import { hasAny, textsOf, withinLimit, type SearchedZnode } from './patterns';

/** Replaces the matches of a user's pattern in a value. */

export interface Replacement extends SearchPattern, WriteOptions {
  readonly replacement: string;
}

interface Skipped {
  readonly skipped: 'binary' | 'otherEncoding' | 'encoding' | 'escape' | 'tooLarge';
  readonly lack?: Lack | undefined;
}

export type ReplacedValue =
  | Skipped
  | { readonly data: Buffer; readonly misread: Misread | null; readonly isEscaped: boolean };

function insertionsIn(text: StoredText, wanted: Replacement, lengthMax: number): Insertion[] | Skipped {
  const pattern = compilePattern(wanted, 'value');
  const storedMatch = ({ start, end }: TextMatch): TextMatch | undefined =>
    [...matchesIn(text.stored, pattern, { start, end })].find(
      (one) => one.start === start && one.end === end,
    );
  // If the stored text matches too, a backslash in the replacement is meant as an escape.
  const { escapes = 'auto', replacement } = wanted;
  const prefersStored = escapes === 'never' || (escapes === 'auto' && replacement.includes('\\'));
  const insertions: Insertion[] = [];
  let length = 0;
  for (const shown of text.matches(pattern)) {
    const match = (prefersStored && shown.view !== text.stored && storedMatch(shown)) || shown;
    const inserted = expandReplacement(wanted, replacement, match.found);
    insertions.push({ match, text: inserted });
    length += inserted.length;
    if (length > lengthMax) return { skipped: 'tooLarge' };
  }
  if (insertions.length > 0) return insertions;
  return hasAny(matchesIn(text.stored, pattern)) ? { skipped: 'escape' } : insertions;
}

/** Changes only the bytes of the matches, unless their key or value needs other quotes. */
export async function replaceInValue(
  wanted: Replacement,
  znode: SearchedZnode & { readonly data: Uint8Array },
  bytesMax: number,
): Promise<ReplacedValue> {
  const { escapes } = wanted;
  const { texts, encoding, flag } = await textsOf(znode, wanted);
  if (encoding === null) return { skipped: flag === 'isUndecoded' ? 'otherEncoding' : 'binary' };
  const text = texts[0]!;
  const insertions = withinLimit(
    () => insertionsIn(text, wanted, bytesMax),
    () => znode.path,
  );
  if ('skipped' in insertions) return insertions;
  const written = writeMatches(text, insertions, { escapes });
  if (written === null) return { skipped: 'escape' };
  const replaced = applyEdits(text.source, written.edits);
  // Half of a surrogate pair has no UTF-8 form.
  if (/\p{Cs}/u.test(replaced)) return { skipped: 'binary' };
  const bytes = encodeAs(replaced, encoding);
  if (bytes === null) return { skipped: 'encoding', lack: lackOf(replaced, encoding) };
  // The rest is the byte order mark. A character that has two codes would change outside the matches.
  const before = encodeAs(text.source, encoding);
  const markBytes = znode.data.length - (before?.length ?? 0);
  if (before === null || markBytes < 0 || Buffer.compare(before, znode.data.subarray(markBytes)) !== 0)
    return { skipped: 'binary' };
  const data = Buffer.concat([znode.data.subarray(0, markBytes), bytes]);
  const isEscaped = written.edits.some((edit, index) => edit.text !== insertions[index]!.text);
  return data.length > bytesMax ? { skipped: 'tooLarge' } : { data, misread: written.misread, isEscaped };
}
