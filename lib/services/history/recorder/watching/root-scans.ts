import 'server-only';
import { watchLimits } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { reaches } from '@/lib/data/history/reader';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { walkTree, type TreeReader } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { isWithin } from '@/lib/protocol/path';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { treeReader } from '@/lib/services/core/clusters/walk';
import type { ScannedZnode } from './one-time-watches';
import type { Gap, Root } from './roots';
import type { ScanParts } from './parts';
import { StatSweep } from './stat-sweep';
import { readBatchSize } from './watch-reads';

/** Sets the watches of roots on one connection, and reads their znodes: for the first time, or after a gap. */

const forgetBatchSize = 200;
const unusedWatchesMax = 1_000;

/** An ensemble that was wiped and filled again can have the same zxids, but not the same times. */
const isSameState = (one: Stat | null, other: Stat): boolean =>
  one?.mzxid === other.mzxid && one.mtime === other.mtime && one.aversion === other.aversion;

export class RootScans {
  private readonly sweep: StatSweep;

  constructor(
    private readonly parts: ScanParts,
    private readonly client: ZooKeeperClient,
    /** Whether the connection has ended, or the recorder. */
    readonly isOver: () => boolean,
  ) {
    this.sweep = new StatSweep(parts);
  }

  async setWatches(): Promise<void> {
    const { roots, reads } = this.parts;
    reads.reset();
    roots.isKeeper = this.client.connectionManager.isKeeper;
    for (let at = 0, { all } = roots; at < all.length; at += readBatchSize)
      await Promise.all(all.slice(at, at + readBatchSize).map((root) => this.setWatch(root)));
  }

  /** Gives each loaded root the gap since the end of the history. Before a first walk, none is loaded. */
  async beginGaps(isFirstWalk: boolean): Promise<void> {
    const { roots, history } = this.parts;
    const { knownMs } = history.writer;
    if (isFirstWalk) history.known.clear();
    for (const root of roots.all) {
      root.needsScan = true;
      if (isFirstWalk) {
        root.isLoaded = root.isComplete = false;
        root.lapse = root.compared = root.blindSinceMs = null;
      } else if (root.isLoaded) roots.beginGap(root, knownMs!, history.quietZxid);
      // The console may have stopped before it had read this root.
      else if (!roots.all.some(({ isUnlimited }) => isUnlimited)) root.blindSinceMs ??= knownMs;
      root.compared = root.gap;
      root.lapse = null;
    }
    history.noteZxid(this.client.lastZxid);
    if (roots.all.some(({ sizes }) => sizes.size === 0)) await this.recall();
  }

  /** A watch of children is recursive only if they are too many, because it would report all their descendants. */
  private async setWatch(root: Root): Promise<void> {
    const { roots, reads } = this.parts;
    const wasPartial = root.excess !== null || (root.isLoaded && !root.isComplete && !root.isDenied);
    if (root.depth === 0 || (root.depth === 1 && !wasPartial && !root.isRecursive)) return;
    try {
      // Keeper's events name the path of the watch, and not the znode that changed.
      if (roots.isKeeper) throw new KeeperError('UNIMPLEMENTED', { path: root.path });
      await this.client.addWatch(root.path, 'persistentRecursive');
      // A scan that sets one-time watches there cannot go on.
      for (const one of root.isRecursive ? [] : roots.all)
        if (one !== root && isWithin(one.path, root.path) && !roots.hasRecursiveWatch(one.path))
          one.needsScan ||= one.isScanning;
      root.isRecursive = true;
      reads.oneTime.dropUnused();
    } catch (error) {
      if (root.isUnlimited || !isKeeperError(error, 'UNIMPLEMENTED')) throw error;
      root.isRecursive = false;
    }
    roots.isOneTime = !root.isRecursive;
  }

  /** Only a first read of a user's watch slows down like other scans, because nothing is missing yet. */
  private reader(isUrgent: boolean): TreeReader {
    const { cluster } = this.parts;
    const run: TreeReader['run'] = (work) => retryOnConnectionLoss(() => work(this.client), this.isOver);
    return isUrgent ? { run, reads: pacesOf(cluster).reads } : { ...treeReader(cluster, this.isOver), run };
  }

