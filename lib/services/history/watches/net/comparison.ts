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
import { imageValueOf, decodedPreview, valueHas } from '../../changes/decoded-values';
import { filterKey } from '../matching';
import type { StoredWatch } from '../watch-store';
import { ownPathOf, scanWatched, type IdRange, type ScannedWatch } from '../watch-scan';
import { NetChanges, type NetZnode } from './net-changes';
import { hasSameAcl, hasSameValue, statesOf, type States } from './states';
import { Summarizer, type Summary } from './summary';

/** Compares the znodes of a watch then and now. The work is kept, and continued with each request and in the background. */

/** The time budget of one request. */
const workMs = 2_000;
/** A watch that is far behind gets this much of each background round. */
const backgroundMs = 10_000;
const stepMs = 100;
const judgedAtOnce = 200;

type ComparisonOutcome = 'different' | 'same' | 'unwanted';

export class Comparison {
  readonly net: NetChanges;
  /** The changes above `from`, up to and including `position`, are in `net`. */
  private from: number;
  private readonly verdicts = new WeakMap<NetZnode, ComparisonOutcome>();
  private readonly summarizer: Summarizer;
  private endMs = 0;
  private readonly enqueue = oneAtATime();

  /** `wanted` is in lower case, and empty without a search. */
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly watch: ScannedWatch,
    private readonly after: number,
    readonly wanted: string,
    public position: number,
  ) {
    this.net = this.newStretch();
    this.from = position;
    this.summarizer = new Summarizer(cluster, watch);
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

  /** Updates the comparison, and calls `read` before anything else can change it. `read` gets false if time ran out. */
  update<T>(endMs: number, read: (isComplete: boolean) => Promise<T>): Promise<T> {
    return this.enqueue(async () => {
      this.endMs = endMs;
      await this.addNewer();
      return read((await this.addOlder(endMs)) && (await this.judge(endMs)));
    });
  }

  /** Adds changes, but reads no values. It lets requests pass after each step. */
  async catchUp(): Promise<void> {
    const endMs = performance.now() + backgroundMs;
    await this.enqueue(() => this.addNewer());
    while (
      !(await this.enqueue(() => this.addOlder(performance.now() + stepMs))) &&
      performance.now() < endMs
    );
  }

  /** Call this only inside the `read` of `update`, and only if the comparison is complete. Returns null if time ran out. */
  summary(): Promise<Summary | null> {
    return this.summarizer.summaryOf(this, this.endMs);
  }

  /** Returns the id above which it has added all changes. */
  private async scan(into: NetChanges, range: IdRange, isDone: () => boolean): Promise<number> {
    for await (const { changes, from } of scanWatched(this.cluster, [this.watch], range)) {
      for (const change of changes) {
        const path = ownPathOf(this.cluster, change)!;
        into.addOlder(change, path);
        this.summarizer.siblings.forget(change.kind, path);
      }
      if (from > range.after + 1 && from <= range.upTo && isDone()) return from - 1;
    }
    return range.after;
  }

  private async addNewer(): Promise<void> {
    const newer = this.newStretch();
    const upTo = recordedHistoryOf(this.cluster).newestId;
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
          (await valueHas(this.cluster, znode.path, [before, after], this.wanted)) ||
          (await this.hasField(states));
        const isSame = hasSameValue(states) && hasSameAcl(states);
        this.verdicts.set(znode, !isWanted ? 'unwanted' : isSame ? 'same' : 'different');
      }
    }
    return true;
  }

  /** The name of a nested field, such as `configs[0].weight`, is not in the text of its value. */
  private async hasField({ znode, before, after }: States): Promise<boolean> {
    if (!/[.[]/.test(this.wanted) || !before?.data || !after?.data) return false;
    const preview = await decodedPreview(this.cluster, znode.path, imageValueOf(before), imageValueOf(after));
    return preview?.field?.toLowerCase().includes(this.wanted) === true;
  }

  judgedAs(verdict: ComparisonOutcome): NetZnode[] {
    return [...this.net.znodes.values()].filter((znode) => this.verdicts.get(znode) === verdict);
  }
}

const cachedZnodesMax = 3 * watchLimits.comparedZnodes;

const comparisons = perCluster(
  'watchComparisons',
  (_: ClusterSettings) =>
    new LRUCache<string, { readonly comparison: Comparison }>({
      maxSize: cachedZnodesMax,
      sizeCalculation: ({ comparison }) =>
        Math.min(comparison.net.znodes.size, watchLimits.comparedZnodes) + 100,
      ttl: 2 * minuteMs,
      ttlAutopurge: true,
    }),
  (cache) => cache.clear(),
);

export interface Wanted {
  readonly after: number;
  /** In lower case. */
  readonly wanted?: string;
  /** On the clock of `performance.now()`. */
  readonly endMs?: number;
}

function keyOf(cluster: ClusterSettings, watch: ScannedWatch, { after, wanted = '' }: Wanted): string {
  const { masked } = consoleHost().settings.access;
  const history = recordedHistoryOf(cluster);
  // Part of the key, because a cached comparison would otherwise keep changes that have left the history.
  const sinceMs = history.hasExpiredAfter(after) ? history.sinceMs : null;
  return JSON.stringify([
    filterKey(watch),
    watch.started,
    after,
    wanted,
    sinceMs,
    readerKey(cluster.id),
    masked,
  ]);
}

/** Runs `work` with the cached comparison for this caller and query, or with a new one. */
async function withComparison<T>(
  cluster: ClusterSettings,
  watch: ScannedWatch,
  query: Wanted,
  work: (comparison: Comparison) => Promise<T>,
): Promise<T> {
  const { after, wanted = '' } = query;
  const key = keyOf(cluster, watch, query);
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
    const result = await work(comparison);
    comparisons(cluster).set(key, { comparison });
    return result;
  } catch (error) {
    // The comparison may have added only a part of a range of changes, so it cannot be continued.
    comparisons(cluster).delete(key);
    throw error;
  }
}

/** Like `Comparison.update`. */
export function compared<T>(
  cluster: ClusterSettings,
  watch: ScannedWatch,
  query: Wanted,
  read: (comparison: Comparison, isComplete: boolean) => Promise<T>,
): Promise<T> {
  const { endMs = performance.now() + workMs } = query;
  return withComparison(cluster, watch, query, (comparison) =>
    comparison.update(endMs, (isComplete) => read(comparison, isComplete)),
  );
}

export const unreadAfter = ({ seen, added }: StoredWatch): number => Math.max(seen, added);

/** Updates a comparison in the background. It starts none if the cache is half full, to keep those of open pages cached. */
export async function keepUp(cluster: ClusterSettings, watch: StoredWatch): Promise<void> {
  const cache = comparisons(cluster);
  const query = { after: unreadAfter(watch) };
  if (cache.has(keyOf(cluster, watch, query)) || cache.calculatedSize < cachedZnodesMax / 2)
    await withComparison(cluster, watch, query, (comparison) => comparison.catchUp());
}
