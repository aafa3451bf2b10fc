import 'server-only';
import type { AuditResult } from '@/lib/access/accounts/audit';
import { clock } from '@/lib/config/clock';
import { accounts } from '@/lib/services/core/access/accounts';
import type { Actor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import type { JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { journalRow } from '@/lib/services/core/journal/change-facts';
import type { Settlement } from '@/lib/services/core/journal/entry-writer';
import { plannedIfPartial, progressText } from '@/lib/services/core/journal/job-progress';
import { journalFirst, journalOutcome } from '@/lib/services/core/journal/journal';
import { lostRace } from '@/lib/services/core/journal/recreated';
import { undoneEntryOf } from './job-origin';
import type { JobRecord, JobStore } from './job-store';
import { storePairs } from './job-pairs';
import { otherSourceOf } from './touched';

/** The entry for a whole job in the history, and the lines of the audit log for each of its runs. */

interface RunFacts {
  readonly code?: string | undefined;
  readonly items: number;
  readonly planned?: number | undefined;
}

/** The path of several roots is their common ancestor, which is not deleted. */
const listedKindOf = ({ kind, facts }: JobRecord): JobRecord['kind'] =>
  kind === 'deleteTree' && facts.roots > 1 ? 'deleteChildren' : kind;

/** The lines have the name of the user who began this run, also if another one approved or stopped it. */
function auditRun(store: JobStore, job: JobRecord, result: AuditResult, facts: RunFacts): void {
  const { id, head, path, actor } = job;
  const { approval, restoredTo } = job.facts;
  const undoes = undoneEntryOf(job);
  const people = approval?.decided?.how === 'approved' && {
    requester: approval.asked.name,
    approver: approval.decided.name,
  };
  const own = { change: head, ...facts, ...(undoes !== null && { undoes }), restoredTo };
  // The history has a move only at its destination.
  for (const cluster of new Set([
    job.cluster,
    otherSourceOf(job) ?? job.cluster,
    ...store.items.clustersOf(id),
  ])) {
    const details = { ...(cluster === job.cluster ? own : { job: id, ...facts }), ...people };
    const event = { act: listedKindOf(job), cluster, paths: [path], result, details, job: id };
    recordAuditEvent(event, actor ?? undefined);
  }
}

/** Begins a run, and returns the id of the job's entry. A resumed job keeps the entry of its first run. */
export function beginRun(store: JobStore, job: JobRecord, actor: Actor): number {
  const head = job.head ?? openHead(store, job, actor);
  const { items, done } = store.counts(job.id);
  auditRun(store, { ...job, head, actor }, 'started', { items: items - done });
  return head;
}

function openHead(store: JobStore, job: JobRecord, actor: Actor): number {
  const { items } = store.counts(job.id);
  const entry = {
    cluster: job.cluster,
    at: clock.now(),
    path: job.path,
    kind: listedKindOf(job),
    actor,
    job: job.id,
    items,
    copy: job.facts.copy,
    restoredTo: job.facts.restoredTo ?? null,
    undoes: undoneEntryOf(job),
  };
  return journalFirst((journal) => {
    const id = journal.add({ ...entry, isJobHead: true, before: null, after: null });
    if (job.facts.pairs !== undefined) storePairs(id, job.facts.pairs);
    return id;
  });
}

/** A discard or an undo settles a job again, long after its user's run has ended. */
const isRunUnreported = ({ id, cluster, head }: JobRecord): boolean =>
  journalRow(cluster, head!)?.outcome === 'unknown' ||
  accounts()
    .audit.znodes.runsIn(cluster)
    .some(({ job }) => job === id);

/** `sent` is given at the end of a run. */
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
  const endsRun = sent !== undefined || isRunUnreported(job);
  journalOutcome((journal) => journal.settle(head, { ...result, items: applied, sent }));
  if (!endsRun) return;
  const planned = plannedIfPartial({
    outcome: result.outcome,
    message: result.message ?? null,
    items: applied,
  });
  // The earlier runs have their own lines, perhaps with another name.
  const { doneBefore = 0 } = job.facts;
  const facts = {
    code: result.code ?? undefined,
    items: applied - doneBefore,
    planned: planned && planned - doneBefore,
  };
  auditRun(store, job, planned === undefined ? result.outcome : 'partial', facts);
}

/** Records that a user has given up a job that has run, or that the console has after its deadline. */
export function auditDiscard({ id, cluster, path }: JobRecord): void {
  recordAuditEvent({ act: 'discardJob', cluster, paths: [path], details: { job: id } });
}
