import { detached } from '@/lib/base/detached';
import { dayMs } from '@/lib/base/duration';
import { isEphemeral } from '@/lib/protocol/owners';
import { nodeName, parentPath } from '@/lib/protocol/path';
import type { WalkedZnode } from '../walk';
import {
  exceeds,
  floorOf,
  largest,
  unknownZxid,
  type LargeValue,
  type Ranking,
  type Size,
  type Subtree,
  type TreeUsage,
  type WideParent,
} from './subtree';

/**
 * Adds up a walk. A subtree is open until as many children have been closed as its Stat announced. It is then added to
 * its parent, and kept only if it is among the largest. Memory therefore does not depend on the size of the tree.
 */

export interface FoldLimits {
  /** The root keeps all of its children up to this number. */
  readonly rootChildren: number;
  /** Any other parent keeps at least this many of its largest children, and at most four times as many. */
  readonly children: number;
  /** At least this many of the largest deeper subtrees are kept, and at most about six times as many. */
  readonly subtrees: number;
  /** The length of the lists of values and parents. */
  readonly ranked: number;
}

const defaultLimits: FoldLimits = { rootChildren: 200_000, children: 500, subtrees: 5_000, ranked: 1_000 };

/** The reply's header, the list's length and the Stat. */
const emptyListBytes = 16 + 4 + 68;
/** A name's length field, and its shortest text. */
const nameBytesMin = 4 + 1;
/** One write per day is kept. The last entry covers all earlier days. */
const datedDays = 1_100;
const noFloor: Size = { znodes: -1, bytes: -1, ephemerals: -1 };
/** Shared by all leaves, and never changed. */
const noChildren: Subtree[] = [];

function emptySubtree(children: Subtree[]): Subtree {
  return {
    name: '',
    znodes: 0,
    bytes: 0,
    ephemerals: 0,
    newZnodes: 0,
    newBytes: 0,
    unreadable: 0,
    valueBytes: null,
    modifiedAt: 0,
    deletionZxid: 0n,
    childCount: 0,
    children,
  };
}

function addTotals(to: Subtree, from: Subtree): void {
  to.znodes += from.znodes;
  to.bytes += from.bytes;
  to.ephemerals += from.ephemerals;
  to.newZnodes += from.newZnodes;
  to.newBytes += from.newBytes;
  to.unreadable += from.unreadable;
  if (from.modifiedAt > to.modifiedAt) to.modifiedAt = from.modifiedAt;
}

class Ranker<Item> {
  private items: Item[] = [];
  /** Only larger items can still enter. */
  floor = 0;

  constructor(
    private readonly count: number,
    private readonly sizeOf: (item: Item) => number,
  ) {}

  add(item: Item): void {
    if (this.items.push(item) >= 2 * this.count) this.ranking();
  }

  ranking(): Ranking<Item> {
    const { items, count, sizeOf } = this;
    items.sort((left, right) => sizeOf(right) - sizeOf(left));
    if (items.length > count) this.floor = sizeOf(items[count]!);
    this.items = items.slice(0, count);
    return { items: [...this.items], floor: this.floor };
  }
}

class OpenSubtree {
  readonly subtree = emptySubtree([]);
  /** The part of a child's path before its last slash. */
  readonly prefix: string;
  readonly prefixBytes: number;
  /** The children that are not closed yet. Infinite if their number is unknown. */
  pending = Infinity;
  /** The newest mzxid, and the newest mzxid or pzxid. */
  writeZxid = 0n;
  lastZxid = 0n;
  /** A child must exceed this to be kept. */
  floor = noFloor;
  list: WideParent | null = null;

  constructor(
    readonly path: string,
    readonly parent: OpenSubtree | null,
    public childrenMax: number,
  ) {
    this.prefix = path === '/' ? '' : path;
    this.prefixBytes = Buffer.byteLength(this.prefix);
  }
}

