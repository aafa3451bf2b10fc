import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { probedTreeVersion } from '@/lib/services/core/trees/tree-version';
import { liveHub } from '@/lib/services/tree/live/feeds';
import { OutageSources } from './outage-sources';
import { msPerRead } from './scan-schedule';
import type { SeenRoot } from './seen-root';
import type { LensZnodeCache } from './znode-cache';

/**
 * Keeps the cache of large subtrees current with recursive watches (3.6+), so that a round reads only their changes.
 * No watch reports a change of an ACL, so the znodes are also read again in turn, and unreadable ones sooner
 * (refused-znodes.ts, outage-sources.ts). A reconnect loses events, so everything is read again
 * after it.
 */

/** A turn through all znodes takes at least this long, and at most this share of the lenses' reads. */
const turn = { ms: 1_800_000, readsPerSecond: 30 };
/** An election often brings several reconnects. Further full readings wait until the average allows them. */
const refillsAtOnce = 4;

export class FollowedTrees {
  /** Since when events may be missing. Null once everything has been read again. */
  missedSince: number | null = null;
  private readonly asked = new Set<string>();
  private readonly outages = new OutageSources();
  /** A watch may begin late in a round, so the next one fills the cache too. */
  private fillsLeft = 0;
  /** The time that the last full readings still take from the budget, as of `at`. */
  private debt = { at: 0, ms: 0 };
  private isRefilling = false;
  private turned = { at: 0, version: NaN, left: 0 };

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly znodes: LensZnodeCache,
  ) {}

  private readonly follower = (path: string | null): void => {
    if (path !== null) this.znodes.changed(path);
    else if (this.znodes.watched.size > 0) this.missedSince ??= this.turned.at;
  };

  /** The reports of watched roots may lack the changes during a reconnect. */
  get isBehind(): boolean {
    return this.missedSince !== null || this.isRefilling;
  }

  /** Returns false if the members cannot watch a subtree. */
  async follow(path: string): Promise<boolean> {
    const hub = liveHub(this.cluster);
    if (!this.asked.has(path)) {
      this.asked.add(path);
      await hub.follow(path, this.follower);
    }
    if (this.znodes.watched.has(path)) return true;
    if (!hub.isFollowing(path)) return false;
    // What was read before the watch began may have changed unnoticed.
    this.znodes.evictBelow(path);
    this.znodes.watched.add(path);
    this.beginFill();
    return true;
  }

  /** Evicts what a round without a recorder must read again. */
  beginRound(now: number): void {
    const { cluster, znodes } = this;
    if (clusterSession(cluster).view().state === 'connected')
      for (const path of znodes.watched) if (!liveHub(cluster).isFollowing(path)) znodes.watched.delete(path);
    const { size } = znodes;
    const isEmpty = znodes.evictUnwatched();
    const debtMs = Math.max(0, this.debt.ms - Math.abs(now - this.debt.at));
    const mayRefill = debtMs <= (refillsAtOnce - 1) * size * msPerRead;
    if (isEmpty || (this.missedSince !== null && mayRefill)) {
      znodes.evictBelow('/');
      this.isRefilling ||= this.missedSince !== null;
      this.missedSince = null;
      if (mayRefill && znodes.watched.size > 0) {
        this.debt = { at: now, ms: debtMs + size * msPerRead };
        this.beginFill();
      }
    }
    this.takeTurn(now);
  }

  /** Call this before a round without a recorder that reads these roots. */
  doubtOutages(roots: readonly SeenRoot[]): void {
    const { znodes, outages } = this;
    if (znodes.watched.size === 0) return;
    for (const path of outages.next(roots, (one) => znodes.needsEvent(one))) znodes.evictStat(path);
  }

  /** The recorder has reported every change since the last round. */
  noteRecorded(now: number): void {
    this.missedSince = null;
    this.turned.at = now;
  }

  /** Call this after a round that read the watched roots. */
  endRound(): void {
    this.isRefilling = false;
    this.fillsLeft = Math.max(0, this.fillsLeft - 1);
    this.znodes.isFilling = this.fillsLeft > 0;
  }

  private beginFill(): void {
    this.fillsLeft = 2;
    this.znodes.isFilling = true;
  }

  /** A tree at rest needs no reads. */
  private takeTurn(now: number): void {
    const { size } = this.znodes;
    const version = probedTreeVersion(this.cluster);
    const left = version === this.turned.version ? this.turned.left : size;
    const ms = Math.min(turn.ms, Math.abs(now - this.turned.at));
    const count = Math.min(left, (size * ms) / turn.ms, (ms / 1_000) * turn.readsPerSecond);
    if (count > 0) this.znodes.evictOldest(count);
    this.turned = { at: now, version, left: left - count };
  }
}
