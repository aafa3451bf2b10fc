import { storeInstead } from '../imported';

/** What JSON and YAML say, with the line of each thing and each value as it is written: `1.10` is no number here. */

export type Tree = Leaf | List | Branch;

export interface Leaf {
  readonly kind: 'leaf';
  /** Null for JSON's and YAML's null. */
  readonly value: string | Buffer | null;
  readonly line: number;
}

export interface List {
  readonly kind: 'list';
  readonly items: readonly Tree[];
  readonly line: number;
}

export interface Branch {
  readonly kind: 'branch';
  /** In the order of the file. */
  readonly entries: ReadonlyMap<string, Entry>;
  readonly line: number;
}

export interface Entry {
  readonly value: Tree;
  readonly line: number;
}

/** Programs take the last of two, or refuse both. */
export function requireNewKey(entries: ReadonlyMap<string, Entry>, key: string, line: number): void {
  const earlier = entries.get(key);
  if (earlier === undefined) return;
  throw storeInstead(
    `the key ${JSON.stringify(key.slice(0, 200))} is there twice, first in line ${earlier.line}`,
    line,
  );
}
