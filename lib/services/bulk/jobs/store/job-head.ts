import 'server-only';
import type { AuditResult } from '@/lib/access/accounts/audit';
import { clock } from '@/lib/config/clock';
import type { Actor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import type { Settlement } from '@/lib/services/core/journal/entry-writer';
import { plannedIfPartial, progressText } from '@/lib/services/core/journal/job-progress';
import { journalFirst, journalOutcome } from '@/lib/services/core/journal/journal';
import { lostRace } from '@/lib/services/core/journal/recreated';
import { undoneEntryOf } from './job-origin';
import type { JobRecord, JobStore } from './job-store';
import { storePairs } from './job-pairs';
import { otherSourceOf } from './touched';

/** The entry for a whole job in the history, from which the audit log takes its lines. */

/** The history has a move only at its destination. */
function auditOtherCluster(job: JobRecord, result: AuditResult, counts: object): void {
  const cluster = otherSourceOf(job);
  if (cluster === null) return;
  const details = { job: job.id, ...counts };
  recordAuditEvent({ act: job.kind, cluster, paths: [job.path], result, details }, job.actor ?? undefined);
}

export function openHead(store: JobStore, job: JobRecord, actor: Actor): number {
  const { items } = store.counts(job.id);
  const entry = {
    cluster: job.cluster,
    at: clock.now(),
    path: job.path,
    // The path of several roots is their common ancestor, which is not deleted.
    kind: job.kind === 'deleteTree' && job.facts.roots > 1 ? 'deleteChildren' : job.kind,
    actor,
    job: job.id,
    items,
    copy: job.facts.copy,
    restoredTo: job.facts.restoredTo ?? null,
    undoes: undoneEntryOf(job),
  };
  const head = journalFirst((journal) => {
    const id = journal.add({ ...entry, isJobHead: true, before: null, after: null });
    if (job.facts.pairs !== undefined) storePairs(id, job.facts.pairs);
    return id;
  });
  auditOtherCluster({ ...job, actor }, 'started', { items });
  return head;
}

export function settleHead(store: JobStore, job: JobRecord, sent?: JournaledWrite): void {
  const { id, head, state } = job;
  if (head === null) return;
  const { items, done, faults } = store.counts(id);
  // The job lists these as errors, but they did change their znodes.
  const raced = store.items.faults(id, faults).filter(({ code }) => code === lostRace.code).length;
  const applied = done + raced;
  const total = items + (job.facts.omittedCount ?? 0);
  const isDone = state === 'done' || (raced > 0 && applied === items);
  const { children } = store.cleanupOf(id).progress.skipped;
  const skips = children > 0 && state === 'done' ? ` Skipped children: ${children}.` : '';
  const result: Settlement = {
    outcome: isDone ? 'done' : store.unansweredOf(job) > 0 ? 'unknown' : 'failed',
    code:
      raced > 0
        ? lostRace.code
        : state === 'cancelled'
          ? 'STOPPED'
          : skips === ''
            ? null
            : 'CHILDREN_SKIPPED',
    message: isDone && applied === total ? null : progressText(applied, total, state) + skips,
  };
  journalOutcome((journal) => journal.settle(head, { ...result, items: applied, sent }));
  const planned = plannedIfPartial({
    outcome: result.outcome,
    message: result.message ?? null,
    items: applied,
  });
  auditOtherCluster(job, planned === undefined ? result.outcome : 'partial', { items: applied, planned });
}
