import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { problemsOf } from '../diagnosis/diagnosis';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { PeriodStore } from '../periods/period-store';
import { trackPeriods, type Period } from '../periods/periods';
import { trackedPeriods } from '../periods/tracked-periods';

const everyMs = { least: 10_000, most: 30_000, perCluster: 1_000 };
/** How often an ongoing problem is saved. */
const writeEveryMs = 30_000;
const pruneEveryMs = 3_600_000;

class ProblemRecorder {
  private readonly writtenAt = new Map<string, number>();
  private prunedAt = 0;
  private readonly loop: Loop;

  constructor(
    private readonly clusters: readonly ClusterSettings[],
    private readonly store: PeriodStore,
  ) {
    for (const { id } of clusters) trackedPeriods(id);
    // With many clusters the interval grows, to limit the cost.
    const wanted = Math.max(everyMs.least, clusters.length * everyMs.perCluster);
    this.loop = every('problemRecording', Math.min(everyMs.most, wanted), () => this.record(clock.now()));
  }

  private record(now: number): void {
    for (const cluster of this.clusters) this.track(cluster, now);
    if (now - this.prunedAt < pruneEveryMs) return;
    this.prunedAt = now;
    this.store.prune(now);
  }

  private track(cluster: ClusterSettings, now: number): void {
    const { id } = cluster;
    const tracked = trackedPeriods(id);
    const before = tracked.periods;
    const periods = trackPeriods(before, problemsOf(cluster), now, tracked.startedAt);
    tracked.periods = periods;
    const isKnown = ({ began, ended }: Period) =>
      before.some((period) => period.began === began && (period.ended === null) === (ended === null));
    const isDue =
      periods.some(({ ended }) => ended === null) && now - (this.writtenAt.get(id) ?? 0) >= writeEveryMs;
    if (periods.every(isKnown) && !isDue) return;
    this.writtenAt.set(id, now);
    this.store.put(id, periods);
  }

  stop(): void {
    this.loop.stop();
  }
}

export function startRecordingProblems(): void {
  processSingleton('problemKeeper', () => {
    const { settings, onStop } = consoleHost();
    const recorder = new ProblemRecorder(settings.clusters, new PeriodStore(metricsDatabase()));
    onStop.push(() => recorder.stop());
    return recorder;
  });
}
