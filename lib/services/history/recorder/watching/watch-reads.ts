import 'server-only';
import { LRUCache } from 'lru-cache';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { minuteMs } from '@/lib/base/duration';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchEvent } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { ancestorPaths, parentPath } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { everywhere, UnreadableZnodes } from '../unreadable';
import { LostAccess } from './lost-access';
import { OneTimeWatches } from './one-time-watches';
import { ReportedZnodes, type Reported } from './reported';
import { RootAncestors } from './root-ancestors';
import type { Gap, Root, Roots } from './roots';
import { changesBetween, soleChangeTime, type ZnodeObservation } from './seen-changes';
import type { WatchHistory } from './watch-history';

/** Reads the znodes that watches or scans have reported, and turns their differences from the known tree into changes. */

export const readBatchSize = 32;
const recentBytesMax = 8 * 2 ** 20;
/** Users' watches may read one znode per `readMs` on average. A burst may run ahead of that rate by `creditMs`. */
const readMs = 1;
const creditMs = 20_000;
/** If a root has more znodes in its queue, the queue is dropped, and a scan finds the net changes instead. */
const queueMax = { watched: 8_000, recorded: 10_000 };
/** The delay of the scan after a queue overflows: short after one burst, such as an import, and longer if it recurs. */
const rest = { firstMs: 2_000, laterMs: minuteMs, lastingMs: 5 * minuteMs };
/** A root is reported as behind if its oldest queued event is this old. */
const behindMs = 5_000;

type Found = ZnodeImage | null | 'hidden';

/**
 * Changes of different znodes can be recorded out of order while a root is behind, and on members without recursive
 * watches.
 */