  private znodesOf(
    root: Root,
    reader: TreeReader,
  ): AsyncIterable<readonly (ScannedZnode & { isTooWide?: true })[]> {
    const { roots, reads } = this.parts;
    if (!roots.hasRecursiveWatch(root.path)) return reads.oneTime.scan(this.client, root, reader.reads);
    const skip = (path: string): boolean => !root.covers(path);
    return walkTree(reader, [root.path], root.depth > 1 ? { skip } : { skip, depth: root.depth });
  }

  /** Gives the loaded roots the znodes that they had before a restart, and forgets the others. */
  async recall(): Promise<void> {
    const { roots, history } = this.parts;
    const slice = new TimeSlice();
    const others = [] as string[];
    history.known.beginWalk();
    for (const path of history.known.unseen()) {
      const loaded = roots.covering(path).filter(({ isLoaded }) => isLoaded);
      for (const root of loaded) if (root.gap !== null) root.unseen.add(path);
      if (loaded.length === 0) others.push(path);
      await slice.yieldIfDue();
    }
    await this.forget(others);
  }

  /** Reads every znode that differs from the known tree, up to the root's limit. Returns false if it ended early. */
  async scan(root: Root): Promise<boolean> {
    const { roots, reads } = this.parts;
    const isOver = (): boolean => this.isOver() || root.needsScan || !root.isWanted;
    const step = async <T>(work: () => Promise<T>) => reads.inStep(() => (isOver() ? undefined : work()));
    const gap = (root.compared = root.gap);
    const reader = this.reader(gap !== null || root.isUnlimited);
    const readPaths = async (paths: readonly string[]): Promise<void> => {
      for (let at = 0; at < paths.length && !isOver(); at += readBatchSize) {
        const batch = paths.slice(at, at + readBatchSize);
        await reader.reads.wait(batch.length * 2);
        await step(() => reads.readBatch(this.client, batch, gap));
      }
    };
    root.lapse = null;
    root.needsScan = false;
    for (const path of root.sizes.keys()) root.unseen.add(path);
    const changedZxid = await step(() =>
      reads.inTurn(() => this.setWatch(root).then(() => reads.ancestors.renew(this.client, root.path))),
    );
    if (!isOver()) root.excess = null;
    const batches = this.znodesOf(root, reader)[Symbol.asyncIterator]();
    const changed: string[] = [];
    let exists = false;
    let isFull = false;
    while (!isFull) {
      const next = await step(() => batches.next());
      if (next === undefined || next.done === true || isOver()) break;
      exists ||= next.value.length > 0;
      isFull = !this.sift(root, next.value, changed);
      if (gap === null) await readPaths(changed.splice(0));
    }
    if (!exists) root.unseen.add(root.path);
    // Deletions come first. Otherwise a provider that restarted in a gap would seem to have joined, and then left.
    await readPaths([...[...root.unseen].sort().reverse(), ...changed]);
    if (isOver()) return false;
    root.unseen.clear();
    root.isLoaded = true;
    root.isComplete = root.excess === null && !root.isDenied;
    if (gap === null) return true;
    // A znode that came and went leaves a trace only in its nearest ancestor, which a recursive watch does not read.
    gap.hasTraces ||=
      !exists && !root.isUnlimited && (roots.hasRecursiveWatch(root.path) || changedZxid! > gap.zxid);
    this.closeGap(root, gap);
    return true;
  }

  /** Adds the znodes that differ from the known tree to `changed`. Returns false if the root is full. */
  private sift(
    root: Root,
    nodes: readonly (ScannedZnode & { isTooWide?: true })[],
    changed: string[],
  ): boolean {
    const { roots, history, reads } = this.parts;
    const gap = root.compared;
    let isFull = false;
    root.countReads(nodes.length, clock.now());
    history.known.inTransaction(() => {
      for (const { path, stat, isTooWide } of nodes) {
        if (isTooWide === true && !root.isUnlimited)
          root.exceed({ limit: watchLimits.znodes, unit: 'znodes', isShared: false });
        if ((isFull = stat !== null && !roots.admit(root, path, stat.dataLength))) return;
        root.unseen.delete(path);
        const before = history.known.markSeen(path);
        if (stat === null || !isSameState(before, stat)) changed.push(path);
        if (stat === null) continue;
        reads.unreadable.onWalked(path, stat);
        // Children that were created and deleted again leave no other trace.
        const hasChildren = root.depth > (path === root.path ? 0 : 1);
        if (gap !== null) gap.hasTraces ||= stat.mzxid > gap.zxid || (hasChildren && stat.pzxid > gap.zxid);
      }
    });
    return !isFull;
  }

