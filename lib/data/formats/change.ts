const isLowSurrogate = (unit = ''): boolean => /[\udc00-\udfff]/.test(unit);

/** The smallest range of the old text that must be replaced, and what replaces it. */
export function changeOf(old: string, text: string): [from: number, to: number, inserted: string] {
  const shorter = Math.min(old.length, text.length);
  let from = 0;
  let kept = 0;
  while (from < shorter && old[from] === text[from]) from += 1;
  if (from > 0 && isLowSurrogate(old[from])) from -= 1;
  while (from + kept < shorter && old.at(-1 - kept) === text.at(-1 - kept)) kept += 1;
  if (isLowSurrogate(old[old.length - kept])) kept -= 1;
  return [from, old.length - kept, text.slice(from, text.length - kept)];
}
