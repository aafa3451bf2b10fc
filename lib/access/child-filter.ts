import { intersectNames, type NamePattern, type NamePrefix } from './path-pattern';

/** Selects some of a znode's children, by their whole names or by prefixes. Null represents all children. */
export class ChildFilter {
  private readonly literals: ReadonlySet<string>;
  readonly prefixes: readonly string[];

  constructor(patterns: readonly (string | NamePrefix)[]) {
    this.literals = new Set(patterns.filter((name) => typeof name === 'string'));
    this.prefixes = [...new Set(patterns.flatMap((name) => (typeof name === 'string' ? [] : name.prefix)))];
  }

  /** Returns the union of the patterns, or null if one of them matches any name. */
  static of(patterns: readonly (NamePattern | undefined)[]): ChildFilter | null {
    if (patterns.includes(null)) return null;
    return new ChildFilter(patterns.filter((name) => name !== undefined && name !== null));
  }

  /** All names that it selects, or null if it has a prefix, so that only the parent's list shows them. */
  get exactNames(): readonly string[] | null {
    return this.prefixes.length === 0 ? this.literalNames : null;
  }

  /** The names that it selects without a prefix. */
  get literalNames(): readonly string[] {
    return [...this.literals];
  }

  get isEmpty(): boolean {
    return this.literals.size === 0 && this.prefixes.length === 0;
  }

  has(name: string): boolean {
    return this.literals.has(name) || this.prefixes.some((prefix) => name.startsWith(prefix));
  }

  intersect(other: ChildFilter): ChildFilter {
    const names = [...this.literals, ...other.literals].filter((name) => this.has(name) && other.has(name));
    const prefixes = this.prefixes.flatMap((own) =>
      other.prefixes.flatMap((prefix) => intersectNames({ prefix: own }, { prefix }) ?? []),
    );
    return new ChildFilter([...names, ...prefixes]);
  }
}
