import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchLimits } from '@/lib/api/watch-modes';
import { reaches, type HistoryRoot } from '@/lib/data/history/reader';
import { ancestorPaths, joinPath } from '@/lib/protocol/path';

/** Which znodes a watch recorder covers, and which of them fit its limits. Paths are relative to the chroot. Pure. */

export interface WatchRoot extends HistoryRoot {
  /** A subtree of the recorder, which an operator chose. The limits apply to users' watches. */
  readonly isUnlimited: boolean;
}

export type Excess = Omit<NonNullable<SavedWatch['leavesOut']>, 'what'>;

const hiddenMax = 1_000;

export const rootKey = ({ path, depth, isUnlimited }: WatchRoot): string => `${isUnlimited} ${depth} ${path}`;

export class Root implements WatchRoot {
  readonly path: string;
  readonly depth: number;
  readonly isUnlimited: boolean;
  /** It has been read once, so later differences are changes. */
  isLoaded = false;
  /** The known tree has all its readable znodes. So one that it lacks did not exist. */
  isComplete = false;
  needsScan = true;
  /** Set while its events are lost: it was set aside in a flood, or a recursive watch that it relied on has ended. */
  lapse: { readonly fromMs: number; readonly zxid: bigint } | null = null;
  /** Otherwise each of its znodes has one-time watches, unless a recursive watch above covers it. */
  isRecursive = false;
  excess: Excess | null = null;
  /** The size of each value that counts toward its limit. */
  readonly sizes = new Map<string, number>();
  bytes = 0;
  /** Znodes that the console may not read. */
  readonly hidden = new Set<string>();

  constructor({ path, depth, isUnlimited }: WatchRoot) {
    this.path = path;
    this.depth = depth;
    this.isUnlimited = isUnlimited;
  }

  get isDenied(): boolean {
    return this.hidden.has(this.path);
  }

  exceed(excess: Excess): void {
    this.excess ??= excess;
    this.isComplete = false;
  }
}

export class Roots {
  private readonly byPath = new Map<string, Root[]>();
  /** A znode counts once for each root that has it. */
  private znodes = 0;
  private bytes = 0;
  /** The members have no recursive watches. */
  isOneTime = false;

  get all(): Root[] {
    return [...this.byPath.values()].flat();
  }

  find(wanted: WatchRoot): Root | undefined {
    return this.byPath.get(wanted.path)?.find((root) => rootKey(root) === rootKey(wanted));
  }

  add(wanted: WatchRoot): Root {
    const known = this.find(wanted);
    if (known !== undefined) return known;
    const root = new Root(wanted);
    this.byPath.set(root.path, [...(this.byPath.get(root.path) ?? []), root]);
    return root;
  }

  remove(root: Root): void {
    const others = this.byPath.get(root.path)!.filter((one) => one !== root);
    if (others.length === 0) this.byPath.delete(root.path);
    else this.byPath.set(root.path, others);
    this.znodes -= root.sizes.size;
    this.bytes -= root.bytes;
  }

  private above(path: string): Root[] {
    return [...ancestorPaths(path), path].flatMap((one) => this.byPath.get(one) ?? []);
  }

  covering(path: string): Root[] {
    return this.above(path).filter((root) => reaches(root, path));
  }

  /** Such a znode must get no one-time watch, because 3.8 keeps only one mode for each path. */
  hasRecursiveWatch(path: string): boolean {
    return this.above(path).some(({ isRecursive }) => isRecursive);
  }

  /** Whether new children of the znode can only be found by listing them. */
  needsList(path: string): boolean {
    return !this.hasRecursiveWatch(path) && this.covering(joinPath(path, 'child')).length > 0;
  }

  /** Whether the known tree has all of the root's znodes, perhaps for another root. */
  isWhole(root: Root): boolean {
    return root.isComplete || this.above(root.path).some(({ isComplete, depth }) => isComplete && depth > 1);
  }

  holds(path: string): boolean {
    return this.covering(path).some((root) => root.isUnlimited || root.sizes.has(path));
  }

  /** Returns the limit that this many more znodes and bytes would exceed. */
  excessOf(root: Root, znodes: number, bytes: number): Excess | null {
    const own = this.hasRecursiveWatch(root.path) ? watchLimits.znodes : watchLimits.oneTimeZnodes;
    const shared = this.isOneTime ? watchLimits.oneTimeClusterZnodes : watchLimits.clusterZnodes;
    if (root.sizes.size + znodes > own) return { limit: own, unit: 'znodes', isShared: false };
    if (root.bytes + bytes > watchLimits.bytes)
      return { limit: watchLimits.bytes, unit: 'bytes', isShared: false };
    if (this.znodes + znodes > shared) return { limit: shared, unit: 'znodes', isShared: true };
    if (this.bytes + bytes <= watchLimits.clusterBytes) return null;
    return { limit: watchLimits.clusterBytes, unit: 'bytes', isShared: true };
  }

  /** Counts a znode for a root. Returns false if it does not fit. */
  admit(root: Root, path: string, bytes: number): boolean {
    if (root.isUnlimited) return true;
    this.release(root, path);
    const excess = this.excessOf(root, 1, bytes);
    if (excess !== null) {
      root.exceed(excess);
      return false;
    }
    root.sizes.set(path, bytes);
    root.bytes += bytes;
    this.znodes += 1;
    this.bytes += bytes;
    return true;
  }

  private release(root: Root, path: string): void {
    const bytes = root.sizes.get(path);
    if (bytes === undefined) return;
    root.sizes.delete(path);
    root.bytes -= bytes;
    this.znodes -= 1;
    this.bytes -= bytes;
  }

  /** Notes what a read has found: the size of a value, or none. Returns whether the known tree is to have the znode. */
  update(path: string, found: number | null | 'hidden'): boolean {
    for (const root of this.covering(path)) {
      if (typeof found === 'number') this.admit(root, path, found);
      else this.release(root, path);
      if (found === 'hidden' && path === root.path && !root.isUnlimited) root.isComplete = false;
      // Nothing below it was read while it was hidden.
      if (found !== 'hidden' && root.hidden.delete(path) && found !== null) root.needsScan = true;
      if (found === 'hidden' && !root.isUnlimited && (root.hidden.size < hiddenMax || path === root.path))
        root.hidden.add(path);
    }
    return found !== null && this.holds(path);
  }
}
