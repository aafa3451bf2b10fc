import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError, isApiError } from '@/lib/api/errors';
import { ruleKindOf } from '@/lib/api/job-kinds';
import { confirmOf } from '@/lib/api/job-risk';
import type { ApprovalRequest, JobRequest, JobRunRequest, JobView } from '@/lib/api/jobs';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { asActor, currentActor, type Actor } from '@/lib/services/core/access/actor';
import { currentAuditContext, type AuditContext } from '@/lib/services/core/audit/context';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { journalFirst, journalOutcome } from '@/lib/services/core/journal/journal';
import type { Settlement } from '@/lib/services/core/journal/entry-writer';
import { lostRace } from '@/lib/services/core/journal/recreated';
import { asApiError } from '@/lib/services/core/clusters/failures';
import { findCluster } from '@/lib/services/core/clusters/find';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asJournaled, type JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { pathNeedsApproval } from '@/lib/services/core/access/second-person';
import { clusterChanged } from '@/lib/services/core/probes/changed';
import { decide, noteApproval, applyApprovalRule, applyNewApprovalRules } from './approval';
import { CleanupRun } from './cleanup/cleanup-run';
import type { CleanupStore } from './cleanup/cleanup-store';
import { JobRun } from './job-run';
import type { JobRecord, JobStore } from './job-store';
import { undoneEntryOf } from './job-origin';
import { PlanBuilder } from './plan';
import { finishCreates } from './plan-finish';
import { plannerOf } from './planners';
import { readJob } from './read-jobs';
import {
  findJob,
  isOwnJob,
  isResumable,
  isUndone,
  jobs,
  planning,
  unsavedJobs,
  viewOf,
  trackJobWork,
  type ActiveJob,
} from './registry';
import { otherSourceOf, isSingle, permitsItem, requireItems, requireJobs, requireNeeded } from './touched';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { snapshotClusterId } from '@/lib/api/snapshots';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { catchUpLater } from '@/lib/services/core/disk/disk-state';
import { requireDiskRoom } from '@/lib/services/core/disk/refusal';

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
  return { stopAsked: false };
}

