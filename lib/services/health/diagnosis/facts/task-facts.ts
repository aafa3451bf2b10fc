import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { mayAccessBackup } from '@/lib/services/bulk/backups/access';
import { endedBackups } from '@/lib/services/bulk/backups/scheduler';
import { failingBackups, type FailingBackup } from '@/lib/services/bulk/backups/views';
import { isClusterOut } from '@/lib/services/core/probes/quorum/quorum-now';
import type { RecorderInterruption } from '@/lib/services/history/recorder/interruptions';
import { recorderInterruption } from '@/lib/services/history/recorder/recorder-health';
import { damagedHistory, type DamagedHistory } from '../../tasks/database-checks';
import { failingTasks, type FailingTask } from '../../tasks/task-troubles';

/** The state of the console's background work for one cluster. */
export interface TaskFacts {
  readonly backups: readonly FailingBackup[];
  readonly recorder: RecorderInterruption | null;
  readonly damaged: readonly DamagedHistory[];
  readonly failing: readonly FailingTask[];
}

/** The list of clusters diagnoses all of them, so sound backups are not read from the database each time. */
const healthyForMs = 15_000;
const lastHealthy = perCluster(
  'soundBackups',
  (_: ClusterSettings) => ({ at: -Infinity, ended: 0 }),
  'forget',
);

function backupsOf(cluster: ClusterSettings, now: number): FailingBackup[] {
  const sound = lastHealthy(cluster);
  const ended = endedBackups();
  if (ended === null || (Math.abs(now - sound.at) < healthyForMs && sound.ended === ended)) return [];
  try {
    const failing = failingBackups(cluster);
    if (failing.length === 0) Object.assign(sound, { at: now, ended });
    // The outage is the problem, and no backup can run before it ends.
    return failing.length > 0 && isClusterOut(cluster) ? [] : failing;
  } catch {
    // The scheduler reads the same rows, and its task reports the error.
    return [];
  }
}

export const taskFacts = (cluster: ClusterSettings, now: number): TaskFacts => ({
  backups: backupsOf(cluster, now),
  recorder: recorderInterruption(cluster),
  damaged: damagedHistory(cluster, now),
  failing: failingTasks(cluster.id),
});

/** The failed backup may have covered other subtrees than its schedule does now. */
export const taskFactsWithin = (facts: TaskFacts, { reach }: Viewer): TaskFacts => ({
  ...facts,
  backups: facts.backups.map((one) =>
    mayAccessBackup(reach, one.messagePaths) ? one : { ...one, message: null, messagePaths: [] },
  ),
});
