import { pathNames } from '@/lib/protocol/path';

/** Settings for a path and its subtree, in which `*` matches any one name. */

/** Returns a function that finds the rule for a path. The longest wins, then the one with fewer `*`, then the later. */
export function ruleFinder<Rule extends { readonly path: string }>(
  rules: readonly Rule[],
): (path: string) => Rule | null {
  if (rules.length === 0) return () => null;
  const ordered = rules
    .map((rule) => {
      const wanted = pathNames(rule.path);
      return { rule, wanted, wildcards: wanted.filter((name) => name === '*').length };
    })
    .reverse()
    .sort((one, other) => other.wanted.length - one.wanted.length || one.wildcards - other.wildcards);
  return (path) => {
    const names = pathNames(path);
    const fits = (name: string, at: number): boolean =>
      name === names[at] || (name === '*' && at < names.length);
    return ordered.find(({ wanted }) => wanted.every(fits))?.rule ?? null;
  };
}
