import { wordsOf } from '@/lib/base/matches-words';
import { readableName } from '@/lib/base/readable-names';
import { wholeHostOf } from './registry-filter';

/** Ranks names by how well they match a typed text. */

/** Such a name repeats its service and many parameters, so it would match almost any text. */
export const isUrlName = (name: string): boolean => /^[\w+.-]+%3A%2F%2F/i.test(name);

/**
 * The best first. The class of a Java name, such as `Stock` in `com.shop.Stock`, counts as a name of its own. The last
 * two ranks are for names that have the text's words, but not the text as it was typed.
 */
export const nameRanks = { whole: 0, start: 1, part: 2, package: 3, words: 4, wordsInPackage: 5 } as const;

/** A whole IP address does not match a longer one. */
function finderOf(wanted: string): (lower: string) => boolean {
  const isAddress = wholeHostOf(wanted) === wanted;
  return (lower) => {
    const at = lower.indexOf(wanted);
    return at >= 0 && !(isAddress && /\d/.test(lower.charAt(at - 1) + lower.charAt(at + wanted.length)));
  };
}

/** Returns a function that gives the rank of a name, or null if it lacks a word of the text. Case is ignored. */
export function nameRanker(text: string): (name: string) => number | null {
  const wanted = text.toLowerCase();
  const finders = wordsOf(wanted).map(finderOf);
  const hasWords = (lower: string): boolean => finders.every((has) => has(lower));
  return (stored) => {
    if (stored.includes('%') && isUrlName(stored)) return null;
    const name = stored.includes('%') ? readableName(stored) : stored;
    const lower = name.toLowerCase();
    if (!hasWords(lower)) return null;
    const own = /\.([A-Z][\w$]*)$/.exec(name)?.[1]?.toLowerCase() ?? lower;
    if (!lower.includes(wanted)) return hasWords(own) ? nameRanks.words : nameRanks.wordsInPackage;
    if (lower === wanted || own === wanted) return nameRanks.whole;
    if (own.startsWith(wanted)) return nameRanks.start;
    return own.includes(wanted) ? nameRanks.part : nameRanks.package;
  };
}