export class WatchReads {
  readonly waiting = new ReportedZnodes(
    (path) => this.listening(path),
    () => this.unmarkedMs,
  );
  /** The parents whose one-time watch on their children has fired. */
  private readonly stale = new ReportedZnodes((path) => this.roots.coveringChildren(path));
  /** Runs work that must not overlap with a read, because it uses or changes what is known. */
  readonly inTurn = oneAtATime();
  /** Runs one step of a scan. Each scan asks for one at a time, so they take turns, and a read waits for at most one. */
  readonly inStep = oneAtATime();
  readonly unreadable = new UnreadableZnodes();
  readonly oneTime: OneTimeWatches;
  readonly ancestors: RootAncestors;
  private readonly lostAccess: LostAccess;
  /** The last reads of znodes that the known tree does not have, because one read can answer several events. */
  private readonly recent = new LRUCache<string, { readonly image: ZnodeImage | null }>({
    maxSize: recentBytesMax,
    sizeCalculation: ({ image }, path) => 300 + path.length + (image?.data?.length ?? 0),
  });
  /** The roots in which znodes may have been created and deleted unnoticed, each with the earliest time. */
  private readonly uncounted = new Map<string, number>();
  private reading: readonly string[] = [];
  private spentMs = -Infinity;
  isStopped = false;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly roots: Roots,
    private readonly history: WatchHistory,
    /** Called when a user's watch has a new change. */
    private readonly onWatched: () => void,
  ) {
    const onUncounted = (parent: string, fromMs: number): void => {
      for (const { path } of roots.coveringChildren(parent)) this.noteUncounted(path, fromMs);
    };
    const isWaiting = (path: string): boolean => this.waiting.has(path) || this.reading.includes(path);
    this.oneTime = new OneTimeWatches(roots, onUncounted, (parent) => this.stale.has(parent), isWaiting);
    this.lostAccess = new LostAccess(cluster, roots, history, onWatched, () => this.isStopped);
    this.ancestors = new RootAncestors(roots, (path) => this.waiting.has(path));
  }

  private noteUncounted(root: string, fromMs: number): void {
    this.uncounted.set(root, Math.min(fromMs, this.uncounted.get(root) ?? Infinity));
  }

  private get unmarkedMs(): number {
    return Math.min(this.oneTime.owedMs, ...this.uncounted.values());
  }

  get size(): number {
    return this.waiting.size + this.stale.size;
  }

  get oldestMs(): number {
    return Math.min(this.waiting.oldestMs(), this.stale.oldestMs());
  }

  /** Returns a function that checks whether some of the znodes and lists that wait now are still waiting. */
  mark(): () => boolean {
    const node = this.waiting.lastPlace;
    const list = this.stale.lastPlace;
    return () => this.waiting.firstPlace <= node || this.stale.firstPlace <= list;
  }

  get hasMissed(): boolean {
    return this.unmarkedMs < Infinity;
  }

  /** Call this on each new connection. */
  reset(): void {
    this.recent.clear();
    this.stale.clear();
    this.oneTime.reset();
    this.ancestors.reset();
  }

  /** Call this after a root was removed: nothing reports the changes of its znodes any more. */
  dropUncovered(): void {
    this.recent.clear();
    this.oneTime.dropUnused();
    this.ancestors.dropUnused();
  }

  /**
   * Returns the roots that need a znode's events. A root that is behind drops them, unless it has one-time
   * watches, which only a read sets again.
   */
  private listening(path: string): Root[] {
    return this.roots
      .covering(path)
      .filter(({ lapse }) => lapse === null || !this.roots.hasRecursiveWatch(path));
  }

  onEvent(event: WatchEvent): void {
    if (event.type === 'NodeChildrenChanged') {
      if (this.oneTime.follows(event.path)) this.stale.add(event, clock.now());
      return this.oneTime.onChildrenChanged(event);
    }
    if (event.path !== '/' && this.roots.covering(parentPath(event.path)).length > 0)
      this.unreadable.onEvent(event);
    const listening = this.listening(event.path);
    if (listening.length === 0) return;
    if (event.type === 'NodeCreated') this.oneTime.onCreated(event.path);
    this.waiting.add(event, clock.now());
    for (const root of listening) if (this.waiting.sizeOf(root) > queueMax.watched) this.setAside(root);
  }

  private setAside(root: Root): void {
    const { roots, waiting } = this;
    const isRecorded = roots.isRecorded(root.path);
    const atMs = performance.now();
    // One-time watches need no queue limit: each fires once until it is read, and a root has a limited number of them.
    if (!roots.hasRecursiveWatch(root.path) || (isRecorded && waiting.sizeOf(root) <= queueMax.recorded))
      return;
    const restMs = atMs - root.restsUntilMs < rest.lastingMs ? rest.laterMs : rest.firstMs;
    root.restsUntilMs = atMs + (isRecorded ? 0 : restMs);
    roots.beginGap(root, Math.min(waiting.oldestMs(root), clock.now()), this.history.quietZxid);
    waiting.drop(root);
    this.dropUncovered();
  }

  /**
   * Updates `behindSinceMs`, and returns whether it changed. It changes only when the root falls behind or catches up,
   * so that users are notified only twice.
   */
  noteBehind(root: Root): boolean {
    const oldestMs = this.waiting.sizeOf(root) > readBatchSize ? this.waiting.oldestMs(root) : Infinity;
    const isLate = oldestMs < clock.now() - (root.behindSinceMs === null ? behindMs : 0);
    const sinceMs = root.gap?.fromMs ?? (isLate ? oldestMs : null);
    if ((sinceMs === null) === (root.behindSinceMs === null)) return false;
    root.behindSinceMs = sinceMs;
    return true;
  }

  /** Checks for changes that watches do not report. */
  check(node: string, stat: Stat): void {
    const covering = this.roots.covering(node);
    if (!this.roots.isKeeper && covering.some(({ depth }) => depth > 1)) this.unreadable.check(node, stat);
    const known = covering.length === 0 || stat.aversion === 0 ? null : this.history.known.get(node);
    if (known !== null && known.stat.aversion !== stat.aversion) this.waiting.forceRead(node);
  }

  noteUnreadable(): void {
    for (const parent of this.unreadable.parents)
      this.history.writer.note({
        kind: 'unreadable',
        key: parent === everywhere ? parent : fromChroot(this.cluster, parent),
        fromMs: null,
        toMs: clock.now(),
        detail: null,
      });
  }

  maintain(): void {
    this.lostAccess.searchSoon();
    for (const queue of [this.waiting, this.stale]) queue.forgetCharges(performance.now());
  }

  /** Reads one batch. `isUrgent` ignores the paces of watches and of busy znodes. Returns false if nothing was due. */
  async readSome(client: ZooKeeperClient, isUrgent: boolean): Promise<boolean> {
    const atMs = isUrgent ? Infinity : performance.now();
    if (this.spentMs - creditMs > atMs) return false;
    const parents = this.stale.next(readBatchSize, atMs);
    const nodes = this.waiting.next(readBatchSize, atMs);
    const { reads } = pacesOf(this.cluster);
    const limited = nodes.filter((node) => !this.roots.isRecorded(node));
    this.spentMs = Math.max(this.spentMs, performance.now()) + limited.length * readMs;
    await reads.wait(nodes.length * 2);
    if (nodes.length > 0) await this.readBatch(client, nodes, null);
    if (parents.length > 0) {
      await reads.wait(parents.length);
      await this.inTurn(() => this.asLive(() => Promise.all(parents.map((one) => this.relist(client, one)))));
    }
    return parents.length + nodes.length > 0;
  }

  private asLive<T>(work: () => T): T {
    return asPurpose(this.cluster.id, 'live', work);
  }

  private async relist(client: ZooKeeperClient, parent: string): Promise<void> {
    const fromMs = this.stale.take(parent)()?.earliestMs ?? clock.now() - toleranceMs;
    const { created, unread, bytes } = await this.oneTime.relist(client, parent);
    this.stale.charge(parent, bytes, performance.now());
    for (const path of created) {
      const event = { type: 'NodeCreated', path, zxid: null } as const;
      this.waiting.add(event, clock.now(), fromMs);
      this.unreadable.onEvent(event);
    }
    for (const path of unread) this.waiting.forceRead(path);
  }

  /** Adds one gap for each parent or root with missed changes. They are collected, because a lock can have many a second. */
  addMissed(): void {
    const missed = this.oneTime.takeMissed(() => [...this.waiting.paths(), ...this.reading]);
    for (const { parent, fromMs, count } of missed) this.history.addGap(parent, fromMs, null, count);
    for (const [root, fromMs] of this.uncounted) this.history.addGap(root, fromMs, null);
    this.uncounted.clear();
  }

  /** Reads one batch and records its changes. If a scan calls this, `gap` is the gap that it is closing. */
  readBatch(client: ZooKeeperClient, batch: readonly string[], gap: Gap | null): Promise<void> {
    return this.inTurn(() => {
      this.reading = batch;
      return this.readBatchNow(client, batch, gap).finally(() => {
        this.reading = [];
        this.waiting.closeReads();
      });
    });
  }

  /**
   * Returns the earliest gap among the roots that cover the znode. Returns null if one of them has no gap and tracks the
   * znode, because that root has received all its events.
   */
  private gapOf(node: string): Gap | null {
    const covering = this.roots.covering(node);
    const knows = (root: Root): boolean =>
      root.gap === null && root.isLoaded && (root.isComplete || root.sizes.has(node));
    if (covering.some(knows)) return null;
    return (
      covering.flatMap(({ gap }) => gap ?? []).sort((one, other) => one.fromMs - other.fromMs)[0] ?? null
    );
  }

  private async readBatchNow(
    client: ZooKeeperClient,
    batch: readonly string[],
    scanned: Gap | null,
  ): Promise<void> {
    const { roots, history } = this;
    const all = batch.map((node) => ({ node, report: this.waiting.take(node, () => client.lastZxid) }));
    const wanted = all.filter(({ node }) => roots.covering(node).length > 0);
    for (const root of wanted.flatMap(({ node }) => roots.covering(node))) root.countReads(1, clock.now());
    const images = await this.asLive(() => Promise.all(wanted.map(({ node }) => this.imageOf(client, node))));
    if (this.isStopped) return;
    const read = wanted.map(({ node, report }, index) => {
      const { after, zxid } = images[index]!;
      const reported = report(zxid);
      const gap = this.gapOf(node) ?? scanned;
      if (after === 'hidden') return { node, after, reported, gap, changes: [] };
      const seen = {
        path: fromChroot(this.cluster, node),
        before: this.before(node, after, reported),
        after,
        reported,
      };
      return {
        node,
        after,
        reported,
        gap,
        changes: this.changesOf({ ...seen, gapFromMs: gap?.fromMs ?? null }),
      };
    });
    const drafts = await Promise.all(
      read.flatMap(({ changes, gap }) =>
        changes.map(async (one) => (gap === null ? this.withDeleteZxid(client, one) : one)),
      ),
    );
    for (const { node } of read.filter(({ changes }) => changes.length > 0))
      for (const { gap } of roots.covering(node)) if (gap !== null) gap.hasTraces = true;
    if (this.isStopped) return;
    history.add(drafts);
    history.known.inTransaction(() =>
      read.forEach((one) => this.remember(one.node, one.after, one.changes, one.gap !== null)),
    );
    const isWatched = (node: string): boolean => roots.covering(node).some(({ isUnlimited }) => !isUnlimited);
    if (read.some((one) => one.changes.length > 0 && isWatched(one.node))) this.onWatched();
    const checks = read.map(async ({ node, after, reported, gap, changes: own }) => {
      if (after === 'hidden' || !(await this.ancestors.onRead(client, node, after !== null, own, reported)))
        return;
      if (gap === null) this.noteUncounted(node, reported?.earliestMs ?? clock.now() - toleranceMs);
    });
    await this.asLive(() => Promise.all(checks));
  }

  /** Returns the state of the last read: null if the znode did not exist, and undefined if that is not known. */
  private before(node: string, after: ZnodeImage | null, reported: Reported | null) {
    const known = this.history.known.get(node);
    if (known !== null) return known;
    const recent = this.recent.get(node);
    if (recent !== undefined) return recent.image;
    const line = [...ancestorPaths(node), node];
    const wasAbsent = ({ gap }: Root): boolean =>
      gap?.wasWhole === true && !line.some((one) => gap.hidden.has(one));
    // A scan for one root can find a new znode before the lists of another root do.
    const knowsAll = (root: Root): boolean =>
      !root.isUnlimited &&
      root.isComplete &&
      !root.needsScan &&
      !root.isScanning &&
      !line.some((one) => root.hidden.has(one));
    const covering = this.roots.covering(node);
    if (covering.some(wasAbsent)) return null;
    if (reported === null) return covering.some(knowsAll) ? null : undefined;
    if (reported.first === 'NodeCreated') return null;
    // A complete root knows all its znodes. If it lacks this one, an earlier read has already recorded the deletion.
    const isGone = reported.first === 'NodeDeleted' || after === null;
    return isGone && covering.some(({ isComplete }) => isComplete) ? null : undefined;
  }

  private remember(node: string, after: Found, changes: readonly ChangeDraft[], isInGap: boolean): void {
    const { roots, history } = this;
    const image = after === 'hidden' ? null : after;
    if (after === 'hidden') this.lostAccess.note(node);
    const isKept = roots.update(node, after === 'hidden' ? after : (image?.stat.dataLength ?? null));
    if (after === 'hidden') this.unreadable.refused(node);
    // The recorder keeps the last state of a hidden znode, because it still exists.
    if (after === 'hidden' && isKept) return;
    if (changes.length > 0) history.known.stage(node, isKept ? image : null);
    else history.known.put(node, isKept ? image : null);
    if (isKept || after === 'hidden') this.recent.delete(node);
    else
      this.recent.set(node, { image: image && { ...image, data: image.data && detachedBytes(image.data) } });
    if (changes.length > 0) this.waiting.charge(node, image?.stat.dataLength ?? 0, performance.now());
    const sinceOf = (change: ChangeDraft | undefined): number | null =>
      change === undefined ? null : (change.sinceMs ?? change.atMs - toleranceMs);
    const mayHaveChildren = ({ before }: ChangeDraft): boolean =>
      !isEphemeral(before?.stat.ephemeralOwner ?? 0n);
    const read = {
      stat: after === 'hidden' ? after : (image?.stat ?? null),
      createdMs: sinceOf(changes.find(({ kind }) => kind === 'create')),
      deletedMs: sinceOf(changes.find((one) => one.kind === 'delete' && mayHaveChildren(one))),
      isBrief: after === null && changes.some(({ before }) => before === null),
      isInGap,
    };
    if (this.oneTime.onRead(node, read)) this.stale.forceRead(node);
  }

  /** Also returns the zxid up to which the result includes all changes, unless the znode does not exist. */
  private async imageOf(
    client: ZooKeeperClient,
    node: string,
  ): Promise<{ after: Found; zxid: bigint | null }> {
    const isOneTime = !this.roots.hasRecursiveWatch(node);
    try {
      const [{ value, zxid }, acls] = await Promise.all([
        client.getData(node, isOneTime),
        client.getACL(node),
      ]);
      return { after: { data: value.data, stat: value.stat, acl: acls.value.acl }, zxid };
    } catch (error) {
      if (isKeeperError(error, 'NOAUTH')) return { after: 'hidden', zxid: client.lastZxid + 1n };
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
    // Only a root needs an exists watch. The child watch on the parent reports when any other znode is created again.
    if (isOneTime && this.roots.covering(node).some(({ path }) => path === node))
      await this.awaitCreation(client, node);
    return { after: null, zxid: null };
  }

  private async awaitCreation(client: ZooKeeperClient, path: string): Promise<void> {
    const isBack = await client.exists(path, true).then(
      ({ value }) => value !== null,
      (error: unknown) => (isKeeperError(error, 'NOAUTH') ? true : Promise.reject(error as Error)),
    );
    if (isBack) this.waiting.add({ type: 'NodeCreated', path, zxid: null }, clock.now());
  }

  private changesOf(seen: Omit<ZnodeObservation, 'readMs' | 'offsetMs'>): ChangeDraft[] {
    const leaderClock = this.history.writer.clock;
    const look = { ...seen, readMs: clock.now(), offsetMs: 0 };
    const leaderMs = soleChangeTime(look);
    const { reported } = look;
    if (leaderMs !== null && reported !== null) {
      const atMs = leaderClock.convert({ leaderMs, receivedMs: reported.lastMs, isLive: true });
      if (!leaderClock.isLate) this.waiting.date(reported, atMs);
    }
    return changesBetween({ ...look, offsetMs: leaderClock.offsetMs });
  }

  /** Members before 3.9 omit the zxid of a deletion. The parent's `pzxid` has it until the next child change. */
  private async withDeleteZxid(client: ZooKeeperClient, change: ChangeDraft): Promise<ChangeDraft> {
    if (change.kind !== 'delete' || change.zxid !== 0n) return change;
    const parent = parentPath(change.path.slice(this.cluster.chroot.length) || '/');
    const stat = await client.exists(parent).catch(() => null);
    return { ...change, zxid: stat?.value?.pzxid ?? 0n };
  }
}
