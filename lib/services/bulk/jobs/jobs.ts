import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError, isApiError } from '@/lib/api/errors';
import { jobKindOf, ruleKindOf } from '@/lib/api/job-kinds';
import { asksForAcl, confirmOf } from '@/lib/api/job-risk';
import type { ApprovalRequest, JobRequest, JobRunRequest, JobView } from '@/lib/api/jobs';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { asActor, currentActor, type Actor } from '@/lib/services/core/access/actor';
import { currentAuditContext, type AuditContext } from '@/lib/services/core/audit/context';
import { findCluster } from '@/lib/services/core/clusters/find';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { pathNeedsApproval } from '@/lib/services/core/access/second-person';
import { decide, noteApproval, applyApprovalRule, applyNewApprovalRules } from './review/approval';
import { AccessCheck } from './checks/access-check';
import { abandonJob, withoutDeadline } from './lifecycle/abandon';
import {
  checkPlanAccess,
  PlannedAccess,
  requireUnmaskingAllowed,
  type PlanAccess,
} from './checks/plan-access';
import { discard, saveJob } from './lifecycle/job-end';
import { auditDiscard, beginRun } from './store/job-head';
import type { JobRecord } from './store/job-store';
import { jobErrorOf, work } from './lifecycle/job-work';
import { pairsOf } from './store/job-pairs';
import { deletesCopiesOf } from './items/pairs';
import { PlanBuilder } from './planning/plan';
import { finishCreates } from './planning/plan-finish';
import { plannerOf } from './planners/planners';
import { readJob } from './lifecycle/read-jobs';
import {
  findJob,
  isOwnJob,
  isResumable,
  jobs,
  mayDecide,
  mayHaveChanged,
  mayStillRun,
  planning,
  unsavedJobs,
  viewOf,
  trackJobWork,
  type ActiveJob,
} from './lifecycle/registry';
import { trySettlingJob } from './lifecycle/settle-job';
import { isSingle, permitsItem, requireItems, requireJobs, requireNeeded, seesJob } from './store/touched';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { snapshotClusterId } from '@/lib/api/snapshots';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { requireDiskRoom } from '@/lib/services/core/disk/refusal';
import { afterChanges } from './lifecycle/after-changes';

/** Bulk jobs: plans them in the background, runs and stops them, and resumes them after an interruption. */

/** How many jobs may be planning or running at once, across all clusters. */
const busyMax = 4;

function requireFreeSlot(): void {
  if (jobs().busy.size < busyMax) return;
  throw new ApiError(
    'TOO_MANY',
    `${busyMax} jobs are already planning or running. Wait for one to finish, or stop it.`,
  );
}

/** Call it before the job is stored, and take the slot afterwards, so that a failed write takes none. */
function admitJob(): ActiveJob {
  requireFreeSlot();
  requireDiskRoom();
  return { isStopRequested: false };
}

/** Starts planning a job. This changes no znodes. */
export async function planJob(
  cluster: ClusterSettings,
  given: JobRequest,
  proposal?: JobView['proposal'],
): Promise<JobView> {
  const planner = plannerOf(given.kind);
  const request = { ...given, ...(await planner.target?.(cluster, given)) };
  const touched = requireNeeded(request.kind, planner.needs(cluster, request));
  await planner.check(cluster, request);
  const { store, busy } = jobs();
  const actor = currentActor();
  const id = randomUUID();
  const requestFacts = planner.facts?.(cluster, request);
  const ruleKind = ruleKindOf(request.kind, requestFacts ?? {});
  const active = admitJob();
  const roots = planner.roots(request);
  const access = new PlannedAccess(actor);
  const plan = new PlanBuilder(
    {
      add(items) {
        requireItems(items, actor, ruleKind);
        access.note(items);
        store.items.add(id, items);
      },
      remove: (seqs) => store.items.remove(id, seqs),
      amend: (seq, args) => store.items.amend(id, seq, args),
      renumber: (first, last) => store.items.renumber(id, first, last),
      reserve: (parents) => store.parentsOf(id).save(parents),
      permits: (item) => permitsItem(item, actor, ruleKind),
    },
    () => active.isStopRequested,
    pathNeedsApproval,
  );
  plan.access = new AccessCheck({
    parentAcl: 'parentAcl' in request ? request.parentAcl : undefined,
    newAcl: 'newAcl' in request ? request.newAcl : undefined,
    isRecorded: jobKindOf(request.kind).recordedValues === 'all',
  });
  plan.facts.roots = roots.length;
  plan.facts.namesSources = true;
  Object.assign(plan.facts, requestFacts);
  if (proposal !== undefined) plan.facts.proposal = proposal;
  if (needsLogin()) plan.facts.touched = touched;
  const job: JobRecord = {
    id,
    cluster: cluster.id,
    kind: request.kind,
    path: commonAncestorOf(roots),
    state: 'planning',
    at: clock.now(),
    facts: { ...plan.facts },
    actor,
    head: null,
    error: null,
  };
  store.put(job);
  busy.set(id, active);
  // The facts are shown while they are collected.
  planning().set(id, plan);
  const planned = planner
    .plan(cluster, request, plan)
    .then(() => finishCreates(plan))
    .then(() => plan.checkFormats())
    .finally(() => plan.close())
    .then(async () => {
      await plan.finish();
      if (!active.isStopRequested)
        Object.assign(plan.facts, await access.finish(store, { ...job, facts: plan.facts }));
      saveJob(store, { ...job, facts: plan.facts, state: active.isStopRequested ? 'cancelled' : 'planned' });
    })
    .catch((error: unknown) =>
      saveJob(store, { ...job, facts: plan.facts, state: 'failed', error: jobErrorOf(cluster, job, error) }),
    )
    .finally(() => {
      planning().delete(id);
      busy.delete(id);
    });
  trackJobWork([cluster], planned);
  return viewOf(job);
}