export class UsageFold {
  /** Parents come before their children. */
  private readonly open = new Map<string, OpenSubtree>();
  private readonly root: OpenSubtree;
  /** The parent of the previous znode, which is usually that of the next one too. */
  private current: OpenSubtree;
  /** The totals of the znode that is being added, reused so that most znodes allocate nothing. */
  private readonly own = emptySubtree(noChildren);
  private readonly values: Ranker<LargeValue>;
  private readonly parents: Ranker<WideParent>;
  private readonly writeZxids = new Array<bigint>(datedDays).fill(0n);
  private readonly writeTimes = new Float64Array(datedDays);
  /** A subtree below the root's children must exceed this to be kept. */
  private floor = noFloor;
  /** An upper bound of the number of those subtrees. */
  private keptCount = 0;
  znodes = 0;
  /** The totals of the root alone. */
  rootZnode: Readonly<Subtree> = emptySubtree(noChildren);

  /** `now` is the time that the tree reflects. */
  constructor(
    path: string,
    private readonly now: number,
    private readonly limits = defaultLimits,
  ) {
    this.root = this.current = new OpenSubtree(path, null, limits.rootChildren);
    this.open.set(path, this.root);
    this.values = new Ranker(limits.ranked, ({ bytes }) => bytes);
    this.parents = new Ranker(limits.ranked, ({ children }) => children);
  }

  add(nodes: readonly Pick<WalkedZnode, 'path' | 'stat' | 'readable'>[]): void {
    for (const node of nodes) this.addZnode(node);
    this.znodes += nodes.length;
  }

  private addZnode({ path, stat, readable }: Pick<WalkedZnode, 'path' | 'stat' | 'readable'>): void {
    const { own } = this;
    const bytes = stat?.dataLength ?? 0;
    const children = stat?.numChildren ?? 0;
    const isNew = stat !== null && Number(stat.ctime) > this.now - dayMs;
    const writeZxid = stat?.mzxid ?? 0n;
    const lastZxid = stat === null || stat.pzxid <= stat.mzxid ? writeZxid : stat.pzxid;
    own.znodes = 1;
    own.bytes = own.valueBytes = bytes;
    own.ephemerals = stat !== null && stat.ephemeralOwner !== 0n && isEphemeral(stat.ephemeralOwner) ? 1 : 0;
    own.newZnodes = isNew ? 1 : 0;
    own.newBytes = isNew ? bytes : 0;
    own.unreadable = readable ? 0 : 1;
    own.modifiedAt = stat === null ? 0 : Number(stat.mtime);
    this.noteWrite(writeZxid, own.modifiedAt);
    if (bytes > this.values.floor)
      this.values.add({ path: detached(path), bytes, modifiedAt: own.modifiedAt });
    let list: WideParent | null = null;
    if (children > this.parents.floor) {
      const listBytes = emptyListBytes + children * nameBytesMin;
      this.parents.add((list = { path: detached(path), children, listBytes, unreadNames: children }));
    }

    const parent = path === this.root.path ? null : this.parentOf(path);
    if (parent !== null) this.noteChild(parent, path);
    const pending = readable ? children : 0;
    if (parent !== null && pending === 0) {
      this.merge(parent, path, own, writeZxid, lastZxid);
      return this.closeFinished(parent);
    }
    if (parent === null) this.rootZnode = { ...own };
    const opened = parent === null ? this.root : this.openBelow(parent, path);
    addTotals(opened.subtree, own);
    opened.subtree.valueBytes = bytes;
    opened.pending = pending;
    opened.writeZxid = writeZxid;
    opened.lastZxid = lastZxid;
    opened.list = list;
    this.current = opened;
  }

  private noteWrite(zxid: bigint, at: number): void {
    const day = Math.min(datedDays - 1, Math.max(0, Math.floor((this.now - at) / dayMs)));
    if (zxid <= this.writeZxids[day]!) return;
    this.writeZxids[day] = zxid;
    this.writeTimes[day] = at;
  }

  private noteChild({ subtree, list, prefixBytes }: OpenSubtree, path: string): void {
    subtree.childCount += 1;
    if (list === null) return;
    // The slash and the first byte of the name are not added.
    list.listBytes += Buffer.byteLength(path) - prefixBytes - 2;
    list.unreadNames -= 1;
  }

  private parentOf(path: string): OpenSubtree {
    const { prefix } = this.current;
    if (path.lastIndexOf('/') === prefix.length && path.startsWith(prefix)) return this.current;
    // A walk omits the ancestors that only lead to a user's visible znodes.
    const omitted: string[] = [];
    let at = parentPath(path);
    let parent = this.open.get(at);
    for (; parent === undefined; parent = this.open.get((at = parentPath(at)))) {
      if (at === '/') throw new Error(`${path} is not below ${this.root.path}`);
      omitted.push(at);
    }
    for (const ancestor of omitted.reverse()) {
      this.noteChild(parent, ancestor);
      parent = this.openBelow(parent, ancestor);
    }
    return (this.current = parent);
  }

