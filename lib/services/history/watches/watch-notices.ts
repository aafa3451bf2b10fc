import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import type { StoredChange } from '@/lib/data/history/changes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { ancestorPaths } from '@/lib/protocol/path';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { liveHub } from '@/lib/services/tree/live/feeds';
import { filterKey, reports } from './matching';
import { isVisibleChange, ownPathOf } from './watch-scan';
import type { StoredWatch } from './watch-store';

/** Reads each new change once, and wakes the pages and scripts whose watches report it. */

/** A reader pauses this long per change that it has received, so a busy znode wakes it at most once a second. */
const restMsPerChange = 10;
const restMsMax = 1_000;
/** With more new changes than this, all watches are notified, which is cheaper than matching each change. */
const changesMax = 20_000;

export const restAfter = (changes: number): number => Math.min(restMsMax, changes * restMsPerChange);

interface Match {
  readonly change: StoredChange;
  readonly path: string;
}

interface Pending {
  /** The matching changes of each notified watch. A list is null if there were too many changes to match. */
  lists: (readonly Match[] | null)[];
  /** Set during the pause after a notification of the user's pages. */
  timer: NodeJS.Timeout | null;
}

export class WatchNotices {
  private position: number | null = null;
  private readonly pending = new Map<string, Pending>();
  /** Each gets the keys of the filters that have new changes or a new state. */
  readonly scripts = new Set<(filters: ReadonlySet<string>) => void>();

  constructor(private readonly cluster: ClusterSettings) {}

  /** Calls must not overlap. */
  async readNew(watches: readonly StoredWatch[]): Promise<void> {
    if (watches.length === 0) return void (this.position = null);
    const upTo = recordedHistoryOf(this.cluster).newestId;
    const after = this.position ?? Math.max(...watches.map(({ added }) => added));
    this.position = upTo;
    if (upTo <= after) return;
    const matches = await this.matches(watches, after, upTo);
    const woken = watches.filter((watch) => matches?.has(filterKey(watch)) ?? true);
    for (const watch of woken) {
      const pending = this.pending.getOrInsert(watch.owner, { lists: [], timer: null });
      pending.lists.push(matches?.get(filterKey(watch)) ?? null);
    }
    for (const [owner, { timer }] of this.pending) if (timer === null) this.announce(owner);
    this.wakeScripts(woken);
  }

  wakeScripts(watches: readonly StoredWatch[]): void {
    const filters = new Set(watches.map(filterKey));
    for (const wake of this.scripts) wake(filters);
  }

  /** Returns the changes of each filter, or null if there are too many. */
  private async matches(watches: readonly StoredWatch[], after: number, upTo: number) {
    const filters = [...new Map(watches.map((watch) => [filterKey(watch), watch])).values()];
    const byPath = new Map<string, StoredWatch[]>();
    for (const watch of filters) byPath.getOrInsert(watch.path, []).push(watch);
    const found = new Map<string, Match[]>();
    const slice = new TimeSlice();
    let count = 0;
    for (const batch of recordedHistoryOf(this.cluster).find({ after, before: upTo + 1 })) {
      if (batch.isDamaged || (count += batch.length) > changesMax) return null;
      for (const change of batch) {
        const path = ownPathOf(this.cluster, change);
        if (path === null) continue;
        const near =
          change.kind === 'gap'
            ? filters
            : [...ancestorPaths(path), path].flatMap((one) => byPath.get(one) ?? []);
        for (const watch of near.filter((one) => reports(one, change, path))) {
          found.getOrInsert(filterKey(watch), []).push({ change, path });
        }
      }
      await slice.yieldIfDue();
    }
    return found;
  }

  /** Notifies only the pages that may see one of the changes, because even the time of a hidden change must not leak. */
  private announce(owner: string): void {
    const { lists } = this.pending.get(owner)!;
    if (lists.length === 0) return void this.pending.delete(owner);
    const isVisible = (visibility: Visibility): boolean =>
      lists.some(
        (list) => list?.some(({ change, path }) => isVisibleChange(visibility, change, path)) ?? true,
      );
    liveHub.made(this.cluster.id)?.publishWatched(owner, isVisible);
    const count = lists.reduce((sum, list) => sum + (list?.length ?? changesMax), 0);
    this.pending.set(owner, {
      lists: [],
      timer: setTimeout(() => this.announce(owner), restAfter(count)).unref(),
    });
  }

  /** Makes the user's pages read their watches again. */
  listChanged(owner: string): void {
    liveHub.made(this.cluster.id)?.publishWatched(owner, () => true);
  }

  stop(): void {
    for (const { timer } of this.pending.values()) clearTimeout(timer ?? undefined);
    this.pending.clear();
  }
}
