import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ApprovalRequest, ApprovalView, JobRunRequest, JobView } from '@/lib/api/jobs';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { currentActor, type Actor } from '@/lib/services/core/access/actor';
import { pathNeedsApproval } from '@/lib/services/core/access/second-person';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import type { JobRecord } from '../store/job-store';
import { findJob, jobs, mayDecide, viewOf } from '../lifecycle/registry';
import { otherSourceOf } from '../store/touched';

/**
 * Plans that a second person approves. A plan is immutable, and each znode is checked again when it runs, so it runs as it
 * was reviewed or not at all. Even a change of one znode becomes a job, because jobs already store, show and recheck a
 * plan.
 */

const waitingMax = 200;

const approvalOf = (job: JobRecord): ApprovalView | null => job.facts.approval;

export function isApproved(job: JobRecord): boolean {
  const how = approvalOf(job)?.decided?.how;
  return !job.facts.needsApproval || how === 'approved' || how === 'emergency';
}

/** Applies the approval rules that were added after the plan was made. */
export async function applyNewApprovalRules(job: JobRecord): Promise<void> {
  if (job.facts.needsApproval || consoleHost().settings.access.approval.length === 0) return;
  const { store } = jobs();
  const slice = new TimeSlice();
  for (const { cluster, path } of store.items.pending(job.id, true)) {
    if (!pathNeedsApproval(cluster, path)) {
      await slice.yieldIfDue();
      continue;
    }
    const current = store.get(job.id);
    if (current !== null) store.put({ ...current, facts: { ...current.facts, needsApproval: true } });
    return;
  }
}

function signature(actor: Actor, note: string | null) {
  return { name: actor.name, at: clock.now(), note: note === '' ? null : note };
}

const withApproval = (job: JobRecord, approval: ApprovalView): JobRecord => ({
  ...job,
  facts: { ...job.facts, approval },
});

/** The request and the decision each have an entry in the audit log, under the name of the person who made it. */
export function noteApproval(
  act: 'requestApproval' | 'withdrawApproval' | 'approve' | 'reject',
  job: JobRecord,
): void {
  const { asked, decided } = approvalOf(job)!;
  const { items } = jobs().store.counts(job.id);
  const details = { job: job.id, items, ...(decided !== null && { requester: asked.name }) };
  const reason = act === 'withdrawApproval' ? null : (decided ?? asked).note;
  for (const cluster of new Set([job.cluster, otherSourceOf(job) ?? job.cluster]))
    recordAuditEvent({ act, cluster, paths: [job.path], details }, { ...currentActor(), reason });
}

function submitForApproval(job: JobRecord, actor: Actor): JobRecord {
  const { store } = jobs();
  if (store.countInProgress(job.cluster).waiting >= waitingMax) {
    throw new ApiError('TOO_MANY', `${waitingMax} plans are already waiting for approval.`, {
      limit: waitingMax,
    });
  }
  const asked = withApproval(
    { ...job, facts: { ...job.facts, author: job.actor ?? actor }, actor, state: 'waiting' },
    {
      asked: signature(actor, actor.reason),
      decided: null,
    },
  );
  store.put(asked);
  noteApproval('requestApproval', asked);
  return asked;
}

/** Decides whether a plan runs now, waits for approval (`held`), or runs as an emergency. */
export function applyApprovalRule(
  job: JobRecord,
  run: JobRunRequest,
  actor: Actor,
): { readonly held: JobRecord } | { readonly job: JobRecord; readonly actor: Actor } {
  if (isApproved(job)) return { job, actor };
  if (run.without === 'ask') return { held: submitForApproval(job, actor) };
  if (run.without !== 'emergency') {
    throw new ApiError(
      'APPROVAL_REQUIRED',
      'A second person must approve this plan. Request approval, or run it as an emergency.',
      { job: job.id },
    );
  }
  if (actor.reason === null)
    throw new ApiError('REASON_REQUIRED', 'An emergency needs a reason, which is included in the alert.');
  const approval = {
    asked: signature(actor, actor.reason),
    decided: { ...signature(actor, actor.reason), how: 'emergency' as const },
  };
  return { job: withApproval(job, approval), actor: { ...actor, reason: `Emergency: ${actor.reason}` } };
}

/** Applies a decision. For an approval, returns the plan and its requester, with whose permissions it runs. */
export function decide(
  cluster: ClusterSettings,
  id: string,
  { decision, note = '' }: ApprovalRequest,
): { readonly job: JobRecord; readonly actor: Actor } | JobView {
  const job = findJob(cluster, id);
  setAuditPaths([job.path]);
  const approval = approvalOf(job);
  if (job.state !== 'waiting' || approval === null || job.actor === null) return viewOf(job);
  const actor = currentActor();
  if (!mayDecide(job)) {
    const message =
      'You cannot approve or reject a plan that you created or submitted. You also need the "approve" permission for its paths.';
    throw new ApiError('FORBIDDEN', message, { right: 'approve', cluster: cluster.id });
  }
  const how = decision === 'approve' ? ('approved' as const) : ('refused' as const);
  const decided = withApproval(job, { ...approval, decided: { ...signature(actor, note.trim()), how } });
  if (how === 'refused') {
    const refused: JobRecord = { ...decided, state: 'refused' };
    jobs().store.put(refused);
    noteApproval('reject', refused);
    return viewOf(refused);
  }
  return { job: { ...decided, state: 'planned' }, actor: job.actor };
}