function requireConfirmed(job: JobRecord, run: JobRunRequest): void {
  const wanted = confirmOf({ ...job.facts, kind: job.kind, path: job.path });
  if (wanted !== undefined && run.confirm !== wanted)
    throw new ApiError('BAD_REQUEST', `This deletes znodes; confirm must be ${JSON.stringify(wanted)}.`);
  if (job.facts.lockout.length > 0 && run.allowLockout !== true) {
    const lost = job.facts.lockout;
    throw new ApiError(
      'LOCKOUT',
      `With this ACL the console itself would have no ${lost.join(' and no ')} there.`,
      {
        path: job.path,
        missing: lost,
      },
    );
  }
}

/** A plan must not run on another cluster that has since taken over the address. */
async function requireSameClusters(job: JobRecord): Promise<void> {
  for (const touched of jobs().store.items.clustersOf(job.id))
    await lineageOf(touched).requireSameSince(job.at, 'The plan');
  // The znodes of a backup have no zxids that would show the difference.
  if (job.facts.copy?.from.cluster === snapshotClusterId && (openedSnapshot()?.openedAt ?? 0) > job.at)
    throw new ApiError('CLUSTER_REPLACED', 'The plan copies from a snapshot that has since been replaced.');
}

/** The part of starting a job that must wait. A move of an earlier release gets its pairs here. */
async function prepareToRun(job: JobRecord): Promise<void> {
  if (!mayStillRun(job)) return;
  await requireSameClusters(job);
  const { store } = jobs();
  const pairs = job.facts.pairs === undefined ? await pairsOf(store, job.id) : null;
  const current = pairs && (unsavedJobs().get(job.id) ?? store.get(job.id));
  if (current && !jobs().busy.has(job.id)) saveJob(store, { ...current, facts: { ...current.facts, pairs } });
}

/** Across clusters, two opposite moves could each check its copies, and then delete those of the other. */
function requireNoOppositeMove({ facts: { pairs } }: JobRecord): void {
  const { store, busy } = jobs();
  for (const id of pairs === undefined ? [] : busy.keys()) {
    const { state, facts } = store.get(id) ?? {};
    const other = state === 'running' ? facts?.pairs : undefined;
    if (other !== undefined && (deletesCopiesOf(pairs!, other) || deletesCopiesOf(other, pairs!)))
      throw new ApiError(
        'TOO_MANY',
        'Another job is moving these znodes. Wait for it to finish, or stop it.',
      );
  }
}

/** Running, forwarding or stopping somebody else's plan needs the permissions that the plan itself needs. */
function requireControl(job: JobRecord): void {
  Object.assign(currentAuditContext(), { act: 'jobs', paths: [job.path] } satisfies Partial<AuditContext>);
  requireJobs(job);
  const ruleKind = ruleKindOf(job.kind, job.facts);
  if (!isSingle(ruleKind) || !needsLogin() || isOwnJob(job)) return;
  const items = [...jobs().store.items.all(job.id)];
  const unknown = { cluster: job.cluster, op: 'set', path: job.path, args: {} } as const;
  requireItems(items.length > 0 ? items : [unknown], currentActor(), ruleKind);
}

/** Runs a planned job, or resumes an interrupted or stopped one. If it is already running, only returns its state. */
export function runJob(cluster: ClusterSettings, id: string, run: JobRunRequest): Promise<JobView> {
  return startJob(cluster, id, run).catch((error: unknown) => {
    const job = isApiError(error) && jobs().store.get(id);
    if (!job || !mayHaveChanged(job) || !seesJob(job)) throw error;
    throw new ApiError(
      error.code,
      afterChanges(error.message),
      { ...error.details, hasChanges: true },
      { cause: error },
    );
  });
}

