import 'server-only';
import { LRUCache } from 'lru-cache';
import { watchLimits } from '@/lib/api/watch-modes';
import { minuteMs } from '@/lib/base/duration';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { pathHas } from '@/lib/base/readable-names';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { timeOfId } from '@/lib/data/history/change-ids';
import { readerKey } from '@/lib/services/core/access/caller';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { valueHas } from '../../changes/decoded-values';
import { filterKey } from '../matching';
import { ownPathOf, scanWatched, type IdRange, type ScannedWatch } from '../watch-scan';
import { NetChanges, type NetZnode } from './net-changes';
import { hasSameAcl, hasSameValue, statesOf } from './states';

/** Compares the znodes of a watch then and now. A page asks again after each change, so the work is kept and continued. */

/** The time budget of one request. */
const workMs = 2_000;
const judgedAtOnce = 200;

type Verdict = 'different' | 'same' | 'unwanted';

export class Comparison {
  readonly net: NetChanges;
  /** The changes above `from`, up to and including `position`, are in `net`. */
  private from: number;
  private readonly verdicts = new WeakMap<NetZnode, Verdict>();
  private readonly enqueue = oneAtATime();

  /** `wanted` is in lower case, and empty without a search. */
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly watch: ScannedWatch,
    private readonly after: number,
    private readonly wanted: string,
    public position: number,
  ) {
    this.net = this.newStretch();
    this.from = position;
  }

  private newStretch(): NetChanges {
    return new NetChanges((path) => this.hasPath(path));
  }

  private hasPath(path: string): boolean {
    return this.wanted === '' || pathHas(path, this.wanted);
  }

  private get isFull(): boolean {
    return this.net.znodes.size >= watchLimits.comparedZnodes;
  }

  get comparedFrom(): number | null {
    if (this.from > this.after) return timeOfId(this.from);
    const history = recordedHistoryOf(this.cluster);
    return history.hasExpiredAfter(this.after) ? history.sinceMs : null;
  }

  /** Brings it up to date, and calls `read` before anything else changes it. `read` gets false if time ran out. */
  update<T>(read: (isComplete: boolean) => Promise<T>): Promise<T> {
    return this.enqueue(async () => {
      const endMs = performance.now() + workMs;
      await this.addNewer();
      return read((await this.addOlder(endMs)) && (await this.judge(endMs)));
    });
  }

  /** Returns the id above which it has added all changes. */
  private async scan(into: NetChanges, range: IdRange, isDone: () => boolean): Promise<number> {
    for await (const { changes, from } of scanWatched(this.cluster, [this.watch], range)) {
      for (const change of changes) into.addOlder(change, ownPathOf(this.cluster, change)!);
      if (from > range.after + 1 && from <= range.upTo && isDone()) return from - 1;
    }
    return range.after;
  }

  private async addNewer(): Promise<void> {
    const [newer, upTo] = [this.newStretch(), recordedHistoryOf(this.cluster).newestId];
    await this.scan(newer, { after: this.position, upTo }, () => false);
    this.net.addNewer(newer);
    this.position = Math.max(this.position, upTo);
  }

  private async addOlder(endMs: number): Promise<boolean> {
    const isDone = (): boolean => this.isFull || performance.now() > endMs;
    if (!this.isFull) this.from = await this.scan(this.net, { after: this.after, upTo: this.from }, isDone);
    return this.from <= this.after || this.isFull;
  }

  private async judge(endMs: number): Promise<boolean> {
    const open = [...this.net.znodes.values()].filter((znode) => {
      if (znode.existed !== znode.exists && this.hasPath(znode.path)) this.verdicts.set(znode, 'different');
      return !this.verdicts.has(znode);
    });
    // Neighbours in the history are read together.
    open.sort((one, other) => other.lastId - one.lastId);
    for (let at = 0; at < open.length; at += judgedAtOnce) {
      if (at > 0 && performance.now() > endMs) return false;
      for await (const states of statesOf(this.cluster, open.slice(at, at + judgedAtOnce))) {
        const { znode, before, after } = states;
        const isWanted =
          this.hasPath(znode.path) ||
          (await valueHas(this.cluster, znode.path, [before, after], this.wanted));
        const isSame = hasSameValue(states) && hasSameAcl(states);
        this.verdicts.set(znode, !isWanted ? 'unwanted' : isSame ? 'same' : 'different');
      }
    }
    return true;
  }

  judgedAs(verdict: Verdict): NetZnode[] {
    return [...this.net.znodes.values()].filter((znode) => this.verdicts.get(znode) === verdict);
  }
}

const comparisons = perCluster(
  'watchComparisons',
  (_: ClusterSettings) =>
    new LRUCache<string, { readonly comparison: Comparison }>({
      maxSize: 3 * watchLimits.comparedZnodes,
      sizeCalculation: ({ comparison }) =>
        Math.min(comparison.net.znodes.size, watchLimits.comparedZnodes) + 500,
      ttl: 2 * minuteMs,
      ttlAutopurge: true,
    }),
  (cache) => cache.clear(),
);

/** Like `Comparison.update`, with the comparison that the caller's last such request has left. */
export async function compared<T>(
  cluster: ClusterSettings,
  watch: ScannedWatch,
  { after, wanted }: { readonly after: number; readonly wanted: string },
  read: (comparison: Comparison, isComplete: boolean) => Promise<T>,
): Promise<T> {
  const { masked } = consoleHost().settings.access;
  const key = JSON.stringify([filterKey(watch), watch.started, after, wanted, readerKey(cluster.id), masked]);
  const { newestId } = recordedHistoryOf(cluster);
  const known = comparisons(cluster).get(key)?.comparison;
  const comparison =
    known !== undefined &&
    known.position <= newestId &&
    known.net.znodes.size < 2 * watchLimits.comparedZnodes
      ? known
      : new Comparison(cluster, watch, after, wanted, Math.max(after, newestId));
  comparisons(cluster).set(key, { comparison });
  try {
    const result = await comparison.update((isComplete) => read(comparison, isComplete));
    comparisons(cluster).set(key, { comparison });
    return result;
  } catch (error) {
    // It may hold a part of a stretch.
    comparisons(cluster).delete(key);
    throw error;
  }
}
