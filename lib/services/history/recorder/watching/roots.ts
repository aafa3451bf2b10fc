import { isIgnored } from '@/lib/api/ignored-paths';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchLimits } from '@/lib/api/watch-modes';
import { minuteMs } from '@/lib/base/duration';
import { reaches, type HistoryRoot } from '@/lib/data/history/reader';
import { ancestorPaths } from '@/lib/protocol/path';

/** Which znodes a watch recorder covers, and which of them fit its limits. Paths are relative to the chroot. Pure. */

export interface WatchRoot extends HistoryRoot {
  /** A subtree of the recorder, which an operator chose. The limits apply to users' watches. */
  readonly isUnlimited: boolean;
}

export type Excess = Omit<NonNullable<SavedWatch['leavesOut']>, 'what'>;

const hiddenMax = 1_000;

/** A time in which the events of a root were lost. */
export interface Gap {
  fromMs: number;
  /** A znode with a later zxid may have changed in it. */
  readonly zxid: bigint;
  /** The known tree had all znodes of the root when it began, except these and their descendants. */
  readonly wasWhole: boolean;
  readonly hidden: ReadonlySet<string>;
  /** Something has changed in it, or may have. */
  hasTraces: boolean;
}

export const rootKey = ({ path, depth, isUnlimited, ignored = [] }: WatchRoot): string =>
  [`${isUnlimited} ${depth} ${path}`, ...ignored].join('\0');

/**
 * WatchRecorder defines the terms. A root is in one of these states:
 *
 * - Starting (not `isLoaded`): its first scan fills the known tree. Only events are changes. With `blindSinceMs`, the history
 *   has a gap until then, but no old states to compare. Then it is live.
 * - Live (`isActive`, no `gap`): each event waits in its queue until the znode is read.
 * - Behind (`lapse`): its events are lost, because its queue overflowed, or a connection or a watch has ended.
 * - Comparing (`compared`): its scan records the net changes, and then the gap. Events count again, so it ends live,
 *   or behind if its queue has overflowed once more.
 * - Unwanted (not `isWanted`): nobody watches it any more. It starts no scan, and waits for its removal.
 */
export class Root implements WatchRoot {
  readonly path: string;
  readonly depth: number;
  readonly isUnlimited: boolean;
  readonly ignored: readonly string[];
  isWanted = true;
  /** It has been read once, so later differences are changes. */
  isLoaded = false;
  /** The known tree has all its readable znodes. So one that it lacks did not exist. */
  isComplete = false;
  /** It has been scanned on this connection, and the history has the result. */
  isActive = false;
  /** Setting this during a scan begins the scan again. */
  needsScan = true;
  isScanning = false;
  /** The gap in which its events are being lost, and the one that its scan is closing. */
  lapse: Gap | null = null;
  compared: Gap | null = null;
  /** The start of a gap that cannot be compared, because the known tree lacks the root. */
  blindSinceMs: number | null = null;
  behindSinceMs: number | null = null;
  /** The monotonic time until which its last flood postpones its scan. */
  restsUntilMs = -Infinity;
  /** The known znodes that its scan has not found yet. */
  readonly unseen = new Set<string>();
  /** Otherwise each of its znodes has one-time watches, unless a recursive watch above covers it. */
  isRecursive = false;
  excess: Excess | null = null;
  /** The size of each value that counts toward its limit. */
  readonly sizes = new Map<string, number>();
  bytes = 0;
  /** Znodes that the console may not read. */
  readonly hidden = new Set<string>();
  /** The znodes that were read for it, by the second. */
  private readonly reads = new Map<number, number>();

  constructor({ path, depth, isUnlimited, ignored = [] }: WatchRoot) {
    this.path = path;
    this.depth = depth;
    this.isUnlimited = isUnlimited;
    this.ignored = ignored;
  }

  get gap(): Gap | null {
    return this.compared ?? this.lapse;
  }

  covers(path: string): boolean {
    return reaches(this, path) && !isIgnored(this.ignored, path);
  }

  countReads(count: number, nowMs: number): void {
    const secondMs = nowMs - (nowMs % 1_000);
    if (!this.reads.has(secondMs)) this.readsPerMinute(nowMs);
    this.reads.set(secondMs, (this.reads.get(secondMs) ?? 0) + count);
  }

  readsPerMinute(nowMs: number): number {
    for (const atMs of this.reads.keys()) if (Math.abs(nowMs - atMs) > minuteMs) this.reads.delete(atMs);
    return this.reads.values().reduce((sum, count) => sum + count, 0);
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
  /**
   * On ClickHouse Keeper, a `cversion` also counts the writes of children. So a short-lived child can go unnoticed there
   * while its siblings change.
   */
  isKeeper = false;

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
    return this.above(path).filter((root) => root.covers(path));
  }

  coveringChildren(path: string): Root[] {
    return this.covering(path).filter((root) => root.depth > (root.path === path ? 0 : 1));
  }

  /** Whether the znode is in a subtree of the recorder. */
  isRecorded(path: string): boolean {
    return this.above(path).some(({ isUnlimited }) => isUnlimited);
  }

  beginGap(root: Root, fromMs: number, zxid: bigint): void {
    const wasWhole = root.isLoaded && this.isWhole(root);
    root.lapse ??= { fromMs, zxid, wasWhole, hidden: new Set(root.hidden), hasTraces: false };
  }

  /** Such a znode must get no one-time watch, because 3.8 keeps only one mode for each path. */
  hasRecursiveWatch(path: string): boolean {
    return this.above(path).some(({ isRecursive }) => isRecursive);
  }

  /** Whether new children of the znode can only be found by listing them. */
  needsList(path: string): boolean {
    return !this.hasRecursiveWatch(path) && this.coveringChildren(path).length > 0;
  }

  /** Whether the known tree has all of the root's znodes, perhaps for another root. */
  isWhole(root: Root): boolean {
    const holdsAll = (one: Root): boolean => one.isComplete && one.depth > 1 && one.ignored.length === 0;
    return root.isComplete || this.above(root.path).some(holdsAll);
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
