import type { Planted, Tree } from '../../lens-tree';

/** Generates healthy trees of any size, each with the ways in which one reference between its znodes can break. */

/** Returns a number below `count`. */
export type Picker = (count: number) => number;

export interface Break {
  /** Replaces znodes. `undefined` deletes one. */
  readonly change: Readonly<Record<string, Tree[string] | undefined>>;
  /** One warning must contain all of these. */
  readonly names: readonly string[];
  readonly facts?: Readonly<Record<string, string>>;
}

export interface Generated {
  readonly tree: Tree;
  readonly breaks: Readonly<Record<string, Break>>;
}

export const times = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
export const merged = (trees: readonly Tree[]): Tree => Object.assign({}, ...trees) as Tree;
export const held = (data: Planted['data'], session = 0): Planted => ({ data, owner: BigInt(session + 1) });
export const persistent = (tree: Tree, path: string) => ({ [path]: { data: (tree[path] as Planted).data } });

export const changed = (tree: Tree, change: Break['change']): Tree =>
  Object.fromEntries(Object.entries({ ...tree, ...change }).filter(([, one]) => one !== undefined)) as Tree;
