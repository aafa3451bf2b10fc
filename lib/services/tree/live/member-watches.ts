import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { consoleHost } from '@/lib/config/host';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { coverOf } from './covers';
import { newUpstream, type Upstream } from './upstream';

/**
 * Manages the watches on the members: one per znode and, above a limit, a few recursive ones that cover many. A path
 * wanted both as a znode and as a subtree gets one recursive watch, because 3.8 keeps only one mode per path.
 */

export const upstreamWatchesMax = 500;
/** A one-time child watch on a longer list would refetch that list after every change. */
const fallbackChildrenMax = 5_000;

export async function statOf(client: ZooKeeperClient, path: string): Promise<Stat | null | undefined> {
  try {
    return (await client.exists(path)).value;
  } catch (error) {
    if (isKeeperError(error)) return undefined;
    throw error;
  }
}

export class MemberWatches {
  client: ZooKeeperClient | null = null;
  private ownCount = 0;
  private readonly covers = new Set<Upstream>();

  constructor(
    private readonly session: ClusterSession,
    private readonly upstreams: Map<string, Upstream>,
    /** One attempt at a time for each path. */
    private readonly arm: (upstream: Upstream) => Promise<void>,
  ) {}

  /** Members before 3.6 have only one-time watches. ClickHouse Keeper's recursive ones do not say which znode changed. */
  get persistent(): boolean {
    return this.client?.lacks('addWatch') !== true && this.client?.connectionManager.isKeeper !== true;
  }

  /** Marks all watches as lost, after a new connection or when a member has dropped them. */
  lost(): void {
    for (const upstream of this.upstreams.values()) {
      if (upstream.watchKind === 'recorded') continue;
      upstream.watchKind = null;
      this.disown(upstream);
    }
  }

  private own(upstream: Upstream): void {
    if (!upstream.hasOwnWatch) this.ownCount += 1;
    upstream.hasOwnWatch = true;
  }

  private disown(upstream: Upstream): void {
    if (upstream.hasOwnWatch) this.ownCount -= 1;
    upstream.hasOwnWatch = false;
  }

  async set(upstream: Upstream): Promise<void> {
    const client = this.session.use();
    const { path } = upstream;
    try {
      // Nothing is awaited between checking the limit and counting the watch, or concurrent callers would all pass it.
      const cover = this.coverFor(upstream);
      if (cover !== null && (await this.activate(cover))) {
        upstream.watchKind = 'covered';
        upstream.stat = await statOf(client, path);
      } else {
        this.own(upstream);
        const isRecursive = upstream.wants.subtree > 0 || upstream.isCover;
        const mode = isRecursive ? 'persistentRecursive' : 'persistent';
        if (this.persistent && (await this.setPersistent(client, path, mode))) {
          upstream.watchKind = mode;
          upstream.stat = await statOf(client, path);
        } else {
          await this.setOneTime(client, upstream);
          upstream.watchKind = 'oneTime';
        }
      }
      upstream.reason = null;
    } catch (error) {
      upstream.watchKind = null;
      this.disown(upstream);
      upstream.reason = isConnectionFault(error)
        ? `There is no connection to the cluster: ${error.message}.`
        : `The member refused the watch: ${(error as Error).message}.`;
    }
  }

  /** Returns false if the member does not support persistent watches. */
  private async setPersistent(
    client: ZooKeeperClient,
    path: string,
    mode: 'persistent' | 'persistentRecursive',
  ): Promise<boolean> {
    try {
      await client.addWatch(path, mode);
      return true;
    } catch (error) {
      if (!isKeeperError(error, 'UNIMPLEMENTED')) throw error;
      return false;
    }
  }

  private async setOneTime(client: ZooKeeperClient, upstream: Upstream): Promise<void> {
    const { value } = await client.exists(upstream.path, true);
    upstream.armed = value;
    if (upstream.stat === undefined) upstream.stat = value;
    if (value === null || value.numChildren > fallbackChildrenMax) return;
    try {
      // Children can change between the two requests, before their watch is set.
      // Keeping the later `pzxid` reveals that change.
      const { pzxid } = (await client.getChildren(upstream.path, true)).value.stat;
      upstream.armed = { ...value, pzxid };
    } catch (error) {
      if (!isKeeperError(error, 'NONODE') && !isKeeperError(error, 'NOAUTH')) throw error;
    }
  }

