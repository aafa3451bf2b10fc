import { storeInsteadError } from '../imported';

/** A parsed JSON or YAML value with line numbers. Scalars stay as they are written, so `1.10` is not a number. */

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
  /** In file order. */
  readonly entries: ReadonlyMap<string, Entry>;
  readonly line: number;
}

export interface Entry {
  readonly value: Tree;
  readonly line: number;
}

/** Rejects a duplicate key: some parsers take the last one, and others fail. */
export function requireNewKey(entries: ReadonlyMap<string, Entry>, key: string, line: number): void {
  const earlier = entries.get(key);
  if (earlier === undefined) return;
  throw storeInsteadError(
    `the key ${JSON.stringify(key.slice(0, 200))} appears twice, first in line ${earlier.line}`,
    line,
  );
}
