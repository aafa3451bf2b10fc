import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import { isEphemeral } from '@/lib/protocol/owners';
import { needsLogin } from '@/lib/services/core/access/person';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';
import { ConditionalItems, type ConditionalItem } from '../planning/conditional-items';
import { inverseOf } from '../items/inverse';
import { entryPagesOf, hasEntries } from '../store/job-entries';
import { undoesEntry } from '../store/job-origin';
import { pairsOf } from '../store/job-pairs';
import { readMoveRecord, readRestored } from './move-record';
import { planMoveUndo } from './plan-move-undo';
import { OnlyCopies } from '../planning/only-copies';
import type { PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { jobs } from '../lifecycle/registry';
import { requireExists } from '../planning/request-checks';
import { isSingle, seesJob, touchedBy, type Needed } from '../store/touched';
import { settleJob } from '../lifecycle/settle-job';

/**
 * Plans the undo of a job: its changes in reverse order, each conditional on the version or the ACL that the job left.
 * Changes that cannot be undone are skipped with a reason. The undo of a move is the reverse move instead.
 */

async function planInverses(job: string, plan: PlanBuilder): Promise<void> {
  const { cluster, path } = jobToUndo(job);
  if (jobs().store.get(job)?.facts.lacksEarlyEntries === true) plan.skip(path, 'notKept');
  const items = await ConditionalItems.of(cluster, plan);
  const isLasting = lastingChangesOf(job);
  const onlyCopies = await OnlyCopies.of(jobs().store, job, plan);
  for await (const entries of entryPagesOf(job)) {
    // Only the undo of a move changes two clusters, and it cannot be undone without that move.
    if (entries.some((entry) => entry.cluster !== cluster)) throw evicted(job);
    const kept = (await onlyCopies?.among(entries)) ?? new Set<JobEntry>();
    for (const { row } of kept) plan.skip(row.path, 'onlyCopy');
    const undone = entries.filter((entry) => isLasting(entry) && !kept.has(entry));
    await items.add(undone.flatMap((entry) => itemOf(entry, plan) ?? []));
    if (plan.cancelled()) return;
  }
}

/** Returns the item that undoes a change. If that is impossible, records the reason in the plan and returns null. */
function itemOf(change: JobEntry, plan: PlanBuilder): ConditionalItem | null {
  const { row, before, after } = change;
  // A counter cannot go back, and it ends with its znode.
  if (row.kind === 'counter') return null;
  plan.facts.read += 1;
  if (row.outcome === 'failed') return null;
  const wasEphemeral = row.kind === 'delete' && isEphemeral(BigInt(before?.ephemeralOwner ?? '0x0'));
  if (!wasEphemeral) lineageOf(change.cluster).requireSame(row.at, 'The job');
  const item = wasEphemeral ? null : inverseOf(change);
  const why = wasEphemeral ? 'ephemeral' : row.outcome === 'unknown' ? 'uncertain' : 'notKept';
  if (item === null) plan.skip(row.path, why);
  if (item === null && row.kind === 'delete') plan.parents.counters.noteOmitted(row.path);
  if (item === null) return null;
  // Planning spends much of its time on copying objects, and these two are new.
  Object.assign(item.args, { undoes: row.id });
  return row.kind === 'acl' && after?.acl ? { ...item, leftAcl: after.acl } : item;
}

async function planJobUndo(
  { job, earlierAcls = true }: JobRequestOf<'restore'>,
  plan: PlanBuilder,
): Promise<void> {
  const { store } = jobs();
  plan.savedParent = (path) => store.parentsOf(job).get(path);
  const move = await pairsOf(store, job);
  if (move === null) return planInverses(job, plan);
  for (const { cluster } of [move.from, move.to])
    await lineageOf(cluster).requireSameSince(jobToUndo(job).at, 'The job');
  const record = await readMoveRecord(store, job, move);
  if (record === null) throw evicted(job);
  plan.savedParent = (path) => record.deletedParents.get(path) ?? store.parentsOf(job).get(path);
  return planMoveUndo(move, { ...record, earlierAcls, restored: await readRestored(store, job, move) }, plan);
}

const evicted = (job: string) =>
  new ApiError(
    'CANNOT_UNDO',
    'The changes of this job are no longer stored, because later jobs needed the space. Or other clients had made them all.',
    {
      job,
    },
  );

const unknownJob = (job: string) => new ApiError('UNKNOWN_CHANGE', 'The journal has no such job.', { job });

function jobToUndo(job: string) {
  const head = journal().head(job);
  if (head === null) throw unknownJob(job);
  return { path: head.row.path, cluster: head.cluster, at: head.row.at, items: head.row.items ?? 0 };
}

/** Returns the subtrees that a job changed, with the permissions to undo it. A hidden job is reported as unknown. */
function neededToUndo(id: string): Needed[] {
  const head = journal().head(id);
  const job =
    jobs().store.get(id) ??
    (head && {
      cluster: head.cluster,
      path: head.row.path,
      kind: head.row.kind,
      facts: { copy: head.row.copy },
    });
  if (job === null || !seesJob(job)) throw unknownJob(id);
  const permissions = needsLogin() && !isSingle(job.kind) ? (['jobs'] as const) : [];
  return touchedBy(job)
    .filter(({ isSource }) => isSource !== true)
    .map((touched) => ({ ...touched, permissions }));
}

export const jobUndoPlanner: Planner<JobRequestOf<'restore'>> = {
  needs: (_, { job }) => neededToUndo(job),
  async check(cluster, request) {
    const { job: id } = request;
    const { cluster: own, at } = jobToUndo(id);
    if (own !== cluster.id)
      throw new ApiError('UNKNOWN_CHANGE', `The journal has no such job of ${cluster.id}.`);
    if (jobs().busy.has(id))
      throw new ApiError('CANNOT_UNDO', 'The job is still running. Stop it, and then undo it.', { job: id });
    await requireExists(cluster, '/');
    await lineageOf(cluster.id).requireSameSince(at, 'The job');
    await settleJob(id);
    if (jobToUndo(id).items > 0 && !hasEntries(id) && (await pairsOf(jobs().store, id)) === null)
      throw evicted(id);
  },
  facts(_, { job }) {
    const head = journal().head(job);
    if (head === null) return {};
    const undoneArchivedAt = jobs().store.get(job)?.facts.archivedAt;
    return { undoes: undoesEntry(head.row), ...(undoneArchivedAt !== undefined && { undoneArchivedAt }) };
  },
  roots: ({ job }) => [jobToUndo(job).path],
  plan: (_, request, plan) => planJobUndo(request, plan),
};

/**
 * Returns a filter for a job's journal entries, newest first. It drops the deletes that a cleanup has itself restored,
 * and those creates, because an undo must not touch a child that is in use.
 */
function lastingChangesOf(job: string): (entry: JobEntry) => boolean {
  if (journal().head(job)?.row.kind !== 'deleteChildren') return () => true;
  const restored = new Set<number>();
  return ({ row }) => {
    if (row.kind === 'delete') return !restored.delete(row.id);
    if (row.undoes !== null && (row.outcome === 'done' || row.code === 'NODEEXISTS'))
      restored.add(row.undoes);
    return false;
  };
}
