import 'server-only';
import { ZxidTimes } from '@/lib/lenses/zxid-times';
import { HiddenZnodeError } from '@/lib/lenses/hidden';
import { listMax, type Znode } from '@/lib/lenses/lens';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { Pacer } from '@/lib/data/subtree/pace';
import { isMaskedByUser } from '@/lib/services/core/redaction/gate';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';

/**
 * The znode cache that all lenses share. Between rounds it keeps the entries that are known to be current: all
 * unchanged ones if a recorder follows the leader, otherwise those below a watch.
 */

/** Half of the limit for background reads, so that a plan or a search can run at the same time. */
const readsPerSecond = 4_000;
const batchSize = 200;
const cachedMax = 300_000;

type PathCache<T> = Map<string, Promise<T>>;
const isBelow = (path: string, top: string): boolean =>
  path === top || path.startsWith(`${top === '/' ? '' : top}/`);

export class LensZnodeCache {
  /** Requests since the console started. */
  requests = 0;
  zxidTimes = new ZxidTimes();
  private readonly values: PathCache<Znode | null> = new Map();
  private readonly statCache: PathCache<Stat | null> = new Map();
  private readonly lists: PathCache<readonly string[]> = new Map();
  private readonly pace = new Pacer(readsPerSecond);

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly isStopped: () => boolean,
  ) {}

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
    if (tops.length === 0 || this.values.size + this.statCache.size > cachedMax) {
      this.zxidTimes = new ZxidTimes();
      for (const cache of [this.values, this.statCache, this.lists]) cache.clear();
      return;
    }
    for (const cache of [this.values, this.statCache, this.lists])
      for (const path of cache.keys()) if (!tops.some((top) => isBelow(path, top))) cache.delete(path);
  }

  znodes(paths: readonly string[]): Promise<(Znode | null)[]> {
    return this.read(paths, this.values, async (client, path) => {
      if (isMaskedByUser(this.cluster.id, path)) throw new HiddenZnodeError(path);
      try {
        const { data, stat } = (await client.getData(path)).value;
        this.zxidTimes.record(stat);
        return { path, data: data ?? new Uint8Array(0), stat };
      } catch (error) {
        if (isKeeperError(error, 'NONODE')) return null;
        throw isKeeperError(error, 'NOAUTH') ? new HiddenZnodeError(path) : error;
      }
    });
  }

  stats(paths: readonly string[]): Promise<(Stat | null)[]> {
    return this.read(paths, this.statCache, async (client, path) => {
      const stat = await shownStat(client, path);
      if (stat === 'hidden') throw new HiddenZnodeError(path);
      if (stat !== null) this.zxidTimes.record(stat);
      return stat;
    });
  }

  /** Returns null if the list is too long to read. */
  async children(path: string): Promise<readonly string[] | null> {
    const [stat = null] = await this.stats([path]);
    if (stat === null || stat.numChildren === 0) return [];
    if (stat.numChildren > listMax) return null;
    const [names = []] = await this.read([path], this.lists, async (client, at) => {
      try {
        return (await client.getChildren(at)).value.children.sort();
      } catch (error) {
        if (isKeeperError(error, 'NONODE')) return [];
        throw isKeeperError(error, 'NOAUTH') ? new HiddenZnodeError(at) : error;
      }
    });
    return names;
  }

  /** Reads each path once for all callers. Failures are not cached. */
  private async read<T>(
    paths: readonly string[],
    cache: PathCache<T>,
    one: (client: ZooKeeperClient, path: string) => Promise<T>,
  ): Promise<T[]> {
    const missing = paths.filter((path) => !cache.has(path));
    for (let from = 0; from < missing.length; from += batchSize) {
      const part = missing.slice(from, from + batchSize).filter((path) => !cache.has(path));
      this.requests += part.length;
      await this.pace.wait(part.length);
      await pacesOf(this.cluster).reads.wait(part.length);
      const answers = part.map((path) => {
        const answer = withReconnectRetry(this.cluster, this.isStopped, (client) => one(client, path));
        cache.set(path, answer);
        answer.catch(() => cache.delete(path));
        return answer;
      });
      await Promise.allSettled(answers);
    }
    return Promise.all(paths.map((path) => cache.get(path) ?? this.reread(path, cache, one)));
  }

  /** Reads a path whose read has just failed, or whose entry was evicted in the meantime. */
  private reread<T>(
    path: string,
    cache: PathCache<T>,
    one: (client: ZooKeeperClient, path: string) => Promise<T>,
  ): Promise<T> {
    this.requests += 1;
    const answer = withReconnectRetry(this.cluster, this.isStopped, (client) => one(client, path));
    cache.set(path, answer);
    answer.catch(() => cache.delete(path));
    return answer;
  }
}