/** Starts planning a job. This changes no znodes. */
export async function planJob(
  cluster: ClusterSettings,
  request: JobRequest,
  proposal?: JobView['proposal'],
): Promise<JobView> {
  const planner = plannerOf(request.kind);
  const touched = requireNeeded(request.kind, planner.needs(cluster, request));
  await planner.check(cluster, request);
  const { store, busy } = jobs();
  const actor = currentActor();
  const id = randomUUID();
  const requestFacts = planner.facts?.(cluster, request);
  const ruleKind = ruleKindOf(request.kind, requestFacts ?? {});
  const active = admitJob();
  const roots = planner.roots(request);
  const plan = new PlanBuilder(
    {
      add(items) {
        requireItems(items, actor, ruleKind);
        store.items.add(id, items);
      },
      remove: (seqs) => store.items.remove(id, seqs),
      amend: (seq, args) => store.items.amend(id, seq, args),
      permits: (item) => permitsItem(item, actor, ruleKind),
    },
    () => active.stopAsked,
    pathNeedsApproval,
  );
  plan.facts.roots = roots.length;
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
    .finally(() => plan.close())
    .then(async () => {
      plan.flush();
      plan.facts.quotas = await plan.quotas.excesses(plan.cancelled);
      saveJob(store, { ...job, facts: plan.facts, state: active.stopAsked ? 'cancelled' : 'planned' });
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

function jobErrorOf(cluster: ClusterSettings, job: JobRecord, error: unknown): NonNullable<JobView['error']> {
  const known = asApiError(error, clusterSession(cluster), job.path);
  if (isApiError(known)) {
    const { code, message, details } = known;
    return { code, message, ...(details['storable'] === true && { storable: true }) };
  }
  consoleHost().log.error(
    { event: 'jobFailed', cluster: cluster.id, job: job.id, err: error },
    'a job failed',
  );
  return { code: 'INTERNAL', message: 'An internal error occurred. See the console log for details.' };
}

/** Stores a job. A shutdown waits only briefly before it closes the database: the job is then interrupted, or must be planned again. */
function saveJob(store: JobStore, job: JobRecord): void {
  try {
    store.put(job);
  } catch (error) {
    unsavedJobs().set(job.id, job);
    catchUpLater(`job ${job.id}`, () => {
      if (unsavedJobs().get(job.id) !== job) return;
      store.put(job);
      unsavedJobs().delete(job.id);
    });
    consoleHost().log.error(
      { event: 'jobNotKept', job: job.id, err: error },
      'the result of a job could not be stored',
    );
  }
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
  if (job.state !== 'planned' && job.state !== 'waiting' && !isResumable(job)) return;
  for (const touched of jobs().store.items.clustersOf(job.id))
    await lineageOf(touched).requireSameSince(job.at, 'The plan');
  // The znodes of a backup have no zxids that would show the difference.
  if (job.facts.copy?.from.cluster === snapshotClusterId && (openedSnapshot()?.openedAt ?? 0) > job.at)
    throw new ApiError('CLUSTER_REPLACED', 'The plan copies from a snapshot that has since been replaced.');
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
export async function runJob(cluster: ClusterSettings, id: string, run: JobRunRequest): Promise<JobView> {
  const mayBegin = (one: JobRecord): boolean =>
    (one.state === 'planned' || isResumable(one)) && !jobs().busy.has(id);
  const before = findJob(cluster, id);
  await requireSameClusters(before);
  if (mayBegin(before)) await applyNewApprovalRules(before);
  const job = findJob(cluster, id);
  if (!mayBegin(job)) return viewOf(job);
  const actor = currentActor();
  requireControl(job);
  requireChanges(job, actor);
  requireConfirmed(job, run);
  const decision = applyApprovalRule(job, run, actor);
  return 'held' in decision ? viewOf(decision.held) : begin(cluster, decision.job, decision.actor);
}

/** A second person approves or rejects a waiting plan. An approved plan runs with the requester's permissions. */
export async function decideJob(
  cluster: ClusterSettings,
  id: string,
  request: ApprovalRequest,
): Promise<JobView> {
  if (request.decision === 'approve') await requireSameClusters(findJob(cluster, id));
  // There is no await from here on: if two people approve at once, the second finds the job running.
  const decided = decide(cluster, id, request);
  if (!('job' in decided)) return decided;
  const { job, actor } = decided;
  requireChanges(job, actor);
  admitJob();
  noteApproval('approve', job);
  return begin(cluster, job, actor);
}

/** The actor must be allowed to change every cluster that the plan touches. */
function requireChanges({ id }: JobRecord, actor: Actor): void {
  for (const touched of jobs().store.items.clustersOf(id))
    requireAllowed(findCluster(touched), 'change', actor);
}

function begin(cluster: ClusterSettings, job: JobRecord, actor: Actor): JobView {
  const { id } = job;
  const { store } = jobs();
  const clusters = store.items.clustersOf(id).map(findCluster);
  const active = admitJob();
  // After an approval, the request is the approver's and the work is the requester's.
  const head = job.head ?? asActor(actor, () => openHead(job, actor));
  const running: JobRecord = { ...job, state: 'running', actor, head, error: null };
  store.put(running);
  jobs().busy.set(id, active);
  unsavedJobs().delete(id);
  trackJobWork(
    clusters,
    asActor(actor, () => work(cluster, running, clusters, active)),
  );
  return viewOf(running);
}

function openHead(job: JobRecord, actor: Actor): number {
  const { items } = jobs().store.counts(job.id);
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
  const head = journalFirst((journal) =>
    journal.add({ ...entry, isJobHead: true, before: null, after: null }),
  );
  const source = otherSourceOf(job);
  if (source !== null) {
    const details = { job: job.id, items };
    recordAuditEvent(
      { act: job.kind, cluster: source, paths: [job.path], result: 'started', details },
      actor,
    );
  }
  return head;
}

async function work(
  cluster: ClusterSettings,
  job: JobRecord,
  clusters: readonly ClusterSettings[],
  active: ActiveJob,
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
  let ended: JobRecord;
  let cleanup: CleanupStore | undefined;
  try {
    const context = { job, store, clusterOf, cancelled: () => active.stopAsked };
    cleanup = job.facts.cleanup && store.cleanupOf(job.id);
    const run = cleanup === undefined ? new JobRun(context) : new CleanupRun(context, cleanup);
    ended = { ...job, state: await asJournaled(sent, () => run.run()) };
  } catch (error) {
    ended = {
      ...job,
      state: active.stopAsked ? 'cancelled' : 'interrupted',
      error: jobErrorOf(cluster, job, error),
    };
  }
  // A partly deleted child needs attention, unless its cluster is gone.
  const isUnfinished = Boolean(cleanup?.progress.partial) && ended.error?.code !== 'CLUSTER_REPLACED';
  if ((active.isInterrupted || isUnfinished) && ended.state === 'cancelled')
    ended = { ...ended, state: 'interrupted' };
  try {
    saveJob(store, ended);
    settleHead(store, ended, sent);
    if (undoneEntryOf(ended) !== null) discardUndone(store, ended.cluster);
  } catch (error) {
    consoleHost().log.error(
      { event: 'jobNotKept', job: job.id, err: error },
      'the result of a job could not be stored',
    );
  } finally {
    busy.delete(job.id);
    for (const release of releases) release();
    for (const touched of clusters) clusterChanged(touched);
  }
}

/** An interrupted job needs no attention after its undo, unless it still has a partly deleted child. */
function discardUndone(store: JobStore, cluster: string): void {
  for (const job of store.listUnderWay(cluster))
    if (job.state === 'interrupted' && isUndone(job) && store.cleanupOf(job.id).progress.partial === null)
      discard(store, job);
}

function discard(store: JobStore, job: JobRecord): JobRecord {
  const cancelled: JobRecord = { ...job, state: 'cancelled' };
  store.put(cancelled);
  settleHead(store, cancelled);
  return cancelled;
}

function settleHead(store: JobStore, { id, head, state }: JobRecord, sent?: JournaledWrite): void {
  if (head === null) return;
  const { items, done, faults } = store.counts(id);
  // The job lists these as errors, but they did change their znodes.
  const raced = store.items.faults(id, faults).filter(({ code }) => code === lostRace.code).length;
  const applied = done + raced;
  const result: Settlement =
    state === 'done' || (raced > 0 && applied === items)
      ? { outcome: 'done' }
      : {
          outcome: 'failed',
          code: state === 'cancelled' ? 'STOPPED' : null,
          message: `${applied} of ${items} znodes; ${state}.`,
        };
  const { children } = store.cleanupOf(id).progress.skipped;
  const skips = { code: 'CHILDREN_SKIPPED', message: `Skipped children: ${children}.` };
  const note = raced > 0 ? { code: lostRace.code } : children > 0 && state === 'done' && skips;
  journalOutcome((journal) => journal.settle(head, { ...result, ...note, items: applied, sent }));
}

/**
 * Stops a job after the current chunk, or cancels one that is not running. Applied changes are not undone, except that a
 * cleanup by age restores a partly deleted child.
 */
export function stopJob(cluster: ClusterSettings, id: string): JobView {
  const job = findJob(cluster, id);
  requireControl(job);
  const { store, busy } = jobs();
  const active = busy.get(id);
  if (active !== undefined) active.stopAsked = true;
  else if (job.state === 'interrupted' && store.cleanupOf(id).progress.partial !== null) {
    requireChanges(job, currentActor());
    begin(cluster, job, currentActor());
    busy.get(id)!.stopAsked = true;
  } else if (job.state === 'planned' || job.state === 'interrupted' || job.state === 'waiting') {
    const cancelled = discard(store, job);
    if (job.state === 'waiting') noteApproval('withdrawApproval', cancelled);
  }
  return readJob(cluster, id);
}
