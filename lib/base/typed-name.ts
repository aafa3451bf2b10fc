import { hiddenParts } from './visible-name';

/** Confirms a deletion by a name that may have characters which nobody can see or type. */

const plain = (text: string): string =>
  text
    .replace(/\s/g, ' ')
    .replace(/[\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]/gu, '')
    .replace(/ +/g, ' ')
    .trim()
    .normalize();

const typedLengthMax = 20;

/** Returns the name without its invisible characters. Returns null if it is empty, long or encoded, or if a letter misleads. */
export function nameToType(name: string): string | null {
  const text = plain(name);
  if (text.length > typedLengthMax || /%[\da-f]{2}/i.test(text)) return null;
  return text === '' || hiddenParts(text).length > 0 ? null : text;
}

/** Also accepts the pasted original. */
export const confirms = (typed: string, expected: string): boolean => plain(typed) === plain(expected);
