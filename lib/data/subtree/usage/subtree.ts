import { isWithin, joinPath } from '@/lib/protocol/path';

/** The result of measuring a tree: exact totals for its largest subtrees, in bounded memory. */

export const measures = ['znodes', 'bytes', 'ephemerals'] as const;
/** `znodes` includes the subtree's root, and `bytes` counts values. */
export type Size = Record<(typeof measures)[number], number>;

export interface Subtree extends Size {
  name: string;
  /** Created in the 24 hours before the measurement. */
  newZnodes: number;
  newBytes: number;
  /** Znodes whose children could not be listed. */
  unreadable: number;
  /** The size of the root's own value. Null if the root was not read, because it only leads to visible znodes. */
  valueBytes: number | null;
  /** The newest mtime. */
  modifiedAt: number;
  /** The zxid of the last deletion if no write followed it, or else 0. `unknownZxid` if a part was not read. */
  deletionZxid: bigint;
  /** The number of children that the totals include. */
  childCount: number;
  /** May omit the smaller children. */
  children: Subtree[];
}

/** Later than every zxid. */
export const unknownZxid = 1n << 64n;

export interface LargeValue {
  readonly path: string;
  readonly bytes: number;
  readonly modifiedAt: number;
}

export interface WideParent {
  readonly path: string;
  readonly children: number;
  /** The size of the reply that lists the children. It is a lower bound while names are unread. */
  listBytes: number;
  unreadNames: number;
}

/** The largest items, largest first. Omitted items are at most as large as `floor`, which is 0 if there are none. */
export interface Ranking<Item> {
  readonly items: readonly Item[];
  readonly floor: number;
}

export interface TreeUsage {
  readonly path: string;
  readonly root: Subtree;
  readonly values: Ranking<LargeValue>;
  readonly parents: Ranking<WideParent>;
  /** Some writes, oldest first. They date deletions, of which a Stat has only the zxid. */
  readonly writes: readonly (readonly [zxid: bigint, at: number])[];
}

export const exceeds = (size: Size, floor: Size): boolean =>
  size.bytes > floor.bytes || size.znodes > floor.znodes || size.ephemerals > floor.ephemerals;

/** Returns the size that at most `count` of the sizes exceed in each measure. There must be more than `count`. */
export function floorOf(sizes: readonly Size[], count: number): Size {
  const values = new Float64Array(sizes.length);
  const floorIn = (measure: keyof Size): number => {
    for (let at = 0; at < sizes.length; at += 1) values[at] = sizes[at]![measure];
    return values.sort()[sizes.length - 1 - count]!;
  };
  return { znodes: floorIn('znodes'), bytes: floorIn('bytes'), ephemerals: floorIn('ephemerals') };
}

/** Returns the `count` largest in each measure, without ties at the end, and at least `count` in all. */
export function largest(all: Subtree[], count: number): { kept: Subtree[]; floor: Size | null } {
  if (all.length <= count) return { kept: all, floor: null };
  const floor = floorOf(all, count);
  const kept = all.filter((one) => exceeds(one, floor));
  for (let at = 0; kept.length < count; at += 1) if (!exceeds(all[at]!, floor)) kept.push(all[at]!);
  return { kept, floor };
}

/** Returns `absent` if the znode certainly did not exist, and `unknown` if the measurement omits it. */
export function subtreeAt({ path: top, root }: TreeUsage, path: string): Subtree | 'absent' | 'unknown' {
  if (!isWithin(path, top)) return 'unknown';
  let at = root;
  for (const name of path.slice(top.length).split('/')) {
    if (name === '') continue;
    const child = at.children.find((one) => one.name === name);
    if (child === undefined) return hasAllChildren(at) ? 'absent' : 'unknown';
    at = child;
  }
  return at;
}

export function hasAllChildren({ children, childCount, unreadable }: Subtree): boolean {
  if (children.length < childCount) return false;
  return unreadable === children.reduce((sum, child) => sum + child.unreadable, 0);
}

/** Returns a time since which nothing was created, written or deleted in the subtree, or null if there is none. */
export function unchangedSince({ writes }: TreeUsage, subtree: Subtree): number | null {
  const { deletionZxid, modifiedAt, unreadable } = subtree;
  if (unreadable > 0) return null;
  if (deletionZxid === 0n) return modifiedAt;
  const later = writes.find(([zxid]) => zxid >= deletionZxid);
  return later === undefined ? null : Math.max(modifiedAt, later[1]);
}

export interface IdleSubtree {
  readonly path: string;
  readonly subtree: Subtree;
  readonly since: number;
}

/** Returns the topmost known subtrees without a change since `before`. Ephemerals show that a subtree is in use. */
export function idleSubtrees(
  usage: TreeUsage,
  top: { readonly path: string; readonly subtree: Subtree },
  before: number,
  isCandidate: (path: string) => boolean,
): IdleSubtree[] {
  const found: IdleSubtree[] = [];
  const parents: (typeof top)[] = [];
  const visit = (subtree: Subtree, pathOf: () => string): void => {
    const since =
      subtree.modifiedAt < before && subtree.ephemerals === 0 ? unchangedSince(usage, subtree) : null;
    // Only the znodes that ZooKeeper creates itself have no mtime.
    const isIdle = since !== null && since > 0 && since < before;
    if (!isIdle && subtree.children.length === 0) return;
    const path = pathOf();
    if (isIdle && isCandidate(path)) found.push({ path, subtree, since });
    else parents.push({ path, subtree });
  };
  visit(top.subtree, () => top.path);
  for (const { path, subtree } of parents)
    for (const child of subtree.children) visit(child, () => joinPath(path, child.name));
  return found;
}

export interface OutlineRow {
  readonly subtree: Subtree;
  /** The index of the parent's row, or -1 for a child of the root. */
  readonly parent: number;
}

export interface OutlineLimits {
  /** The number of the largest children, and of the largest deeper subtrees, in each measure. */
  readonly children: number;
  readonly subtrees: number;
  /** The characters of all names. */
  readonly characters: number;
}

/** Lists the largest subtrees below a root, level by level. */
export function outline(root: Subtree, limits: OutlineLimits): OutlineRow[] {
  const top = largest(root.children, limits.children).kept;
  const deep = top.flatMap(({ children }) => children);
  for (const { children } of deep) for (const child of children) deep.push(child);
  const chosen = new Set(largest(deep, limits.subtrees).kept);
  const rows: OutlineRow[] = [];
  let characters = limits.characters;
  const add = (subtree: Subtree, parent: number): void => {
    if (subtree.name.length > characters) return;
    characters -= subtree.name.length;
    rows.push({ subtree, parent });
  };
  for (const child of [...top].sort((left, right) => right.znodes - left.znodes)) add(child, -1);
  for (const [index, { subtree }] of rows.entries())
    for (const child of subtree.children) if (chosen.has(child)) add(child, index);
  return rows;
}
