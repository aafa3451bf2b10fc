import 'server-only';
import { isApiError } from '@/lib/api/errors';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { findCluster } from '@/lib/services/core/clusters/find';
import { every } from '@/lib/services/core/periodic/every';
import { FinishRun } from '../running/finish-run';
import { auditDiscard } from '../store/job-head';
import type { JobRecord } from '../store/job-store';
import { endJob, saveJob } from './job-end';
import { isUndone, jobs, mayHaveChanged } from './registry';
import { settleJob } from './settle-job';

/**
 * Removes the temporary ACL entries of a job that has stopped. They stay for a while, because the job cannot be resumed
 * without them.
 */

const resumableForMs = ({ facts }: JobRecord): number =>
  facts.temporaryAcls?.opensToAnyone === true ? hourMs : 24 * hourMs;

const mayHaveTemporaryAcls = (job: JobRecord): boolean =>
  (job.state === 'interrupted' || job.state === 'cancelled') &&
  job.facts.isAbandoned !== true &&
  mayHaveChanged(job) &&
  jobs()
    .store.items.pendingSteps(job.id)
    .some(({ op }) => op === 'finalAcl');

const withAbandonAt = (job: JobRecord, abandonAt: number | undefined): JobRecord => ({
  ...job,
  facts: { ...job.facts, abandonAt },
});

/** Gives a job that has stopped the time at which it counts as abandoned. */
export const withDeadline = (job: JobRecord): JobRecord =>
  job.facts.abandonAt === undefined && mayHaveTemporaryAcls(job)
    ? withAbandonAt(job, clock.now() + resumableForMs(job))
    : job;

export const withoutDeadline = (job: JobRecord): JobRecord => withAbandonAt(job, undefined);

async function removeEntries(id: string): Promise<void> {
  const { store, busy } = jobs();
  await settleJob(id);
  const job = store.get(id);
  if (job === null || busy.has(id) || !mayHaveTemporaryAcls(job)) return;
  busy.set(id, { isStopRequested: true });
  try {
    await new FinishRun({ job, store, clusterOf: findCluster, cancelled: () => true })
      .abandon()
      .catch((error: unknown) => {
        // Its znodes are gone with their ensemble.
        if (!isApiError(error) || error.code !== 'CLUSTER_REPLACED') throw error;
      });
    const facts = { ...withoutDeadline(job).facts, isAbandoned: true };
    endJob(store, { ...job, state: 'cancelled', facts });
  } finally {
    busy.delete(id);
  }
}

/** Never rejects. While the cluster does not answer or is read-only, the job keeps its deadline, and is tried again. */
export async function abandonJob(id: string): Promise<void> {
  try {
    const job = jobs().store.get(id);
    if (job === null || jobs().busy.has(id) || !mayHaveTemporaryAcls(job)) return;
    if ((job.facts.abandonAt ?? Infinity) > clock.now())
      saveJob(jobs().store, withAbandonAt(job, clock.now()));
    await removeEntries(id);
  } catch (err) {
    consoleHost().log.info({ event: 'jobNotAbandoned', job: id, err }, 'temporary ACL entries still exist');
  }
}

/** Also finds the jobs that a crash has interrupted, and those of earlier releases. */
export async function abandonOverdueJobs(): Promise<void> {
  const { store, busy } = jobs();
  const ids = consoleHost().settings.clusters.flatMap((cluster) => store.stoppedBeforeFinalAcls(cluster.id));
  for (const id of ids) {
    const stored = store.get(id);
    if (stored === null || busy.has(id)) continue;
    const job = withDeadline(stored);
    if (job !== stored) saveJob(store, job);
    // A running undo needs the entries too.
    if (store.countInProgress(job.cluster).running > 0) continue;
    if (!isUndone(job) && (job.facts.abandonAt ?? Infinity) > clock.now()) continue;
    await abandonJob(id);
    if (!isUndone(job) && store.get(id)?.facts.isAbandoned === true) auditDiscard(job);
  }
}

export function startAbandoningJobs(): void {
  const loop = every('abandonedJobs', minuteMs, abandonOverdueJobs);
  onStop('work', () => loop.stop());
}
