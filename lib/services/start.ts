import 'server-only';
import { startAlerts } from './alerts/alerts';
import { startForwarding } from './audit/forward';
import { backupScheduler } from './backups/scheduler';
import { startChecks } from './checks/rounds';
import { startSavedComparisons } from './compare/saved-runs';
import { startApprovalAlerts } from './jobs/approval-alerts';
import { startLenses } from './lenses/rounds';
import { settleWithSessions } from './journal/left-open';
import { startGivingBack } from './living/borrowed-value';
import { startSampler } from './metrics/sampler';
import { startRecorders } from './recorder/recorder';
import { startLearningLimits } from './probes/member-limits';
import { startKeepingProblems } from './timeline/problem-recorder';
import { uploads } from './transfer/uploads';

/**
 * All that the console does whether or not anybody looks. The process calls this once, when it begins to listen (instrumentation.ts). A new
 * task in the background has its line here.
 */
export function startBackgroundWork(): void {
  startSampler();
  backupScheduler();
  settleWithSessions();
  startLearningLimits();
  startGivingBack();
  startAlerts();
  startApprovalAlerts();
  startKeepingProblems();
  startForwarding();
  uploads();
  startRecorders();
  startLenses();
  startChecks();
  startSavedComparisons();
}
