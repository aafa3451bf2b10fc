import 'server-only';
import { isConnectionFault } from '@/lib/client/faults';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isSameStat } from '@/lib/data/subtree/kept-znodes';
import { Pacer } from '@/lib/data/subtree/pace';
import { readZnodes, readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { Znode } from '@/lib/lenses/lens';
import { Unread } from '@/lib/lenses/unread';
import { ZxidTimes } from '@/lib/lenses/zxid-times';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { isMaskedByUser } from '@/lib/services/core/redaction/gate';
import { KeptTree } from '@/lib/services/core/trees/kept-tree';
import { OpenTrees } from '@/lib/services/core/trees/open-trees';
import { compactStat, compactValues } from './compact-znodes';
import { PathCache } from './path-cache';
import { RefusedZnodes } from './refused-znodes';
import { SeenLists } from './seen-lists';

/**
 * The znode cache that all lenses share. Between rounds it keeps the entries that are known to be current: all
 * unchanged ones if a recorder follows the leader, otherwise those below a watch. All others are asked for again, and
 * `KeptTree` answers for those that have not changed.
 */

/** Leaves time for plans and searches, and for the console's other work. */
const readsPerSecond = 4_000;
/** A list arrives in one reply, whose size is unknown before. No Java client can read a longer one by default. */
export const listMax = 100_000;
/** A large reply costs as much as one read for each part of this size. */
const bytesPerRead = 2_048;

interface List {
  /** The list is current while its znode has this Stat. */
  readonly stat: Stat;
  names: Promise<readonly string[] | Unread> | readonly string[] | Unread;
}

const noNames: readonly string[] = [];

export class LensZnodeCache {
  /** Reads since the console started, including those that `KeptTree` answered. */
  requests = 0;
  /** The reads that delay the next round. */
  cost = 0;
  /** While it is set, reads below the watches cost nothing, because they happen once and not in each round. */
  isFilling = false;
  zxidTimes = new ZxidTimes();
  readonly seenLists = new SeenLists();
  /** The subtrees whose changes are reported through `changed`. */
  readonly watched = new Set<string>();
  private readonly values = new PathCache((paths) => this.readValues(paths));
  private readonly statCache = new PathCache((paths) => this.readStats(paths));
  private readonly lists = new Map<string, List>();
  /** The number of children of each list whose reply was too large. Another attempt would close the connection again. */
  private readonly tooLarge = new Map<string, number>();
  private readonly refused = new RefusedZnodes();
  private readonly pace = new Pacer(readsPerSecond);
  /** A watch event can be newer than the version that a round began with. */
  private readonly kept = new KeptTree((path) => !this.isWatched(path));
  private readonly trees = new OpenTrees(
    () => this.isStopped(),
    (cluster, cancelled) => this.kept.open(cluster, cancelled),
  );
  /** Entries from the recorder's copy can be older than a watch event that has already arrived. */
  private hasCopied = false;
  private isInRound = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly isStopped: () => boolean,
  ) {}

  /** The number of Stats and values. */
  get size(): number {
    return this.values.size + this.statCache.size;
  }

  /** Call this before the first read of a round. */
  beginRound(): void {
    this.isInRound = true;
  }

  /** Names the part of the round that reads next, so that the znodes that it read last time are compared together. */
  beginPass(kind: 'scan' | 'check' | 'reports' | 'newRoots' | 'watchedRoots'): void {
    this.kept.beginPass(kind);
  }

  /** Closes the round's tree, so that the next one reads a newer tree. */
  endRound(): void {
    this.isInRound = false;
    this.trees.close();
    this.kept.sweep();
    this.seenLists.sweep(clock.now());
  }

  changed(path: string): void {
    // The parent's cached value includes a Stat, which is now stale too.
    for (const stale of path === '/' ? [path] : [path, parentPath(path)]) {
      this.values.evict(stale);
      this.statCache.evict(stale);
    }
    this.lists.delete(path);
  }

  /** Evicts the Stats and values in a subtree. Its lists stay, because their new Stats show whether they are current. */
  evictBelow(top: string): void {
    for (const cache of [this.values, this.statCache]) cache.evictSome((path) => isWithin(path, top));
  }

  /** Evicts everything that no watch keeps current. Returns true if that was all of it. */
  evictUnwatched(): boolean {
    const isAll = this.watched.size === 0 || this.hasCopied;
    this.hasCopied = false;
    if (isAll) this.zxidTimes = new ZxidTimes();
    // A round begins with the root's Stat, which must reach a member.
    const isStale = (path: string): boolean => isAll || path === '/' || !this.isWatched(path);
    for (const cache of [this.values, this.statCache]) cache.evictSome(isStale);
    for (const path of this.lists.keys()) if (isStale(path)) this.lists.delete(path);
    return isAll;
  }

  /** Evicts about this many of the oldest Stats and values, and some of those whose changes no watch reports. */
  evictOldest(count: number): void {
    const { size, refused } = this;
    const due = refused.nextZnodes();
    const isEvicted = (path: string): boolean => {
      if (refused.take(path)) due.push(path);
      return true;
    };
    for (const cache of [this.values, this.statCache])
      cache.evictSome(isEvicted, Math.ceil((count * cache.size) / Math.max(1, size)));
    // The parent is read with it, or else a deleted znode would stay listed, and no longer count as unread.
    for (const path of due) this.changed(path);
    for (const path of refused.nextParents(clock.now())) {
      this.values.evict(path);
      this.statCache.evict(path);
    }
  }

  /** Whether only a watch keeps a znode's Stat or its absence current. */
  needsEvent(path: string): boolean {
    return (
      (this.statCache.peek(path) !== undefined || this.values.peek(path) === null) && this.isWatched(path)
    );
  }

  /** Its new Stat shows whether its list is current. Its value stays, because it may be large. */
  evictStat(path: string): void {
    this.statCache.evict(path);
    if (this.values.peek(path) === null) this.values.evict(path);
  }

  async znodes(paths: readonly string[]): Promise<(Znode | null | Unread)[]> {
    const masked = paths.filter((path) => isMaskedByUser(this.cluster.id, path));
    this.kept.noteUse(paths);
    if (masked.length === 0) return this.values.read(paths);
    // A mask hides the value, but not whether the znode exists.
    const stats = await this.stats(masked);
    const answers = new Map<string, Znode | null | Unread>(
      masked.map((path, index) => [path, stats[index] === null ? null : new Unread(path, 'mask')]),
    );
    const others = paths.filter((path) => !answers.has(path));
    (await this.values.read(others)).forEach((answer, index) => answers.set(others[index]!, answer));
    return paths.map((path) => answers.get(path) ?? null);
  }

  stats(paths: readonly string[]): Promise<(Stat | null | Unread)[]> {
    this.kept.noteUse(paths);
    return this.statCache.read(paths);
  }

  async children(path: string): Promise<readonly string[] | Unread> {
    const names = await this.list(path);
    this.seenLists.note(path, names instanceof Unread ? noNames : names, clock.now());
    return names;
  }

  private isWatched(path: string): boolean {
    for (const top of this.watched) if (isWithin(path, top)) return true;
    return false;
  }

  private async list(path: string): Promise<readonly string[] | Unread> {
    const [stat = null] = await this.stats([path]);
    if (stat instanceof Unread) return stat;
    if (stat === null || stat.numChildren === 0) {
      this.lists.delete(path);
      return noNames;
    }
    if (stat.numChildren > listMax || stat.numChildren >= (this.tooLarge.get(path) ?? Infinity) / 2)
      return new Unread(path, 'limit');
    const known = this.lists.get(path);
    if (known !== undefined && isSameStat(known.stat, stat)) return known.names;
    const names = this.readList(path, stat);
    const list: List = { stat, names };
    this.lists.set(path, list);
    // A promise also keeps its asynchronous context in memory.
    names.then(
      (read) => (list.names = read),
      () => this.lists.delete(path),
    );
    return names;
  }

  private async readList(path: string, { numChildren }: Stat): Promise<readonly string[] | Unread> {
    const tree = await this.treeFor([path]);
    try {
      const names = ((await tree.children(path)) ?? noNames).toSorted();
      this.spend(path, names.reduce((sum, name) => sum + name.length, 0) / bytesPerRead);
      return names;
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) return this.noteRefusal(path);
      if (!isConnectionFault(error, 'tooLarge')) throw error;
      this.tooLarge.set(path, numChildren);
      return new Unread(path, 'limit');
    }
  }

  private async readValues(paths: readonly string[]): Promise<(Znode | null | Unread)[]> {
    const nodes = await readZnodes(await this.treeFor(paths), paths, { data: true });
    const values = compactValues(nodes.map((node) => node?.data ?? new Uint8Array()));
    return nodes.map((node, index) => {
      if (node === null) return null;
      const { path, stat, readable } = node;
      if (!readable || stat === null) return this.noteRefusal(path);
      this.zxidTimes.record(stat);
      this.spend(path, Math.floor(stat.dataLength / bytesPerRead));
      return { path, data: values[index]!, stat: compactStat(stat) };
    });
  }

  private async readStats(paths: readonly string[]): Promise<(Stat | null | Unread)[]> {
    const stats = await readZnodeStats(await this.treeFor(paths), paths, (path) => this.noteRefusal(path));
    return stats.map((stat, at) => {
      if (stat === 'hidden') return new Unread(paths[at]!, 'acl');
      if (stat !== null) this.zxidTimes.record(stat);
      return stat && compactStat(stat);
    });
  }

  private noteRefusal(path: string): Unread {
    if (this.isWatched(path)) this.refused.note(path, clock.now());
    return new Unread(path, 'acl');
  }

  private spend(path: string, reads: number): void {
    if (!(this.isFilling && this.isWatched(path))) this.cost += reads;
  }

  /** Returns the round's tree when the pace allows these reads. */
  private async treeFor(paths: readonly string[]): Promise<TreeSource> {
    this.requests += paths.length;
    for (const path of paths) this.spend(path, 1);
    await this.pace.wait(paths.length);
    // A lens that has failed may leave reads behind, which must not open a tree that nobody closes.
    if (!this.isInRound) throw new Error('The round has ended.');
    const tree = await this.trees.of(this.cluster);
    this.hasCopied ||= tree.origin.source === 'recorder';
    return tree;
  }
}
