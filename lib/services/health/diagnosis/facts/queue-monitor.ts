import 'server-only';
import { LRUCache } from 'lru-cache';
import pMap from 'p-map';
import type { LocalizedText } from '@/lib/base/localized-text';
import { visibleName } from '@/lib/base/visible-name';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { compareSequence, recognise } from '@/lib/services/ensemble/locks/model/names';
import { joinPath } from '@/lib/protocol/path';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { probedTreeVersion } from '@/lib/services/core/trees/tree-version';
import { growthTreeReader } from '../origins/find-origin';
import {
  backlogMin,
  backlogSince,
  isUndecided,
  newQueueUse,
  updateQueueUse,
  type QueueUse,
} from '../analysis/queue-uses';
import { treeGrowth } from '../origins/tree-growth';

/**
 * Monitors growing queues. It searches for them only while the members' metrics show new znodes, with a bounded number
 * of Stats, and backs off while it finds none. Afterwards, one Stat per queue shows whether entries are consumed.
 * Neither is repeated while the tree is unchanged.
 */

const followEveryMs = 10_000;
const searchEveryMs = { first: 60_000, most: 960_000 };
const searchStatsMax = 500;
const queuesMax = 5;
/**
 * Longer lists of entries are not read. So a queue that is longer when it is first found is not checked for missing
 * consumers.
 */
const entriesMax = 20_000;
/** Some parents have other children too. */
const numberedShare = 0.9;
/** A queue that has not grown for this time is no longer monitored. */
const keptMs = 900_000;

/** An older reading of a queue shows that the reads fail. */
const staleMs = 180_000;
const outcomesMax = 100;

const isFollowed = ({ isEmptied, at, addedAt }: QueueUse): boolean => !isEmptied && at - addedAt < keptMs;

type Outcome = 'over' | 'hidden' | 'tooLong';

class QueueMonitor {
  private uses: readonly QueueUse[] = [];
  /** The last reading of each queue that is not monitored any more. */
  private readonly outcomes = new LRUCache<string, Outcome>({ max: outcomesMax });
  private resumedAt = -Infinity;
  private followedAt = -Infinity;
  private followedVersion = NaN;
  private searchedAt = -Infinity;
  private searchedVersion = NaN;
  private pauseMs = searchEveryMs.first;
  private readonly reads: BackgroundReads;

  constructor(private readonly cluster: ClusterSettings) {
    const message = 'queues could not be read';
    this.reads = new BackgroundReads(cluster, { event: 'queuesNotFollowed', message }, 'checks');
  }

  poll(trails: readonly MemberTrail[], now: number): readonly QueueUse[] {
    if (!this.reads.isBusy) {
      const since = Math.abs(now - this.searchedAt) >= this.pauseMs ? backlogSince(trails, now) : null;
      const isDue = this.uses.length > 0 && Math.abs(now - this.followedAt) >= followEveryMs;
      const version = since !== null || isDue ? probedTreeVersion(this.cluster) : NaN;
      if (since !== null && version !== this.searchedVersion)
        this.reads.begin(() => this.search(since, now, version));
      else if (isDue) this.followIfChanged(now, version);
    }
    return this.uses;
  }

  /** Also monitors the queue again if nothing has shown that it is consumed, as after a restart of the console. */
  whyUnchecked(path: string, now: number): LocalizedText | null {
    const use = this.uses.find((one) => one.path === path);
    if (use !== undefined)
      return now - use.at > staleMs || isUndecided(use) ? localize('whyUnchecked.notYet') : null;
    const outcome = this.outcomes.get(path);
    if (outcome === 'over') return null;
    if (!this.reads.isBusy && Math.abs(now - this.resumedAt) >= searchEveryMs.first) {
      this.resumedAt = now;
      this.reads.begin(() => this.resume(path));
    }
    if (outcome === undefined) return localize('whyUnchecked.notYet');
    return localize(`whyUnchecked.${outcome}`, { path: visibleName(path) });
  }

