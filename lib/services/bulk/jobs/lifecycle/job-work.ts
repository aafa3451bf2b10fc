import 'server-only';
import { isApiError } from '@/lib/api/errors';
import type { JobView } from '@/lib/api/jobs';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { asApiError } from '@/lib/services/core/clusters/failures';
import { findCluster } from '@/lib/services/core/clusters/find';
import { asJournaled, type JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterChanged } from '@/lib/services/core/probes/changed';
import { CleanupRun } from '../cleanup/cleanup-run';
import { abandonJob, withDeadline } from './abandon';
import { endJob, logUnsaved } from './job-end';
import { hasEntries } from '../store/job-entries';
import { JobRun } from '../running/job-run';
import type { JobRecord } from '../store/job-store';
import type { RunContext } from '../running/job-writer';
import { jobs, type ActiveJob } from './registry';
import { settleJob, settleUnanswered } from './settle-job';

/** The background work of a running job, and the state in which it ends. */

/** How long a stop waits for a lost connection, to find out what became of the last transaction. */
const stopWaitMaxMs = 10_000;

export function jobErrorOf(
  cluster: ClusterSettings,
  job: JobRecord,
  error: unknown,
): NonNullable<JobView['error']> {
  const known = asApiError(error, clusterSession(cluster), job.path);
  if (isApiError(known)) {
    const { code, message, details } = known;
    return {
      code,
      message,
      ...(details['storable'] === true && { storable: true }),
      ...(code === 'FORBIDDEN' && details['right'] === 'reveal' && { lost: 'reveal' }),
    };
  }
  consoleHost().log.error(
    { event: 'jobFailed', cluster: cluster.id, job: job.id, err: error },
    'a job failed',
  );
  return { code: 'INTERNAL', message: 'An internal error occurred. See the console log for details.' };
}

async function run(context: RunContext): Promise<JobRecord['state']> {
  const { job, store } = context;
  // A check that began before the job was resumed must end first.
  await settleJob(job.id).catch(() => undefined);
  // Later jobs may have needed the space while this one was stopped.
  if (job.facts.undo.kept !== 'nothing' && store.counts(job.id).done > 0 && !hasEntries(job.id))
    store.put((context.job = { ...job, facts: { ...job.facts, lacksEarlyEntries: true } }));
  if (job.facts.cleanup !== undefined) return new CleanupRun(context, store.cleanupOf(job.id)).run();
  await settleUnanswered(context);
  return new JobRun(context).run();
}

/** Returns whether the job now knows the outcome of all that it sent. */
async function settleAfterStop(context: RunContext, active: ActiveJob): Promise<boolean> {
  const deadline = performance.now() + stopWaitMaxMs;
  const cancelled = (): boolean => active.isInterrupted === true || performance.now() > deadline;
  try {
    if (cancelled() || context.store.unansweredOf(context.job) === 0) return false;
    await settleUnanswered({ ...context, cancelled });
    return true;
  } catch {
    return false;
  }
}

function lossOf(error: unknown): Pick<NonNullable<JobView['error']>, 'lost'> {
  if (!isApiError(error, 'FORBIDDEN')) return {};
  const { right } = error.details;
  return { lost: right === undefined ? 'account' : right === 'reveal' ? 'reveal' : 'permission' };
}

async function runToEnd(
  cluster: ClusterSettings,
  context: RunContext,
  active: ActiveJob,
): Promise<JobRecord> {
  try {
    const state = await run(context);
    return { ...context.job, state };
  } catch (error) {
    const isSettled = active.isStopRequested && (await settleAfterStop(context, active));
    const state = active.isStopRequested ? 'cancelled' : 'interrupted';
    if (isSettled) return { ...context.job, state, error: null };
    return { ...context.job, state, error: { ...jobErrorOf(cluster, context.job, error), ...lossOf(error) } };
  }
}

export async function work(
  cluster: ClusterSettings,
  job: JobRecord,
  clusters: readonly ClusterSettings[],
  active: ActiveJob,
  unmasking: ReadonlySet<number>,
): Promise<void> {
  const { store, busy } = jobs();
  const releases = clusters.map((touched) => clusterSession(touched).hold());
  const sent: JournaledWrite = { session: null, zxid: null };
  // A reload can give an id to another ensemble while the job runs.
  const known = new Map(consoleHost().settings.clusters.map((one) => [one.id, one]));
  const clusterOf = (id: string): ClusterSettings => {
    const current = findCluster(id);
    return known.get(id) ?? current;
  };
  const context = { job, store, clusterOf, cancelled: () => active.isStopRequested, unmasking };
  let ended = await asJournaled(sent, () => runToEnd(cluster, context, active));
  try {
    // A partly deleted child needs attention, unless its cluster is gone.
    const isUnfinished =
      store.cleanupOf(job.id).progress.partial !== null && ended.error?.code !== 'CLUSTER_REPLACED';
    if ((active.isInterrupted || isUnfinished) && ended.state === 'cancelled')
      ended = { ...ended, state: 'interrupted' };
    endJob(store, withDeadline(ended), sent);
  } catch (error) {
    logUnsaved(job.id, error);
  } finally {
    busy.delete(job.id);
    for (const release of releases) release();
    for (const touched of clusters) clusterChanged(touched);
  }
  // Nobody who stops a job expects it to leave a znode open to everyone.
  if (ended.state === 'cancelled' && job.facts.temporaryAcls?.opensToAnyone === true)
    await abandonJob(job.id);
}
