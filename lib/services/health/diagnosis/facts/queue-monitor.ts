import 'server-only';
import pMap from 'p-map';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { compareSequence, recognise } from '@/lib/services/ensemble/locks/model/names';
import { joinPath } from '@/lib/protocol/path';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { probedTreeVersion } from '@/lib/services/core/trees/tree-version';
import { growthTreeReader } from '../origins/find-origin';
import { backlogMin, backlogSince, newQueueUse, updateQueueUse, type QueueUse } from '../analysis/queue-uses';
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
/** Longer lists of entries are not read. */
const entriesMax = 20_000;
/** Some parents have other children too. */
const numberedShare = 0.9;
/** A queue that has not grown for this time is no longer monitored. */
const keptMs = 900_000;

const isFollowed = ({ isEmptied, at, addedAt }: QueueUse): boolean => !isEmptied && at - addedAt < keptMs;

class QueueMonitor {
  private uses: readonly QueueUse[] = [];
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

  look(trails: readonly MemberTrail[], now: number): readonly QueueUse[] {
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

  private followIfChanged(now: number, version: number): void {
    if (version !== this.followedVersion) return this.reads.begin(() => this.follow(now, version));
    this.uses = this.uses.map((use) => ({ ...use, at: now })).filter(isFollowed);
  }

  private async follow(now: number, version: number): Promise<void> {
    this.followedAt = now;
    const client = clusterSession(this.cluster).use();
    const next = await pMap(this.uses, async (use) => {
      const stat = await shownStat(client, use.path);
      return updateQueueUse(use, stat === 'hidden' ? null : stat, clock.now());
    });
    this.uses = next.filter(isFollowed);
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
    const queues = found.filter((use) => use !== null);
    this.pauseMs = queues.length > 0 ? searchEveryMs.first : Math.min(searchEveryMs.most, this.pauseMs * 2);
    this.uses = [...queues, ...this.uses].slice(0, queuesMax);
    this.searchedVersion = version;
  }

  /** Returns null if the children are not queue entries. */
  private async queueAt(path: string): Promise<QueueUse | null> {
    const client = clusterSession(this.cluster).use();
    const stat = await shownStat(client, path);
    if (stat === null || stat === 'hidden' || stat.numChildren > entriesMax) return null;
    const names = await growthTreeReader(this.cluster).children(path);
    const entries = names.flatMap((name) => recognise(name) ?? []).filter(({ kind }) => kind === 'plain');
    if (entries.length < names.length * numberedShare) return null;
    const [oldest] = entries.sort((left, right) => compareSequence(left.sequence, right.sequence));
    const first = oldest === undefined ? null : await shownStat(client, joinPath(path, oldest.name));
    if (first === null || first === 'hidden' || first.ephemeralOwner !== 0n) return null;
    return newQueueUse(path, stat, Number(first.ctime), clock.now());
  }
}

const monitorOf = perCluster('queueMonitors', (cluster: ClusterSettings) => new QueueMonitor(cluster));

/** Returns the cached queues that grew recently, and refreshes them in the background when due. */
export const growingQueues = (
  cluster: ClusterSettings,
  trails: readonly MemberTrail[],
  now: number,
): readonly QueueUse[] => monitorOf(cluster).look(trails, now);