  private async resume(path: string): Promise<void> {
    const found = await this.queueAt(path);
    if (typeof found === 'string') this.outcomes.set(path, found);
    else this.add([found]);
  }

  private add(queues: readonly QueueUse[]): void {
    for (const { path } of queues) this.outcomes.delete(path);
    this.uses = [...queues, ...this.uses].slice(0, queuesMax);
  }

  private keepFollowed(uses: readonly QueueUse[]): void {
    for (const use of uses) if (!isFollowed(use)) this.outcomes.set(use.path, 'over');
    this.uses = uses.filter(isFollowed);
  }

  private followIfChanged(now: number, version: number): void {
    if (version !== this.followedVersion) return this.reads.begin(() => this.follow(now, version));
    this.keepFollowed(this.uses.map((use) => ({ ...use, at: now })));
  }

  private async follow(now: number, version: number): Promise<void> {
    this.followedAt = now;
    const client = clusterSession(this.cluster).use();
    const next = await pMap(this.uses, async (use) => {
      const stat = await shownStat(client, use.path);
      if (stat === 'hidden') this.outcomes.set(use.path, stat);
      return stat === 'hidden' ? [] : [updateQueueUse(use, stat, clock.now())];
    });
    this.keepFollowed(next.flat());
    this.followedVersion = version;
  }

  private async search(since: number, now: number, version: number): Promise<void> {
    this.searchedAt = now;
    const figures = { since, newShare: 0, bytesEach: 0, statsMax: searchStatsMax };
    const { znodes } = await treeGrowth(growthTreeReader(this.cluster), figures);
    const known = new Set(this.uses.map(({ path }) => path));
    const parents = [...znodes]
      .filter(([path, count]) => count >= backlogMin / 2 && !known.has(path))
      .sort(([, left], [, right]) => right - left)
      .slice(0, queuesMax);
    const found = await pMap(parents, ([path]) => this.queueAt(path), { concurrency: 1 });
    const queues = found.filter((use) => typeof use !== 'string');
    this.pauseMs = queues.length > 0 ? searchEveryMs.first : Math.min(searchEveryMs.most, this.pauseMs * 2);
    this.add(queues);
    this.searchedVersion = version;
  }

  /** Returns `over` if the children are not queue entries. */
  private async queueAt(path: string): Promise<QueueUse | Outcome> {
    const client = clusterSession(this.cluster).use();
    const stat = await shownStat(client, path);
    if (stat === null || stat === 'hidden') return stat ?? 'over';
    if (stat.numChildren > entriesMax) return 'tooLong';
    const names = await growthTreeReader(this.cluster).children(path);
    if (names.length === 0 && stat.numChildren > 0) return 'hidden';
    const entries = names.flatMap((name) => recognise(name) ?? []).filter(({ kind }) => kind === 'plain');
    if (entries.length < names.length * numberedShare) return 'over';
    const [oldest] = entries.sort((left, right) => compareSequence(left.sequence, right.sequence));
    const first = oldest === undefined ? null : await shownStat(client, joinPath(path, oldest.name));
    if (first === 'hidden') return first;
    if (first === null || first.ephemeralOwner !== 0n) return 'over';
    return newQueueUse(path, stat, Number(first.ctime), clock.now());
  }
}

const monitorOf = perCluster('queueMonitors', (cluster: ClusterSettings) => new QueueMonitor(cluster));

/** Returns the cached queues that grew recently, and refreshes them in the background when due. */
export const growingQueues = (
  cluster: ClusterSettings,
  trails: readonly MemberTrail[],
  now: number,
): readonly QueueUse[] => monitorOf(cluster).poll(trails, now);

export const whyQueueUnchecked = (
  cluster: ClusterSettings,
  path: string,
  now: number,
): LocalizedText | null => monitorOf(cluster).whyUnchecked(path, now);
