/** Which message a path holds. */
export interface Rule {
  readonly path: string;
  readonly message: string;
}

/** The rule that names the path most closely; of two alike, the later one. */
export function ruleFor<Any extends Rule>(rules: readonly Any[], path: string): Any | null {
  const names = namesOf(path);
  let [best, closeness] = [null as Any | null, -1];
  for (const rule of rules) {
    const wanted = namesOf(rule.path);
    const fits =
      wanted.length <= names.length && wanted.every((name, index) => name === '*' || name === names[index]);
    // A name counts more than a star, and a longer path more than any of its names.
    const own = 2 * wanted.length * 1_000 + wanted.filter((name) => name !== '*').length;
    if (fits && own >= closeness) [best, closeness] = [rule, own];
  }
  return best;
}

const namesOf = (path: string): string[] => path.split('/').filter((name) => name !== '');
