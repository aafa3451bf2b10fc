import { readableName } from './readable-names';
import { wholeHostOf } from './registry-filter';

/** Ranks names by how well they match a typed text. */

/** Such a name repeats its service and many parameters, so it would match almost any text. */
export const isUrlName = (name: string): boolean => /^[\w+.-]+%3A%2F%2F/i.test(name);

/** The best first. The class of a Java name, such as `Stock` in `com.shop.Stock`, counts as a name of its own. */
export const nameRanks = { whole: 0, start: 1, part: 2, package: 3 } as const;

/** Returns a function that gives the rank of a name, or null if it does not match. Case is ignored. */
export function nameRanker(text: string): (name: string) => number | null {
  const wanted = text.toLowerCase();
  const isAddress = wholeHostOf(wanted) === wanted;
  return (stored) => {
    if (stored.includes('%') && isUrlName(stored)) return null;
    const name = stored.includes('%') ? readableName(stored) : stored;
    const lower = name.toLowerCase();
    const at = lower.indexOf(wanted);
    if (at < 0) return null;
    if (isAddress && /\d/.test(lower.charAt(at - 1) + lower.charAt(at + wanted.length))) return null;
    const own = /\.([A-Z][\w$]*)$/.exec(name)?.[1]?.toLowerCase() ?? lower;
    if (lower === wanted || own === wanted) return nameRanks.whole;
    if (own.startsWith(wanted)) return nameRanks.start;
    return own.includes(wanted) ? nameRanks.part : nameRanks.package;
  };
}
