import 'server-only';
import { consoleHost } from '@/lib/config/host';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { catchUpLater } from '@/lib/services/core/disk/disk-state';
import { settleHead } from '../store/job-head';
import { undoneEntryOf } from '../store/job-origin';
import type { JobRecord, JobStore } from '../store/job-store';
import { isUndone, unsavedJobs } from './registry';

/** Stores the state in which a plan or a run ends. */

export const logUnsaved = (job: string, err: unknown): void =>
  consoleHost().log.error({ event: 'jobNotKept', job, err }, 'the result of a job could not be stored');

/** A shutdown waits only briefly before it closes the database: the job is then interrupted, or must be planned again. */
export function saveJob(store: JobStore, job: JobRecord): void {
  try {
    store.put(job);
    unsavedJobs().delete(job.id);
  } catch (error) {
    unsavedJobs().set(job.id, job);
    catchUpLater(`job ${job.id}`, () => {
      if (unsavedJobs().get(job.id) !== job) return;
      store.put(job);
      unsavedJobs().delete(job.id);
    });
    logUnsaved(job.id, error);
  }
}

export function discard(store: JobStore, job: JobRecord): JobRecord {
  const cancelled: JobRecord = { ...job, state: 'cancelled' };
  store.put(cancelled);
  settleHead(store, cancelled);
  return cancelled;
}

export function endJob(store: JobStore, ran: JobRecord, sent?: JournaledWrite): void {
  const ended = store.withFinalState(ran);
  saveJob(store, ended);
  settleHead(store, ended, sent);
  if (undoneEntryOf(ended) === null) return;
  // An interrupted job needs no attention after its undo, unless it still has a partly deleted child.
  for (const job of store.listActive(ended.cluster))
    if (job.state === 'interrupted' && isUndone(job) && store.cleanupOf(job.id).progress.partial === null)
      discard(store, job);
}
