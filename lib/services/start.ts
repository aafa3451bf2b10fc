import 'server-only';
import { consoleHost, onStop } from '@/lib/config/host';
import { retentionNow } from '@/lib/config/retention-clock';
import { startAlerts } from '@/lib/services/health/alerts/alerts';
import { startHeartbeat } from '@/lib/services/health/alerts/heartbeat';
import { startForwarding } from '@/lib/services/core/audit/forward';
import { startArchives } from '@/lib/services/bulk/archive/archiver';
import { backupScheduler } from '@/lib/services/bulk/backups/scheduler';
import { startUsageSummaries } from '@/lib/services/bulk/usage/periodic';
import { startChecks } from '@/lib/services/health/checks/rounds';
import { startSavedComparisons } from '@/lib/services/bulk/compare/saved-runs';
import { startRememberingClients } from '@/lib/services/health/clients/remember';
import { startCollectingLoad } from '@/lib/services/health/load/collector';
import { startLenses } from '@/lib/services/health/lenses/rounds';
import { settleOnEachSession } from '@/lib/services/core/journal/unsettled';
import { startAbandoningJobs } from '@/lib/services/bulk/jobs/lifecycle/abandon';
import { settleJobsOnEachSession } from '@/lib/services/bulk/jobs/lifecycle/settle-job';
import { startRestoringSceneValue } from '@/lib/services/entry/sample/borrowed-value';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { startElectionMonitors } from '@/lib/services/ensemble/elections/election-monitor';
import { startRecorders } from '@/lib/services/history/recorder/control';
import { startWatches } from '@/lib/services/history/watches/cluster-watches';
import { startComparisons } from '@/lib/services/history/watches/net/keep-up';
import { startWatchMessages } from '@/lib/services/health/alerts/watch-messages';
import { recoveryBuilds } from '@/lib/services/history/restore/builds';
import { startLearningLimits } from '@/lib/services/core/probes/member-limits';
import { startRecordingProblems } from '@/lib/services/health/timeline/problem-recorder';
import { startRecoveryMonitors } from '@/lib/services/health/recovery/recovery-monitor';
import { uploads } from '@/lib/services/bulk/transfer/uploads';
import { auditReloads } from '@/lib/services/core/audit/reloads';
import { followConnectionSettings } from '@/lib/services/core/clusters/follow-settings';
import { followProbeSettings } from '@/lib/services/core/latency/cluster-probe';
import { followSchemaFiles } from '@/lib/services/tree/protobuf/schemas';
import { scanSnapshotsDirectly } from '@/lib/services/core/trees/snapshot-scans';
import { startDiskMonitor } from '@/lib/services/health/storage/disk-monitor';
import { Task } from '@/lib/services/core/periodic/tasks';
import { startCheckingDatabases } from '@/lib/services/health/tasks/database-checks';
import {
  loadFormClusters,
  startWatchingClusterFiles,
} from '@/lib/services/entry/managed-clusters/activation';
import { startBudget } from '@/lib/services/health/storage/budget';
import { startRecognizing } from '@/lib/services/core/identity/recognize';
import { journalSafely } from '@/lib/services/core/journal/journal';

/** Add new background tasks here. */
const starts: readonly (() => unknown)[] = [
  // The first call starts counting the running time.
  retentionNow,
  startDiskMonitor,
  // The others must know whether the console is on standby.
  startArchives,
  followConnectionSettings,
  followProbeSettings,
  followSchemaFiles,
  auditReloads,
  startSampler,
  startCollectingLoad,
  startRecoveryMonitors,
  startElectionMonitors,
  backupScheduler,
  settleOnEachSession,
  settleJobsOnEachSession,
  startAbandoningJobs,
  startLearningLimits,
  startRestoringSceneValue,
  startAlerts,
  startHeartbeat,
  startRecordingProblems,
  startForwarding,
  uploads,
  startRecorders,
  startWatches,
  startComparisons,
  startWatchMessages,
  recoveryBuilds,
  scanSnapshotsDirectly,
  startLenses,
  startRememberingClients,
  startChecks,
  startSavedComparisons,
  startUsageSummaries,
  startCheckingDatabases,
  startWatchingClusterFiles,
  startBudget,
];

/**
 * This runs once, when the process listens. A task that cannot start, for example with a damaged
 * database, must not keep the alerts from reporting it.
 */
export function startBackgroundWork(): void {
  for (const start of starts) {
    const task = new Task('starting', { runsOnce: true });
    onStop('work', () => task.stop());
    void task.run(() => void start());
  }
}

/** Called once when the console's process starts. Requests wait for it, but the launcher does not. */
export async function prepareServices(): Promise<void> {
  await loadFormClusters();
  await startRecognizing();
  // Opening the journal adds up the sizes of all entries, which would later block requests.
  journalSafely(() => null);
  consoleHost().onStart(startBackgroundWork);
}
