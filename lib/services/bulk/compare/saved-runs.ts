import 'server-only';
import type { SavedResponse, SavedRun } from '@/lib/api/saved-comparisons';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { asActor } from '@/lib/services/core/access/actor';
import { isAccountValid } from '@/lib/services/core/access/still-valid';
import { every } from '@/lib/services/core/periodic/every';
import {
  addRun,
  clustersWithComparisons,
  savedComparisons,
  type StoredComparison,
} from '@/lib/services/core/databases/comparison-store';
import { comparisonFolder, openComparison } from './comparisons';
import { actorOf, dueAt, findSaved, listSaved } from './saved';

/** Runs saved comparisons when they are due or requested, one at a time. */

const checkEveryMs = 15_000;

interface QueuedComparison {
  readonly cluster: ClusterSettings;
  readonly saved: StoredComparison;
}

async function runOf({ cluster, saved }: QueuedComparison, cancelled: () => boolean): Promise<SavedRun> {
  const at = clock.now();
  const { left, right, ignore, substitute, all } = saved.settings;
  const actor = actorOf(saved);
  try {
    if (!isAccountValid(actor))
      throw new Error(`The account of ${actor.name ?? 'the author'} was removed, or has expired.`);
    const run = await asActor(actor, async () => {
      const comparison = await openComparison(cluster, { left, right, ignore, substitute, all });
      const timer = setInterval(() => cancelled() && comparison.stop(), 500).unref();
      await comparison
        .execute(() => comparison.compare())
        .finally(() => {
          clearInterval(timer);
          comparison.dropped();
        });
      return comparison.view;
    });
    return { at, endedAt: clock.now(), counts: run.counts, fault: run.error?.message ?? null };
  } catch (error) {
    return { at, endedAt: clock.now(), counts: null, fault: (error as Error).message };
  }
}

class SavedRuns {
  private readonly requested = new Map<string, QueuedComparison>();
  private current: string | null = null;
  private isStopped = false;
  private readonly loop = every('savedComparisons', checkEveryMs, () => this.look());

  get running(): ReadonlySet<string> {
    return new Set([...this.requested.keys(), ...(this.current === null ? [] : [this.current])]);
  }

  request(waiting: QueuedComparison): void {
    if (this.current !== waiting.saved.id) this.requested.set(waiting.saved.id, waiting);
    this.look();
  }

  private next(): QueuedComparison | undefined {
    const [requested] = this.requested.values();
    if (requested !== undefined) return requested;
    const stored = clustersWithComparisons();
    for (const cluster of consoleHost().settings.clusters.filter(({ id }) => stored.has(id)))
      for (const saved of savedComparisons(cluster.id))
        if ((dueAt(cluster.id, saved) ?? Infinity) <= clock.now()) return { cluster, saved };
    return undefined;
  }

  look(): void {
    if (this.isStopped || this.current !== null) return;
    try {
      const next = this.next();
      if (next !== undefined) void this.run(next);
    } catch (error) {
      consoleHost().log.error(
        { event: 'comparisonsNotRead', err: error },
        'saved comparisons could not be read',
      );
    }
  }

  private async run(waiting: QueuedComparison): Promise<void> {
    const { cluster, saved } = waiting;
    this.current = saved.id;
    this.requested.delete(saved.id);
    const run = await runOf(waiting, () => this.isStopped);
    this.current = null;
    if (this.isStopped) return;
    try {
      // It may have been removed or changed in the meantime.
      const now = savedComparisons(cluster.id).find(({ id }) => id === saved.id);
      if (now?.changedAt === saved.changedAt) addRun(cluster.id, saved.id, run);
    } catch (error) {
      consoleHost().log.error(
        { event: 'comparisonNotNoted', err: error },
        'the result of a comparison could not be stored',
      );
      return;
    }
    this.look();
  }

  stop(): void {
    this.isStopped = true;
    this.loop.stop();
  }
}

const runs = singleton('savedComparisons', () => {
  const own = new SavedRuns();
  onStop('work', () => {
    runs.drop();
    own.stop();
  });
  return own;
});

export function startSavedComparisons(): void {
  // Deletes the data that an earlier process left.
  comparisonFolder();
  runs().look();
}

export const savedOf = (cluster: ClusterSettings): SavedResponse => listSaved(cluster, runs().running);

export function runSaved(cluster: ClusterSettings, id: string): SavedResponse {
  runs().request({ cluster, saved: findSaved(cluster, id) });
  return savedOf(cluster);
}

/** Call this after saving a comparison, because it may be due now. */
export function runDueAndListSaved(cluster: ClusterSettings): SavedResponse {
  runs().look();
  return savedOf(cluster);
}
