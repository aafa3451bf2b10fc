import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { retentionNow } from '@/lib/config/retention-clock';
import { backgroundProblemsOf } from '../diagnosis/background';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { Task } from '@/lib/services/core/periodic/tasks';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { writeLater } from '@/lib/services/core/databases/write-batch';
import { PeriodStore } from '../periods/period-store';
import { withNewBounds } from '../periods/periods';
import { trackedPeriods, trackProblems } from '../periods/tracked-periods';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** How often each cluster is looked at. With many clusters the interval grows, to limit the cost. */
const everyMs = { least: 10_000, most: 30_000, perCluster: 1_000 };
/** A round has steps of at most this many clusters, so that it never blocks requests for long. */
const stepClustersMax = 50;
/** How often an ongoing problem is saved. */
const writeEveryMs = 30_000;
const pruneEveryMs = 3_600_000;

const stepsFor = (clusters: number): number => Math.max(1, Math.ceil(clusters / stepClustersMax));

function stepMs(): number {
  const { length } = consoleHost().settings.clusters;
  return Math.min(everyMs.most, Math.max(everyMs.least, length * everyMs.perCluster)) / stepsFor(length);
}

/** A cluster that cannot be diagnosed cannot show that itself, so this is a problem of the console. */
const diagnosisTask = perCluster(
  'diagnosisTasks',
  (_: ClusterSettings) => new Task('diagnosis'),
  (task) => task.stop(),
);

class ProblemRecorder {
  private readonly writtenAt = new WeakMap<ClusterSettings, number>();
  private prunedAt = 0;
  private step = 0;
  private readonly loop: Loop;

  constructor(private readonly store: PeriodStore) {
    forEachCluster(({ id }) => trackedPeriods(id));
    this.loop = every('problemRecording', stepMs, () => this.record(clock.now()));
  }

  private async record(now: number): Promise<void> {
    const { clusters } = consoleHost().settings;
    const steps = stepsFor(clusters.length);
    this.step = (this.step + 1) % steps;
    const slice = new TimeSlice();
    for (let index = this.step; index < clusters.length; index += steps) {
      const cluster = clusters[index]!;
      await slice.yieldIfDue();
      if (hasEnded(cluster)) continue;
      void diagnosisTask(cluster).run(() => this.track(cluster, now));
    }
    if (Math.abs(now - this.prunedAt) < pruneEveryMs) return;
    this.prunedAt = now;
    await this.store.prune(retentionNow());
  }

  private track(cluster: ClusterSettings, now: number): void {
    const { id } = cluster;
    const tracked = trackedPeriods(id);
    const before = tracked.periods;
    const periods = trackProblems(id, backgroundProblemsOf(cluster), now);
    this.store.put(id, withNewBounds(before, periods));
    const isDue =
      periods.some(({ ended }) => ended === null) &&
      Math.abs(now - (this.writtenAt.get(cluster) ?? 0)) >= writeEveryMs;
    if (!isDue) return;
    this.writtenAt.set(cluster, now);
    // It reads the periods when it runs, because a problem may have ended by then.
    writeLater(metricsDatabase(), `problems ${id}`, () => this.store.write(id, tracked.periods));
  }

  stop(): void {
    this.loop.stop();
  }
}

const problemRecorder = singleton('problemKeeper', () => {
  const recorder = new ProblemRecorder(new PeriodStore(metricsDatabase()));
  onStop('work', () => recorder.stop());
  return recorder;
});

export function startRecordingProblems(): void {
  problemRecorder();
}