  async remove(upstream: Upstream): Promise<void> {
    if (!upstream.hasOwnWatch) return;
    this.disown(upstream);
    await this.client?.removeWatches(upstream.path).catch(ignoreLost);
  }

  // --- covers -----------------------------------------------------------------------------------------------------

  /** Returns the cover to use instead of a single watch. Adds one if the limit is reached. */
  private coverFor(upstream: Upstream): Upstream | null {
    if (!this.persistent || upstream.isCover) return null;
    if (this.coverAbove(upstream.path) === null && !upstream.hasOwnWatch) {
      if (this.ownCount < upstreamWatchesMax) return null;
      this.addCover(upstream.path);
    }
    const cover = this.coverAbove(upstream.path);
    return cover === upstream ? null : cover;
  }

  /** Returns false if the member rejected the cover. */
  private async activate(cover: Upstream): Promise<boolean> {
    await this.arm(cover);
    return cover.watchKind === 'persistentRecursive';
  }

  private coverAbove(path: string): Upstream | null {
    if (this.covers.size === 0) return null;
    for (let at = path; ; at = parentPath(at)) {
      const upstream = this.upstreams.get(at);
      if (upstream?.isCover === true) return upstream;
      if (at === '/') return null;
    }
  }

  private addCover(wanted: string): void {
    const own = [...this.upstreams.values()].filter(({ hasOwnWatch, isCover }) => hasOwnWatch && !isCover);
    const path = coverOf([...own.map((upstream) => upstream.path), wanted]);
    const cover = this.upstreams.getOrInsertComputed(path, newUpstream);
    cover.isCover = true;
    this.covers.add(cover);
    const below = own.filter((upstream) => upstream !== cover && this.coverAbove(upstream.path) === cover);
    // The replaced watches stop counting towards the limit at once, so that the next caller need not wait for the cover.
    for (const upstream of below) this.disown(upstream);
    void this.arm(cover).then(() => this.replaceWithCover(below, cover));
  }

  private async replaceWithCover(below: readonly Upstream[], cover: Upstream): Promise<void> {
    if (cover.watchKind === null) {
      // The member rejected the cover, so they keep their own watches.
      for (const upstream of below) if (upstream.watchKind !== null) this.own(upstream);
      return;
    }
    for (const upstream of below) {
      while (upstream.arming !== null) await upstream.arming;
      if (upstream.hasOwnWatch) continue;
      if (upstream.watchKind !== null && upstream.watchKind !== 'recorded') upstream.watchKind = 'covered';
      await this.client?.removeWatches(upstream.path).catch(ignoreLost);
    }
  }

  /** Releases and returns the covers that are no longer needed. */
  idleCovers(): Upstream[] {
    if (this.covers.size === 0) return [];
    const used = new Set(
      [...this.upstreams.values()]
        .filter(({ watchKind }) => watchKind === 'covered' || watchKind === null)
        .map(({ path }) => this.coverAbove(path)),
    );
    const idle = [...this.covers].filter((cover) => !used.has(cover));
    for (const cover of idle) {
      cover.isCover = false;
      this.covers.delete(cover);
    }
    return idle;
  }

  /**
   * Whether a notification for this path has a subscriber. Others arrive too: a cover reports every znode below it, and
   * `WatchedStats` sets its own one-time watches.
   */
  isWanted(path: string): boolean {
    if (!this.persistent) return this.upstreams.has(path);
    if (this.covers.size === 0) return true;
    if ((this.upstreams.get(path)?.wants.node ?? 0) > 0) return true;
    for (let at = path; ; at = parentPath(at)) {
      if ((this.upstreams.get(at)?.wants.subtree ?? 0) > 0) return true;
      if (at === '/') return false;
    }
  }
}

/** Watches end with their connection, so after a disconnect there is nothing to remove. */
function ignoreLost(error: unknown): void {
  if (isConnectionFault(error) || isKeeperError(error)) return;
  consoleHost().log.error({ event: 'removeWatchesFailed', err: error }, 'a watch could not be removed');
}