  private openBelow(parent: OpenSubtree, path: string): OpenSubtree {
    const opened = new OpenSubtree(path, parent, 4 * this.limits.children);
    this.open.set(path, opened);
    return opened;
  }

  private closeFinished(from: OpenSubtree): void {
    for (let at = from; at.pending === 0 && at.parent !== null; at = at.parent) this.close(at, at.parent);
  }

  private close(closed: OpenSubtree, parent: OpenSubtree): void {
    this.open.delete(closed.path);
    this.current = parent;
    const lastZxid = closed.pending === 0 ? closed.lastZxid : unknownZxid;
    this.merge(parent, closed.path, closed.subtree, closed.writeZxid, lastZxid);
  }

  private merge(
    parent: OpenSubtree,
    path: string,
    child: Subtree,
    writeZxid: bigint,
    lastZxid: bigint,
  ): void {
    const { subtree } = parent;
    addTotals(subtree, child);
    parent.pending -= 1;
    if (writeZxid > parent.writeZxid) parent.writeZxid = writeZxid;
    if (lastZxid > parent.lastZxid) parent.lastZxid = lastZxid;
    const isDeep = parent !== this.root;
    if (!exceeds(child, parent.floor) || (isDeep && !exceeds(child, this.floor))) return;
    const kept = child === this.own ? { ...child } : child;
    kept.name = detached(nodeName(path));
    kept.deletionZxid = lastZxid > writeZxid ? lastZxid : 0n;
    if (subtree.children.push(kept) > parent.childrenMax) {
      const trimmed = largest(subtree.children, this.limits.children);
      subtree.children = trimmed.kept;
      parent.floor = trimmed.floor ?? parent.floor;
      parent.childrenMax = 4 * this.limits.children;
    }
    if (isDeep && (this.keptCount += 1) > 6 * this.limits.subtrees) this.prune();
  }

  /** Raises the floor. No subtree is larger than its parent, so the ancestors of a kept subtree are kept too. */
  private prune(): void {
    const parents = [...this.open.values()].flatMap(({ subtree, parent }) =>
      parent === null ? subtree.children.filter(({ children }) => children.length > 0) : subtree,
    );
    const deep: Subtree[] = [];
    for (const parent of parents)
      for (const child of parent.children) {
        deep.push(child);
        if (child.children.length > 0) parents.push(child);
      }
    this.keptCount = deep.length;
    if (deep.length <= 4 * this.limits.subtrees) return;
    const floor = (this.floor = floorOf(deep, this.limits.subtrees));
    this.keptCount = 0;
    for (const parent of parents) {
      parent.children = parent.children.filter((child) => exceeds(child, floor));
      this.keptCount += parent.children.length;
    }
  }

  /** Closes the subtrees that are still open, because the walk was stopped or their children were deleted meanwhile. */
  finish(): TreeUsage {
    for (const left of [...this.open.values()].reverse()) {
      if (left.parent === null) continue;
      this.close(left, left.parent);
    }
    return this.snapshot();
  }

  /** Returns the totals so far. Use them before more znodes are added. */
  snapshot(): TreeUsage {
    const copies = new Map<OpenSubtree, Subtree>();
    for (const one of this.open.values()) {
      const { subtree, path, pending, lastZxid, writeZxid } = one;
      const deletionZxid = pending !== 0 ? unknownZxid : lastZxid > writeZxid ? lastZxid : 0n;
      copies.set(one, { ...subtree, name: nodeName(path), deletionZxid, children: [...subtree.children] });
    }
    for (const [{ parent }, copy] of [...copies].reverse()) {
      if (parent === null) continue;
      addTotals(copies.get(parent)!, copy);
      copies.get(parent)!.children.push(copy);
    }
    const writes = this.writeZxids.map((zxid, day) => [zxid, this.writeTimes[day]!] as const);
    return {
      path: this.root.path,
      root: copies.get(this.root)!,
      values: this.values.ranking(),
      parents: this.parents.ranking(),
      writes: writes.filter(([zxid]) => zxid > 0n).reverse(),
    };
  }
}
