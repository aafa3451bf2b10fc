/** Keeps messages short enough to read on a phone. Their link leads to the rest. Pure. */

/** The cluster's name and the time come on top. */
export const textWordsMax = 32;

export const wordCount = (text: string): number => text.match(/\S+/g)?.length ?? 0;

/** Keeps whole sentences, unless even the first is too long. */
export function withinWords(text: string, max = textWordsMax): string {
  if (wordCount(text) <= max) return text;
  const start = new RegExp(`^\\s*(?:\\S+\\s+){${max}}`).exec(text)![0];
  const end = [...start.matchAll(/\.\s/g)].at(-1)?.index;
  return end === undefined ? `${start.trimEnd()} …` : start.slice(0, end);
}
