import 'server-only';
import { watchLimits } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { reaches } from '@/lib/data/history/reader';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { walkTree, type TreeReader } from '@/lib/data/subtree/walk';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths, isWithin } from '@/lib/protocol/path';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { treeReader } from '@/lib/services/core/clusters/walk';
import type { ScannedZnode } from './one-time-watches';
import type { Root } from './roots';
import type { ScanParts } from './scan-parts';
import { StatSweep } from './stat-sweep';
import type { Gap } from './watch-reads';

/** Sets the watches of roots on one connection, and reads their znodes: for the first time, or after a gap. */

const forgetBatchSize = 200;
const unusedWatchesMax = 1_000;

export class RootScans {
  /** Whether a znode was seen that may have changed after the history's last complete transaction. */
  private hasTraces = false;
  private quietZxid = 0n;
  private readonly sweep: StatSweep;
  /** The znodes of a lapsed root that its scan has not found again. */
  private unseen = new Set<string>();

  constructor(
    private readonly parts: ScanParts,
    private readonly client: ZooKeeperClient,
    /** Whether the connection has ended, or the recorder. */
    readonly isOver: () => boolean,
  ) {
    this.sweep = new StatSweep(parts);
  }

  /** A watch of children is recursive only if they are too many, because it would report all their descendants. */
  async setWatch(root: Root): Promise<void> {
    const { roots, reads } = this.parts;
    const wasPartial = root.excess !== null || (root.isLoaded && !root.isComplete && !root.isDenied);
    if (root.depth === 0 || (root.depth === 1 && !wasPartial && !root.isRecursive)) return;
    await reads.inTurn(async () => {
      try {
        await this.client.addWatch(root.path, 'persistentRecursive');
        root.isRecursive = true;
        reads.oneTime.dropUnused();
      } catch (error) {
        if (root.isUnlimited || !isKeeperError(error, 'UNIMPLEMENTED')) throw error;
        root.isRecursive = false;
      }
      roots.isOneTime = !root.isRecursive;
    });
  }

