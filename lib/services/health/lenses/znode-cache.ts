import 'server-only';
import { ZxidTimes } from '@/lib/lenses/zxid-times';
import { HiddenZnodeError } from '@/lib/lenses/hidden';
import { listMax, type Znode } from '@/lib/lenses/lens';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { Pacer } from '@/lib/data/subtree/pace';
import { isMaskedByUser } from '@/lib/services/core/redaction/gate';
import { readZnodes, readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { KeptTree } from '@/lib/services/core/trees/kept-tree';
import { OpenTrees } from '@/lib/services/core/trees/open-trees';
import { clock } from '@/lib/config/clock';
import { SeenLists } from './seen-lists';

/**
 * The znode cache that all lenses share. Between rounds it keeps the entries that are known to be current: all
 * unchanged ones if a recorder follows the leader, otherwise those below a watch. All others are asked for again, and
 * `KeptTree` answers for those that have not changed.
 */

/** Leaves time for plans and searches, and for the console's other work. */
const readsPerSecond = 4_000;
const batchSize = 200;
const cachedMax = 300_000;

type PathCache<T> = Map<string, Promise<T>>;
/** Returns one result for each path. An error concerns only that path. */
type ReadAll<T> = (tree: TreeSource, paths: readonly string[]) => Promise<(T | HiddenZnodeError)[]>;

export class LensZnodeCache {
  /** Reads since the console started, including those that `KeptTree` answered. */
  requests = 0;
  zxidTimes = new ZxidTimes();
  readonly seenLists = new SeenLists();
  private readonly values: PathCache<Znode | null> = new Map();
  private readonly statCache: PathCache<Stat | null> = new Map();
  private readonly lists: PathCache<readonly string[]> = new Map();
  private readonly pace = new Pacer(readsPerSecond);
  /** A watch event can be newer than the version that a round began with. */
  private readonly kept = new KeptTree((path) => !this.watched.some((top) => isWithin(path, top)));
  private readonly trees = new OpenTrees(
    () => this.isStopped(),
    (cluster, cancelled) => this.kept.open(cluster, cancelled),
  );
  /** The subtrees whose changes are reported through `changed`. */
  readonly watched: string[] = [];
  /** Entries from the recorder's copy can be older than a watch event that has already arrived. */
  private hasCopied = false;
  private isInRound = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly isStopped: () => boolean,
  ) {}

  /** Call this before the first read of a round. */
  beginRound(): void {
    this.isInRound = true;
  }

  /** Names the part of the round that reads next, so that the znodes that it read last time are compared together. */
  beginPass(kind: 'scan' | 'check' | 'reports' | 'newRoots'): void {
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
    this.values.delete(path);
    this.statCache.delete(path);
    this.lists.delete(path);
    if (path === '/') return;
    const parent = parentPath(path);
    // The parent's cached value includes a Stat, which is now stale too.
    this.values.delete(parent);
    this.statCache.delete(parent);
    this.lists.delete(parent);
  }

  /** Evicts everything outside these subtrees. */
  keepOnly(tops: readonly string[]): void {
    if (tops.length === 0 || this.hasCopied || this.values.size + this.statCache.size > cachedMax) {
      this.hasCopied = false;
      this.zxidTimes = new ZxidTimes();
      for (const cache of [this.values, this.statCache, this.lists]) cache.clear();
      return;
    }
    for (const cache of [this.values, this.statCache, this.lists])
      for (const path of cache.keys()) if (!tops.some((top) => isWithin(path, top))) cache.delete(path);
  }

  znodes(paths: readonly string[]): Promise<(Znode | null)[]> {
    const masked = paths.find((path) => isMaskedByUser(this.cluster.id, path));
    if (masked !== undefined) return Promise.reject(new HiddenZnodeError(masked));
    return this.read(paths, this.values, async (tree, part) =>
      (await readZnodes(tree, part, { data: true })).map((node) => {
        if (node === null) return null;
        const { path, data, stat, readable } = node;
        if (!readable || stat === null) return new HiddenZnodeError(path);
        this.zxidTimes.record(stat);
        // The value is a view of a whole batch, which the cache must not keep alive.
        return { path, data: new Uint8Array(data ?? []), stat };
      }),
    );
  }

  stats(paths: readonly string[]): Promise<(Stat | null)[]> {
    return this.read(paths, this.statCache, async (tree, part) =>
      (await readZnodeStats(tree, part)).map((stat, at) => {
        if (stat === 'hidden') return new HiddenZnodeError(part[at]!);
        if (stat !== null) this.zxidTimes.record(stat);
        return stat;
      }),
    );
  }

  /** Returns null if the list is too long to read. */
  async children(path: string): Promise<readonly string[] | null> {
    try {
      const names = await this.list(path);
      this.seenLists.note(path, names ?? [], clock.now());
      return names;
    } catch (error) {
      if (error instanceof HiddenZnodeError) this.seenLists.note(path, [], clock.now());
      throw error;
    }
  }

  private async list(path: string): Promise<readonly string[] | null> {
    const [stat = null] = await this.stats([path]);
    if (stat === null || stat.numChildren === 0) return [];
    if (stat.numChildren > listMax) return null;
    const [names = []] = await this.read([path], this.lists, async (tree) => {
      try {
        return [((await tree.children(path)) ?? []).toSorted()];
      } catch (error) {
        throw isKeeperError(error, 'NOAUTH') ? new HiddenZnodeError(path) : error;
      }
    });
    return names;
  }

  /** Reads each path once for all callers. Failures are not cached. */
  private async read<T>(paths: readonly string[], cache: PathCache<T>, readAll: ReadAll<T>): Promise<T[]> {
    const answers: Promise<T>[] = [];
    for (let from = 0; from < paths.length; from += batchSize) {
      const part = paths.slice(from, from + batchSize);
      this.kept.noteUse(part);
      const missing = [...new Set(part.filter((path) => !cache.has(path)))];
      const batch = this.readBatch(missing, readAll);
      missing.forEach((path, at) => {
        const answer = batch.then((results) => {
          const result = results[at] as T | HiddenZnodeError;
          if (result instanceof HiddenZnodeError) throw result;
          return result;
        });
        cache.set(path, answer);
        answer.catch(() => cache.delete(path));
      });
      for (const path of part) answers.push(cache.get(path)!);
      await batch;
    }
    return Promise.all(answers);
  }

  private async readBatch<T>(paths: readonly string[], readAll: ReadAll<T>): ReturnType<ReadAll<T>> {
    if (paths.length === 0) return [];
    this.requests += paths.length;
    await this.pace.wait(paths.length);
    // A lens that has failed may leave reads behind, which must not open a tree that nobody closes.
    if (!this.isInRound) throw new Error('The round has ended.');
    const tree = await this.trees.of(this.cluster);
    this.hasCopied ||= tree.origin.source === 'recorder';
    return readAll(tree, paths);
  }
}