async function startJob(cluster: ClusterSettings, id: string, run: JobRunRequest): Promise<JobView> {
  const mayBegin = (one: JobRecord): boolean =>
    (one.state === 'planned' || isResumable(one)) && !jobs().busy.has(id);
  const before = findJob(cluster, id);
  await prepareToRun(before);
  if (!mayBegin(before)) return readJob(cluster, id);
  await applyNewApprovalRules(before);
  const actor = currentActor();
  requireControl(before);
  requireChanges(before, actor);
  const access = await checkPlanAccess(jobs().store, before, actor);
  const job = findJob(cluster, id);
  if (!mayBegin(job)) return viewOf(job);
  requireConfirmed(job, run);
  requireUnmaskingAllowed(access, run);
  const decision = applyApprovalRule(job, run, actor);
  return 'held' in decision ? viewOf(decision.held) : begin(cluster, decision.job, decision.actor, access);
}

/** A second person approves or rejects a waiting plan. An approved plan runs with the requester's permissions. */
export async function decideJob(
  cluster: ClusterSettings,
  id: string,
  request: ApprovalRequest,
): Promise<JobView> {
  const access = request.decision === 'approve' ? await prepareToApprove(findJob(cluster, id)) : null;
  if (access !== null && findJob(cluster, id).state === 'waiting') requireUnmaskingAllowed(access, request);
  // There is no await from here on: if two people approve at once, the second finds the job running.
  const decided = decide(cluster, id, request);
  if (!('job' in decided)) return decided;
  const { job, actor } = decided;
  requireChanges(job, actor);
  admitJob();
  requireNoOppositeMove(job);
  noteApproval('approve', job);
  return begin(cluster, job, actor, access);
}

/** Checks the requester's present permissions. Returns null if the caller has nothing to decide. */
async function prepareToApprove(job: JobRecord): Promise<PlanAccess | null> {
  await prepareToRun(job);
  if (job.state !== 'waiting' || !mayDecide(job)) return null;
  const since = job.facts.approval?.asked.at;
  return checkPlanAccess(jobs().store, job, job.actor, { since, isForOthers: true }).catch(
    (cause: unknown) => {
      if (!isApiError(cause, 'FORBIDDEN')) throw cause;
      const message = `The requester may no longer run this plan, so it can only be rejected. ${cause.message}`;
      throw new ApiError('REQUESTER_FORBIDDEN', message, {}, { cause });
    },
  );
}

/** The actor must be allowed to change every cluster that the plan touches. */
function requireChanges({ id }: JobRecord, actor: Actor): void {
  for (const touched of jobs().store.items.clustersOf(id))
    requireAllowed(findCluster(touched), 'change', actor);
}

function begin(cluster: ClusterSettings, job: JobRecord, actor: Actor, access: PlanAccess | null): JobView {
  const { id } = job;
  const { store } = jobs();
  const clusters = store.items.clustersOf(id).map(findCluster);
  const active = admitJob();
  requireNoOppositeMove(job);
  // After an approval, the request is the approver's and the work is the requester's.
  const head = asActor(actor, () => beginRun(store, job, actor));
  // A resumed job keeps the count of an earlier run that has no such values left.
  const unmasked = (job.head === null || access?.seqs.size) && access?.unmasked;
  const earlier = job.head !== null && {
    doneBefore: store.counts(id).done,
    begunBy: job.facts.begunBy ?? job.actor?.name ?? undefined,
  };
  const facts = { ...withoutDeadline(job).facts, ...unmasked, ...earlier };
  const running: JobRecord = { ...job, facts, state: 'running', actor, head, error: null };
  access?.begin(actor);
  store.put(running);
  jobs().busy.set(id, active);
  unsavedJobs().delete(id);
  trackJobWork(
    clusters,
    asActor(actor, () => work(cluster, running, clusters, active, access?.seqs ?? new Set())),
  );
  return viewOf(running);
}

/**
 * Stops a job after the current chunk, or cancels one that is not running. Applied changes are not undone, except that a
 * cleanup by age restores a partly deleted child.
 */
export async function stopJob(cluster: ClusterSettings, id: string): Promise<JobView> {
  requireControl(findJob(cluster, id));
  const { store, busy } = jobs();
  if (!busy.has(id)) await trySettlingJob(id);
  const job = findJob(cluster, id);
  const active = busy.get(id);
  if (active === undefined && (job.state === 'interrupted' || job.facts.abandonAt !== undefined))
    auditDiscard(job);
  if (active !== undefined) active.isStopRequested = true;
  else if (job.state === 'interrupted' && store.cleanupOf(id).progress.partial !== null) {
    requireChanges(job, currentActor());
    begin(cluster, job, currentActor(), null);
    busy.get(id)!.isStopRequested = true;
  } else if (['planned', 'interrupted', 'waiting'].includes(job.state) || asksForAcl(job)) {
    const cancelled = discard(store, job);
    if (job.state === 'waiting') noteApproval('withdrawApproval', cancelled);
  }
  if (active === undefined) await abandonJob(id);
  return readJob(cluster, id);
}