  /** A gap whose net changes are known is marked only if something changed. The recorder's subtrees share one. */
  private closeGap(root: Root, { fromMs, wasWhole, hasTraces }: Gap): void {
    const { roots, history } = this.parts;
    root.compared = null;
    const later = roots.all.find(
      (one) => root.isUnlimited && one.isUnlimited && one.compared?.fromMs === fromMs,
    );
    const isEverywhere = root.isUnlimited || (!root.isActive && roots.all.length === 1);
    if (!wasWhole || !roots.isWhole(root)) history.addGap(root.path, fromMs, undefined);
    else if (later !== undefined) later.compared!.hasTraces ||= hasTraces;
    else if (hasTraces) history.addGap(isEverywhere ? null : root.path, fromMs, null);
  }

  outgrowsOneTime(root: Root): boolean {
    return root.depth === 1 && root.excess !== null && !root.isRecursive && !this.parts.roots.isOneTime;
  }

  /** Old members cannot remove watches, so only a new session ends those of removed roots. */
  get hasUnusedWatches(): boolean {
    const { roots, history } = this.parts;
    return this.client.watchCount > 4 * history.known.size + 2 * roots.all.length + unusedWatchesMax;
  }

  /** Reads the Stats that no event reports. With `retries`, those with room to double are due for a scan. */
  async checkRoots(retries: boolean): Promise<void> {
    const { cluster, roots, reads } = this.parts;
    const own = roots.all.filter(({ isUnlimited }) => !isUnlimited);
    for (const root of own.filter(({ isScanning }) => !isScanning)) {
      const hasRoom =
        root.excess !== null && roots.excessOf(root, root.sizes.size + 1, root.bytes + 1) === null;
      root.needsScan ||= root.isDenied || (retries && hasRoom);
    }
    for (const path of new Set(own.map((root) => root.path))) {
      await pacesOf(cluster).reads.wait(1);
      if (this.isOver()) return;
      await reads.inStep(() => reads.inTurn(() => reads.ancestors.renew(this.client, path)));
    }
    await this.sweep.round(this.client, this.isOver);
  }

  /** Ends a root that nobody wants any more. The roots that relied on its recursive watch need their own. */
  async remove(root: Root): Promise<void> {
    const { roots, reads } = this.parts;
    await reads.inTurn(async () => {
      if (root.isWanted || this.isOver()) return;
      roots.remove(root);
      // A watch that was changed while it was behind takes over the gap.
      for (const one of roots.all) {
        if (root.gap === null || one.path !== root.path || one.isUnlimited) continue;
        const gap = one.gap ?? (one.lapse = { ...root.gap });
        gap.fromMs = Math.min(gap.fromMs, root.gap.fromMs);
        gap.hasTraces = true;
        one.needsScan = true;
        for (const path of [...root.sizes.keys(), ...root.unseen]) if (one.covers(path)) one.unseen.add(path);
      }
      reads.dropUncovered();
      if (!root.isRecursive || roots.all.some((one) => one.isRecursive && one.path === root.path)) return;
      for (const one of roots.all) {
        const hasRelied = isWithin(one.path, root.path)
          ? !roots.hasRecursiveWatch(one.path)
          : reaches(one, root.path);
        one.needsScan ||= hasRelied;
        if (hasRelied && one.isLoaded) roots.beginGap(one, clock.now(), this.client.lastZxid);
      }
      await this.client.removeWatches(root.path);
    });
  }

  /** Takes znodes out of the known tree, unless a root has them by then. */
  async forget(paths: readonly string[]): Promise<void> {
    const { roots, history, reads } = this.parts;
    const isNeeded = (path: string): boolean =>
      roots
        .covering(path)
        .some((root) => (root.isUnlimited ? root.isLoaded : root.sizes.has(path) || root.unseen.has(path)));
    const slice = new TimeSlice();
    for (let at = 0; at < paths.length; at += forgetBatchSize) {
      await slice.yieldIfDue();
      await reads.inTurn(() => {
        if (reads.isStopped) return;
        const unused = paths.slice(at, at + forgetBatchSize).filter((path) => !isNeeded(path));
        history.known.inTransaction(() => unused.forEach((path) => history.known.put(path, null)));
      });
    }
  }
}
