import { LRUCache } from 'lru-cache';
import pMap from 'p-map';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { isSameStat, type KnownStats } from './kept-znodes';
import type { Pacer } from './pace';

/**
 * Knows the Stats of znodes without a request, on members that have no `multiRead`. A Stat is current while the one-time
 * watches of its value and its children have not fired, because a member sends an event before any later reply.
 *
 * ZooKeeper 3.4 cannot remove a watch. So only existing znodes are watched, whose watches end when they are deleted. A
 * missing znode is known from its parent's list.
 */

/** For the whole session. Each znode takes two. It is less than the increase that raises `moreWatches`. */
const sessionWatchesMax = 15_000;
/** A watch of the children returns their names. */
const childrenMax = 1_000;
/** No watch reports a change of an ACL. So the Stats are also read in turn, with this much time for each. */
const turnMs = 1_000;
const concurrency = 50;

interface WatchedZnode {
  readonly stat: Stat;
  /** False if its list is too long, or its ACL refused the watch. */
  readonly isWatched: boolean;
  /** Only for the ancestors of missing znodes. */
  readonly names?: ReadonlySet<string>;
  readonly dueAt: number;
}

export class WatchedStats {
  private readonly znodes: LRUCache<string, WatchedZnode>;
  /** Reads take turns, so that none of them sets a watch that makes another one's older Stat look current. */
  private readonly enqueue = oneAtATime();

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly pace: Pacer,
    private readonly now: () => number,
    private readonly watchesMax: number = sessionWatchesMax,
  ) {
    this.znodes = new LRUCache({ max: watchesMax });
    client.onWatch(({ path }) => this.znodes.delete(path));
    client.onAttached(({ newSession }) => newSession && this.znodes.clear());
  }

  /** Returns the present Stats, and watches the znodes that have not changed. Leaves out those that the caller must read. */
  read(known: KnownStats): Promise<KnownStats> {
    return this.enqueue(() => this.readNow(known));
  }

  private async readNow(known: KnownStats): Promise<KnownStats> {
    const stats = new Map<string, Stat | null>();
    const readOne = async ([path, before]: [string, Stat | null]): Promise<void> => {
      const stat = before === null ? undefined : await this.statOf(path, before);
      if (stat !== undefined) stats.set(path, stat);
    };
    await pMap(known, readOne, { concurrency });
    for (const [path, before] of known)
      if (before === null && (await this.isMissing(path))) stats.set(path, null);
    return stats;
  }

  /** The live feed shares the session, and may remove the watches of a path. */
  private current(path: string): WatchedZnode | undefined {
    const znode = this.znodes.get(path);
    if (znode === undefined || this.now() >= znode.dueAt) return undefined;
    const { client } = this;
    const isLost =
      znode.isWatched && !(client.hasWatch(this, 'data', path) && client.hasWatch(this, 'child', path));
    return isLost ? undefined : znode;
  }

  private async statOf(path: string, before: Stat): Promise<Stat | null | undefined> {
    const znode = this.current(path);
    if (znode !== undefined) return znode.isWatched ? znode.stat : undefined;
    if (!this.client.hasWatch(this, 'child', path)) {
      if (this.isFull) return undefined;
      const stat = await this.exists(path, false);
      // A znode that keeps changing is cheaper to read than to watch.
      if (!stat || !isSameStat(stat, before)) return stat;
      if ((await this.watchChildren(path, stat)) === null) return undefined;
    }
    return this.watchValue(path);
  }

  private async isMissing(path: string): Promise<boolean> {
    if (path === '/') return false;
    const parent = parentPath(path);
    if (this.current(parent)?.names === undefined && (await this.isMissing(parent))) return true;
    return (await this.namesIn(parent))?.has(nodeName(path)) === false;
  }

  private async namesIn(path: string): Promise<ReadonlySet<string> | undefined> {
    const znode = this.current(path);
    if (znode?.names !== undefined || znode?.isWatched === false) return znode.names;
    if (this.isFull && !this.znodes.has(path)) return undefined;
    const stat = await this.exists(path, false);
    const names = stat ? await this.watchChildren(path, stat) : null;
    if (names === null) return undefined;
    await this.watchValue(path, names);
    return names;
  }

  private get isFull(): boolean {
    return this.client.watchCount >= this.watchesMax;
  }

  /** Returns null if the children cannot be watched. */
  private async watchChildren(path: string, stat: Stat): Promise<ReadonlySet<string> | null> {
    this.znodes.delete(path);
    if (stat.numChildren <= childrenMax) {
      await this.pace.wait(1);
      const names = await this.client.watchChildren(path, this).catch(ignoreKeeperError);
      if (names !== undefined) return new Set(names);
    }
    this.keep(path, { stat, isWatched: false });
    return null;
  }

  private async watchValue(path: string, names?: ReadonlySet<string>): Promise<Stat | null | undefined> {
    this.znodes.delete(path);
    const stat = await this.exists(path, true);
    if (stat) this.keep(path, { stat, isWatched: true, names });
    return stat;
  }

  private keep(path: string, znode: Omit<WatchedZnode, 'dueAt'>): void {
    this.znodes.set(path, { ...znode, dueAt: this.now() + (this.znodes.size + 1) * turnMs });
  }

  /** Returns undefined if the member refuses. */
  private async exists(path: string, watches: boolean): Promise<Stat | null | undefined> {
    await this.pace.wait(1);
    return (await this.client.exists(path, watches && this).catch(ignoreKeeperError))?.value;
  }
}

function ignoreKeeperError(error: unknown): undefined {
  if (!isKeeperError(error)) throw error;
}
