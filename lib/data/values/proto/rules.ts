import { pathNames } from '@/lib/protocol/path';

export interface Rule {
  readonly path: string;
  readonly message: string;
}

/** Returns the most specific matching rule. On a tie, the later one wins. */
export function ruleFor<Any extends Rule>(rules: readonly Any[], path: string): Any | null {
  const names = pathNames(path);
  let best = null as Any | null;
  let bestScore = -1;
  for (const rule of rules) {
    const wanted = pathNames(rule.path);
    const fits =
      wanted.length <= names.length && wanted.every((name, index) => name === '*' || name === names[index]);
    // A longer path always wins. At equal length, fewer wildcards win.
    const score = 2 * wanted.length * 1_000 + wanted.filter((name) => name !== '*').length;
    if (fits && score >= bestScore) {
      best = rule;
      bestScore = score;
    }
  }
  return best;
}
