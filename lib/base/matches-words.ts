/** Splits a filter at any white space, including the full-width space of Chinese input. */
export const wordsOf = (filter: string): string[] => [...new Set(filter.match(/\S+/g))];

/** Whatever has all words of the filter also has this one, so it can narrow a search that takes only one text. */
export const longestWordOf = (filter: string): string =>
  wordsOf(filter).sort((one, other) => other.length - one.length)[0] ?? filter;

/** Returns a test for texts that contain every word of a filter, ignoring case. */
export function matchesWords(filter: string): (text: string) => boolean {
  const words = wordsOf(filter.toLowerCase());
  return (text) => {
    const lower = text.toLowerCase();
    return words.every((word) => lower.includes(word));
  };
}
