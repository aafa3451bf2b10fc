import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { singleton } from '@/lib/config/singleton';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession, sessionAttachHooks } from '@/lib/services/core/clusters/sessions';
import { journal } from '@/lib/services/core/journal/journal';
import { CleanupWriter } from '../cleanup/cleanup-writer';
import { FinishRun } from '../running/finish-run';
import { endJob } from './job-end';
import { JobWriter, type RunContext } from '../running/job-writer';
import { jobs, unsavedJobs } from './registry';
import { settleSent } from '../running/settle-sent';

/** Settles the unanswered changes of a job that is not running, before it is counted, discarded, resumed or undone. */

/** How long a request waits for that. The job's view then says how many changes are still unanswered. */
const waitMaxMs = 3_000;

const settling = singleton('settlingJobs', () => new Map<string, Promise<void>>());
const unreachable = singleton('unsettledJobs', () => new Set<string>());

/** `cancelled` ends the wait for a lost connection. */
export async function settleUnanswered(context: RunContext): Promise<void> {
  const { job, store } = context;
  if (store.unansweredOf(job) === 0) return;
  if (job.facts.cleanup !== undefined) await new CleanupWriter(context, store.cleanupOf(job.id)).settleLost();
  await settleSent(new JobWriter(context));
  await new FinishRun(context).settleSent();
}

async function settle(id: string): Promise<void> {
  const { store } = jobs();
  const current = () => unsavedJobs().get(id) ?? store.get(id);
  const job = current();
  if (job === null || job.head === null || job.state === 'running') return;
  if (store.unansweredOf(job) > 0)
    await settleUnanswered({ job, store, clusterOf: findCluster, cancelled: () => true });
  // After a crash, the entry for the whole job has no outcome yet. That of an archived job is not known.
  else if (journal().head(id)?.row.outcome !== 'unknown' || job.facts.archivedAt !== undefined) return;
  const settled = current();
  if (settled !== null && !jobs().busy.has(id)) endJob(store, settled);
}

/** Rejects if the cluster does not answer. A running job settles its own changes. */
export function settleJob(id: string): Promise<void> {
  const known = settling().get(id);
  if (known !== undefined || jobs().busy.has(id)) return known ?? Promise.resolve();
  const attempt = settle(id).finally(() => settling().delete(id));
  settling().set(id, attempt);
  return attempt;
}

/** Never rejects. It does not wait again for a cluster that is still down, because pages poll their jobs. */
export async function trySettlingJob(id: string): Promise<void> {
  const job = jobs().store.get(id);
  if (job?.state !== 'interrupted' && job?.state !== 'cancelled') return;
  const attempt = settleJob(id).then(
    () => unreachable().delete(id),
    () => unreachable().add(id),
  );
  if (unreachable().has(id) && clusterSession(findCluster(job.cluster)).view().state !== 'connected') return;
  const timeout = new AbortController();
  const late = sleep(waitMaxMs, null, { signal: timeout.signal, ref: false }).then(() =>
    unreachable().add(id),
  );
  await Promise.race([attempt, late]);
  timeout.abort();
}

/** So that the history and the audit log are right after a crash, even if nobody opens the job. */
export function settleJobsOnEachSession(): void {
  sessionAttachHooks().set('unansweredJobs', async (cluster) => {
    for (const { id } of jobs().store.listActive(cluster)) await trySettlingJob(id);
  });
}