  /** A comparison holds up all changes, so it does not slow down like other scans. */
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
    return walkTree(reader, [root.path], root.depth > 1 ? {} : { depth: root.depth });
  }

  /** Reads every znode that differs from the known tree, up to the root's limit. Returns whether the root exists. */
  private async scan(root: Root, gap: Gap | null): Promise<boolean> {
    const { reads } = this.parts;
    const hasLapsed = root.lapse !== null;
    reads.scanned = root;
    try {
      const changedZxid = await reads.inTurn(() => reads.ancestors.renew(this.client, root.path));
      const exists = await this.scanZnodes(root, gap);
      // A znode that came and went leaves a trace only in its nearest ancestor.
      if (hasLapsed && !exists && changedZxid > this.quietZxid) this.hasTraces = true;
      return exists;
    } finally {
      reads.scanned = null;
    }
  }

  private async scanZnodes(root: Root, gap: Gap | null): Promise<boolean> {
    const { roots, history, reads } = this.parts;
    const reader = this.reader(gap !== null || root.isUnlimited);
    let [exists, isFull] = [false, false];
    root.needsScan = false;
    root.lapse = null;
    root.excess = null;
    for await (const nodes of this.znodesOf(root, reader)) {
      if (this.isOver()) return exists;
      const changed: string[] = [];
      history.known.inTransaction(() => {
        for (const { path, stat, isTooWide } of nodes) {
          if (isTooWide === true && !root.isUnlimited)
            root.exceed({ limit: watchLimits.znodes, unit: 'znodes', isShared: false });
          if ((isFull ||= stat !== null && !roots.admit(root, path, stat.dataLength))) return;
          this.unseen.delete(path);
          const before = history.known.markSeen(path);
          if (stat === null || before?.mzxid !== stat.mzxid || before.aversion !== stat.aversion)
            changed.push(path);
          if (stat !== null) reads.unreadable.onWalked(path, stat);
          // Children that were created and deleted again leave no other trace.
          const hasChildren = root.depth > 1 || (root.depth === 1 && path === root.path);
          if (stat !== null && (stat.mzxid > this.quietZxid || (hasChildren && stat.pzxid > this.quietZxid)))
            this.hasTraces = true;
        }
      });
      exists ||= nodes.length > 0;
      if ((await reads.look(this.client, changed, gap, reader.reads)) > 0) this.hasTraces = true;
      if (isFull) break;
    }
    if (this.isOver()) return exists;
    if (!exists) await reads.look(this.client, [root.path], gap, reader.reads);
    root.isLoaded = true;
    root.isComplete = root.excess === null && !root.isDenied;
    return exists;
  }

  /** Reads a root while the changes of the others are recorded. */
  async load(root: Root): Promise<void> {
    await this.setWatch(root);
    await (root.lapse === null ? this.scan(root, null) : this.bridge(root, root.lapse));
    if (this.outgrowsOneTime(root) && !this.isOver()) await this.load(root);
  }

  /** A lapse is a gap of one root. It is marked only if something changed. */
  private async bridge(root: Root, { fromMs, zxid }: NonNullable<Root['lapse']>): Promise<void> {
    const { cluster, history, reads } = this.parts;
    const gap = this.gapOf([root], fromMs);
    this.unseen = new Set(root.sizes.keys());
    this.quietZxid = zxid;
    this.hasTraces = false;
    reads.lapse = gap;
    await this.scan(root, gap).finally(() => (reads.lapse = null));
    const found = await reads.look(this.client, [...this.unseen], gap, pacesOf(cluster).reads);
    if (this.hasTraces || found > 0) history.addGap(root.path, fromMs, root.isComplete ? null : undefined);
  }

  private gapOf(loaded: readonly Root[], fromMs: number): Gap {
    const { roots } = this.parts;
    const whole = new Set(loaded.filter((root) => roots.isWhole(root)));
    const hidden = new Set(loaded.flatMap((root) => [...root.hidden]));
    const wasAbsent = (path: string): boolean =>
      roots.covering(path).some((root) => whole.has(root)) &&
      ![...ancestorPaths(path), path].some((one) => hidden.has(one));
    return { fromMs, wasAbsent };
  }

  outgrowsOneTime(root: Root): boolean {
    return root.depth === 1 && root.excess !== null && !root.isRecursive && !this.parts.roots.isOneTime;
  }

  /** Records the net changes of a gap in the loaded roots. Returns a function that adds the gap itself. */
  async compare(fromMs: number): Promise<() => void> {
    const { cluster, roots, history, reads } = this.parts;
    const loaded = roots.all.filter(({ isLoaded }) => isLoaded);
    const whole = new Set(loaded.filter((root) => roots.isWhole(root)));
    const gap = this.gapOf(loaded, fromMs);
    this.quietZxid = history.quietZxid;
    history.known.beginWalk();
    const absent: Root[] = [];
    for (const root of loaded) if (!(await this.scan(root, gap)) && !root.isUnlimited) absent.push(root);
    if (this.isOver()) return () => undefined;
    const unseen = history.known.unseen();
    const isLoaded = (path: string): boolean => roots.covering(path).some((root) => root.isLoaded);
    await this.forget(unseen.filter((path) => !isLoaded(path)));
    if ((await reads.look(this.client, unseen.filter(isLoaded), gap, pacesOf(cluster).reads)) > 0)
      this.hasTraces = true;
    const { hasTraces } = this;
    const partial = loaded.filter((root) => !whole.has(root) || !roots.isWhole(root));
    // A znode that does not exist may have come and gone, unless its parent was compared.
    const isAlone = ({ path }: Root): boolean =>
      ![...whole].some((root) => root.path !== path && reaches(root, path));
    return () => {
      if (hasTraces) history.addGap(null, fromMs, null);
      else for (const path of pathsOf(absent.filter(isAlone))) history.addGap(path, fromMs, null);
      for (const path of pathsOf(partial)) history.addGap(path, fromMs, undefined);
    };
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
    for (const root of own) {
      const hasRoom =
        root.excess !== null && roots.excessOf(root, root.sizes.size + 1, root.bytes + 1) === null;
      root.needsScan ||= root.isDenied || (retries && hasRoom);
    }
    for (const path of pathsOf(own)) {
      await pacesOf(cluster).reads.wait(1);
      if (this.isOver()) return;
      await reads.inTurn(() => reads.ancestors.renew(this.client, path));
    }
    await this.sweep.round(this.client, this.isOver);
  }

  /** Ends a root that nobody wants any more. The roots that relied on its recursive watch need their own. */
  async remove(root: Root): Promise<void> {
    const { roots, reads } = this.parts;
    await reads.inTurn(async () => {
      roots.remove(root);
      reads.dropUncovered();
      if (!root.isRecursive || roots.all.some((one) => one.isRecursive && one.path === root.path)) return;
      for (const one of roots.all) {
        const hasRelied = isWithin(one.path, root.path)
          ? !roots.hasRecursiveWatch(one.path)
          : reaches(one, root.path);
        one.needsScan ||= hasRelied;
        if (hasRelied && one.isLoaded) one.lapse ??= { fromMs: clock.now(), zxid: this.client.lastZxid };
      }
      await this.client.removeWatches(root.path);
    });
  }

  /** Takes znodes out of the known tree, unless a root has them by then. */
  async forget(paths: readonly string[]): Promise<void> {
    const { roots, history, reads } = this.parts;
    const isNeeded = (path: string): boolean =>
      roots.covering(path).some((root) => (root.isUnlimited ? root.isLoaded : root.sizes.has(path)));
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

const pathsOf = (roots: readonly Root[]): Set<string> => new Set(roots.map(({ path }) => path));
