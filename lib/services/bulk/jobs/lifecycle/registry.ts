import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { jobListedMax, type JobView, type UndoScope } from '@/lib/api/jobs';
import { onStop } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentActor, backgroundActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { isSameAccount, isSamePerson } from '@/lib/services/core/access/second-person';
import { fastestPace } from '@/lib/data/subtree/pace-control';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { journal } from '@/lib/services/core/journal/journal';
import { speedOf } from '@/lib/services/core/running/speed';
import { unmaskedFactsOf } from '../checks/plan-access';
import { deleteCost } from '../running/job-run';
import { JobStore, type JobFacts, type JobRecord } from '../store/job-store';
import { hasJobPermission, mayUndoJob, seesJob } from '../store/touched';
import type { PlanBuilder } from '../planning/plan';
import { futureFrom } from '@/lib/config/retention-clock';
import { liveSourcesOf } from '../running/live-sources';
import { afterChanges } from './after-changes';

/** The job state of this process: the store, and the jobs that are planning or running. */

export interface ActiveJob {
  isStopRequested: boolean;
  /** The stop comes from the console's shutdown, and not from a user. */
  isInterrupted?: true;
}

interface Jobs {
  readonly store: JobStore;
  readonly busy: Map<string, ActiveJob>;
}

export const jobs = singleton<Jobs>('jobs', () => {
  const busy = new Map<string, ActiveJob>();
  // Ask jobs to stop between chunks. `unfinishedWork` waits for them.
  onStop('work', () => {
    for (const one of busy.values()) {
      if (!one.isStopRequested) one.isInterrupted = true;
      one.isStopRequested = true;
    }
  });
  onStop('databases', jobs.drop);
  return { store: new JobStore(journalDatabase(), futureFrom), busy };
});

const unfinishedWork = perCluster(
  'jobWork',
  (_: ClusterSettings) => new Set<Promise<void>>(),
  async (work) => void (await Promise.allSettled(work)),
);

/** A cluster that leaves waits for this work, so that its result is stored with the ensemble that it belongs to. */
export function trackJobWork(clusters: readonly ClusterSettings[], work: Promise<void>): void {
  for (const cluster of clusters) {
    const unfinished = unfinishedWork(cluster).add(work);
    void work.finally(() => unfinished.delete(work));
  }
}

/** Plans in progress. Their facts are shown while they are collected. */
export const planning = singleton('planning', () => new Map<string, PlanBuilder>());

/** Job results that could not be stored, as on a full disk. They stay until the job resumes or the console stops. */
export const unsavedJobs = singleton('unkeptJobs', () => new Map<string, JobRecord>());

export const isUndone = ({ cluster, head }: JobRecord): boolean =>
  head !== null && journal().undoneBy(cluster, head) !== null;

/** A job that was stopped during planning has an incomplete plan. One that has run was reviewed and confirmed. */
export function isResumable(job: JobRecord): boolean {
  if (job.facts.isAbandoned === true) return false;
  if (job.state === 'failed' && job.kind === 'copyTree' && job.head !== null) {
    // It gave up after too many failures. Without any copy, a new plan is possible instead.
    const { items, done, faults } = jobs().store.counts(job.id);
    return done > 0 && done + faults < items && !isUndone(job);
  }
  return job.state === 'interrupted' || (job.state === 'cancelled' && job.head !== null && !isUndone(job));
}

export const mayStillRun = (job: JobRecord): boolean =>
  job.state === 'planned' || job.state === 'waiting' || isResumable(job);

export const mayHaveChanged = (job: JobRecord): boolean =>
  jobs().store.counts(job.id).done + jobs().store.unansweredOf(job) > 0;

/** Estimates the minimum remaining time. Deletes run last, and cost less. */
function leastSecondsOf(left: number, deletes: number): number {
  return Math.ceil((left - Math.min(left, deletes) * (1 - deleteCost)) / fastestPace.writesPerSecond);
}

/** A plan counts the znodes that it has read, and a run its changes. */
function speedOfJob(job: JobRecord, facts: JobFacts, settled: number, items: number): JobView['speed'] {
  const active = jobs().busy.get(job.id);
  if (active === undefined) return undefined;
  const clusters = [job.cluster, facts.copy?.from.cluster ?? job.cluster];
  if (job.state === 'running') return speedOf(active, { done: settled, total: items, clusters });
  if (job.state !== 'planning') return undefined;
  const speed = speedOf(active, { done: facts.read, total: facts.expected, clusters });
  // The plan of an import may read nothing.
  return facts.read === 0 ? undefined : speed;
}

