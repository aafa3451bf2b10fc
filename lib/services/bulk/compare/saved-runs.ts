import 'server-only';
import type { SavedResponse } from '@/lib/api/saved-comparisons';
import { hourMs } from '@/lib/base/duration';
import { unusableData } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isActive } from '@/lib/config/standby';
import { asActor } from '@/lib/services/core/access/actor';
import { presentActor } from '@/lib/services/core/access/still-valid';
import { ClusterTasks } from '@/lib/services/core/periodic/cluster-tasks';
import { every } from '@/lib/services/core/periodic/every';
import {
  addRun,
  clustersWithComparisons,
  savedComparisons,
  type StoredComparison,
  type StoredRun,
} from '@/lib/services/core/databases/comparison-store';
import { comparisonFolder, openComparison } from './comparisons';
import { actorOf, calendarOf, dueAt, findSaved, listSaved } from './saved';

/** Runs saved comparisons when they are due or requested, one at a time. */

const checkEveryMs = 15_000;

interface QueuedComparison {
  readonly cluster: ClusterSettings;
  readonly saved: StoredComparison;
}

async function runOf({ cluster, saved }: QueuedComparison, cancelled: () => boolean): Promise<StoredRun> {
  const at = clock.now();
  const { name: _name, when: _when, timeZone: _timeZone, ...request } = saved.settings;
  const author = actorOf(saved);
  try {
    const actor = presentActor(author, saved.changedAt);
    if (actor === null)
      throw new Error(
        `The account of ${author.name ?? 'the author'} was removed or disabled, or has expired.`,
      );
    const run = await asActor(actor, async () => {
      const comparison = await openComparison(cluster, request);
      const timer = setInterval(() => cancelled() && comparison.stop(), 500).unref();
      await comparison
        .execute(() => comparison.compare())
        .finally(() => {
          clearInterval(timer);
          comparison.dropped();
        });
      return comparison;
    });
    const { view, maskedRoots: roots } = run;
    return {
      at,
      endedAt: clock.now(),
      counts: run.countsWithoutMasked,
      fault: view.error?.message ?? null,
      missing: (['left', 'right'] as const).find((name) => view[name].isMissing),
      unmatchedRules: view.unmatchedRules,
      revealed: roots.length === 0 ? undefined : { roots, counts: view.counts },
    };
  } catch (error) {
    return { at, endedAt: clock.now(), counts: null, fault: (error as Error).message };
  }
}

class SavedRuns {
  private readonly requested = new Map<string, QueuedComparison>();
  private current: string | null = null;
  private isStopped = false;
  private readonly scheduling = new ClusterTasks('comparisonScheduling');
  /** A comparison that hangs holds up all others. One that fails is stored as a run, and is the problem `notCompared`. */
  private readonly comparing = new ClusterTasks('comparisons', { hangsAfterMs: 2 * hourMs });
  private readonly loop = every('comparisonScheduling', checkEveryMs, () => this.startNext());

  get running(): ReadonlySet<string> {
    return new Set([...this.requested.keys(), ...(this.current === null ? [] : [this.current])]);
  }

  request(waiting: QueuedComparison): void {
    if (this.current !== waiting.saved.id) this.requested.set(waiting.saved.id, waiting);
    this.tryStartNext();
  }

  private next(): QueuedComparison | undefined {
    if (!isActive()) return undefined;
    const [requested] = this.requested.values();
    if (requested !== undefined) return requested;
    const stored = clustersWithComparisons();
    const clusters = consoleHost().settings.clusters.filter(({ id }) => stored.has(id));
    this.scheduling.keep(clusters);
    this.comparing.keep(clusters);
    for (const cluster of clusters) {
      const saved = this.dueOn(cluster);
      if (saved !== undefined) return { cluster, saved };
    }
    return undefined;
  }

  private dueOn(cluster: ClusterSettings): StoredComparison | undefined {
    const task = this.scheduling.of(cluster);
    try {
      const unusable: Error[] = [];
      const all = savedComparisons(cluster.id, unusable);
      const due = all.find((saved) => (dueAt(cluster.id, saved) ?? Infinity) <= clock.now());
      for (const { id, settings } of all)
        if (settings.when !== null && calendarOf(settings) === null)
          unusable.push(unusableData(`comparison ${id}`, 'its time or time zone is not valid'));
      if (unusable[0] === undefined) task.succeeded();
      else task.failed(unusable[0]);
      return due;
    } catch (error) {
      task.failed(error);
      return undefined;
    }
  }

  /** Starts the next comparison. If that fails, the loop tries again and reports the error. */
  tryStartNext(): void {
    try {
      this.startNext();
    } catch {
      this.loop.runIn(0);
    }
  }

  private startNext(): void {
    if (this.isStopped || this.current !== null) return;
    const next = this.next();
    if (next !== undefined) void this.comparing.of(next.cluster).run(() => this.run(next));
  }

  private async run(waiting: QueuedComparison): Promise<void> {
    const { cluster, saved } = waiting;
    this.current = saved.id;
    this.requested.delete(saved.id);
    const run = await runOf(waiting, () => this.isStopped).finally(() => (this.current = null));
    if (this.isStopped) return;
    // It may have been removed or changed in the meantime.
    const now = savedComparisons(cluster.id).find(({ id }) => id === saved.id);
    if (now?.changedAt === saved.changedAt) addRun(cluster.id, saved.id, run);
    this.tryStartNext();
  }

  stop(): void {
    this.isStopped = true;
    this.loop.stop();
    this.scheduling.keep([]);
    this.comparing.keep([]);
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
  runs().tryStartNext();
}

export const savedOf = (cluster: ClusterSettings): SavedResponse => listSaved(cluster, runs().running);

export function runSaved(cluster: ClusterSettings, id: string): SavedResponse {
  runs().request({ cluster, saved: findSaved(cluster, id) });
  return savedOf(cluster);
}

/** Call this after saving a comparison, because it may be due now. */
export function runDueAndListSaved(cluster: ClusterSettings): SavedResponse {
  runs().tryStartNext();
  return savedOf(cluster);
}
