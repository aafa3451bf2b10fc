/** Cyrillic and Greek letters that look like Latin ones. */
const lookAlike = '[аеорсухіјѕАВЕКМНОРСТХІЈЅοΑΒΕΖΗΙΚΜΝΟΡΤΥΧ]';

/**
 * Characters that can make one name look like another: invisible ones, unusual spaces, bidirectional overrides, spaces
 * in a row or at either end of a name, and foreign letters in a Latin word. Scripts and emoji need joiners, tags and variation
 * selectors, so these count only after Latin text.
 */
const hiddenCharacters = [
  /^ +| +$| {2,}|[\p{Cc}\p{Zl}\p{Zp}]|(?! )\p{Zs}|(?!\u200c|\u200d|[\u{e0020}-\u{e007f}])\p{Cf}/u.source,
  /(?<=^|[a-zA-Z/_.-])\p{Default_Ignorable_Code_Point}/u.source,
  `(?<=[a-zA-Z])${lookAlike}|${lookAlike}(?=[a-zA-Z])`,
].join('|');
const hiddenInName = new RegExp(hiddenCharacters, 'gu');
// The space in “/from → /to” belongs to neither path.
const hiddenInPath = new RegExp(`(?<=/) +|(?<! →) +(?=/)|${hiddenCharacters}`, 'gu');

/** `code` stands for the characters from `index` to `end`. It is only inserted if there are none. */
export interface HiddenPart {
  readonly index: number;
  readonly end: number;
  readonly code: string;
}

/** Returns a code such as `U+202E`, or one ␣ for each space. */
function hiddenCode(found: string): string {
  if (found.startsWith(' ')) return '␣'.repeat(found.length);
  return `U+${found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Keyboards type `é` as one character. A word that has it as two, as file names on macOS do, looks the same. */
function unnormalizedWords(text: string): HiddenPart[] {
  if (text.normalize() === text) return [];
  return [...text.matchAll(/[^\s/]+/g)].flatMap(({ 0: word, index }) => {
    if (word.normalize() === word) return [];
    const end = index + word.length;
    return { index: end, end, code: word.normalize('NFD') === word ? '[NFD]' : '[not NFC]' };
  });
}

/** Finds what a reader cannot see in a znode's name or path, in the order of the text. */
export function hiddenParts(text: string): HiddenPart[] {
  const pattern = text.startsWith('/') ? hiddenInPath : hiddenInName;
  const characters = [...text.matchAll(pattern)].map(({ 0: found, index }) => ({
    index,
    end: index + found.length,
    code: hiddenCode(found),
  }));
  return [...unnormalizedWords(text), ...characters].sort((a, b) => a.index - b.index);
}

/** Makes the hidden characters of a znode's name or path visible. */
export function visibleName(text: string): string {
  const parts = hiddenParts(text);
  const shown = parts.map(({ index, code }, at) => text.slice(parts[at - 1]?.end ?? 0, index) + code);
  return shown.join('') + text.slice(parts.at(-1)?.end ?? 0);
}