/** The author of the undone changes reveals which znodes that client uses. */
function visibleScope(job: JobRecord, scope: UndoScope): UndoScope {
  if (hasJobPermission(job, 'clients')) return scope;
  const { session: _session, client: _client, address: _address, ...rest } = scope;
  return rest;
}

function moveOf({ cluster, kind, facts: { pairs, copy } }: JobRecord): JobView['move'] {
  if (pairs !== undefined)
    return { from: pairs.from.cluster, to: pairs.to.cluster, isAtomic: pairs.isAtomic === true };
  return kind === 'moveTree'
    ? { from: copy?.from.cluster ?? cluster, to: cluster, isAtomic: false }
    : undefined;
}

export function viewOf(job: JobRecord): JobView {
  const { store } = jobs();
  const { items, done, faults } = store.counts(job.id);
  const {
    author: _,
    pairs: _pairs,
    namesSources: _namesSources,
    lacksEarlyEntries,
    ...facts
  } = planning().get(job.id)?.facts ?? job.facts;
  const access = currentPermissions(job.cluster);
  const cleanup = facts.cleanup && store.cleanupOf(job.id).progress;
  const left = items - done - faults - (cleanup?.skipped.znodes ?? 0);
  const partialChild = cleanup?.partial?.path;
  const total = items + (facts.omittedCount ?? 0);
  const isOver = job.head !== null && job.state !== 'running';
  return {
    ...facts,
    ...(mayStillRun(job) && unmaskedFactsOf(job)),
    move: moveOf(job),
    ...((facts.archivedAt !== undefined || lacksEarlyEntries === true) &&
      facts.undo.kept === 'all' && { undo: { ...facts.undo, kept: 'partial' } }),
    ...(cleanup !== undefined && { skipped: cleanup.skipped }),
    ...(partialChild !== undefined && { partialChild }),
    // A quota above the caller's subtree also counts other users' znodes.
    quotas: facts.quotas.filter(({ path }) => access.below('read', path)),
    ...(facts.undoes !== undefined && { undoes: visibleScope(job, facts.undoes) }),
    id: job.id,
    cluster: job.cluster,
    kind: job.kind,
    path: job.path,
    state: job.state,
    plannedAt: job.at,
    error:
      job.error && mayHaveChanged(job)
        ? { ...job.error, message: afterChanges(job.error.message) }
        : job.error,
    liveSources: liveSourcesOf({ facts }),
    items,
    done,
    total,
    isPartial: isOver && done < total && (done > 0 || job.state === 'done'),
    unanswered: isOver ? store.unansweredOf(job) : 0,
    faultCount: faults,
    leastSeconds: leastSecondsOf(
      left + (done === 0 ? (facts.counterSteps?.numbers ?? 0) : 0),
      facts.ops.delete,
    ),
    speed: speedOfJob(job, facts, items - left, items),
    by: job.actor ?? backgroundActor,
    mayDecide: job.state === 'waiting' && mayDecide(job),
    mayUndo: job.state !== 'planning' && mayUndoJob(job),
    isOwn: isOwnJob(job),
    isUndone: isUndone(job),
    resumable: isResumable(job) && (left > 0 || partialChild !== undefined),
    sample: store.items.sample(job.id, jobListedMax),
    faults: store.items.faults(job.id, jobListedMax).map(({ op: _op, ...fault }) => fault),
  };
}

/** Whether the caller made the plan, or requested its approval. */
export function isOwnJob({ actor, facts }: JobRecord, isSame = isSameAccount): boolean {
  return [actor, facts.author ?? actor].some((one) => isSame(currentActor().person, one?.person ?? null));
}

/** A new account does not make its user a second person. */
export function mayDecide(job: JobRecord): boolean {
  return hasJobPermission(job, 'approve') && !isOwnJob(job, isSamePerson);
}

export function findJob(cluster: ClusterSettings, id: string): JobRecord {
  const job = unsavedJobs().get(id) ?? jobs().store.get(id);
  if (job === null || job.cluster !== cluster.id || !seesJob(job)) {
    throw new ApiError('UNKNOWN_JOB', 'This job no longer exists; plan it again.', { id });
  }
  return job;
}
