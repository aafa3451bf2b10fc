import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { isEphemeral, nodeKindOf } from '@/lib/protocol/owners';
import { needsLogin } from '@/lib/services/core/access/person';
import { counterOf } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import { findCluster } from '@/lib/services/core/clusters/find';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';
import { lastingChangesOf } from './cleanup/lasting-changes';
import type { ItemArgs, NewItem } from './job-items';
import { NewKinds } from './new-kinds';
import type { PlanBuilder } from './plan';
import { finishCreates } from './plan-finish';
import { RestoreForecast, type ItemToCheck } from './restore-forecast';
import { undoesEntry } from './job-origin';
import type { Planner } from './planner';
import { jobs } from './registry';
import { requireExists } from './request-checks';
import { isSingle, seesJob, touchedBy, type Needed } from './touched';

/**
 * Plans the undo of a job: its changes in reverse order, each conditional on the version or the ACL that the job left.
 * Changes that cannot be undone are skipped with a reason.
 */

const pageRows = 500;

/** The version alone does not show whether a znode was deleted and created again. */
const sameNode = ({ czxid }: NodeImage) => (czxid === null ? {} : { czxid });

function kindOf({ ephemeralOwner }: NodeImage): Pick<ItemArgs, 'kind'> {
  const kind = nodeKindOf(BigInt(ephemeralOwner ?? '0x0'));
  return kind.kind === 'persistent' ? {} : { kind };
}

/** Returns the item that undoes a change, or null if the earlier state was not kept or the console cannot restore it. */
export function inverseOf({ cluster, row, before, after }: JobEntry): NewItem | null {
  const { path } = row;
  const value = before?.data ?? null;
  const data = value === null ? null : Buffer.from(value, 'base64');
  const isKept = before !== null && before.dataOmitted === null;
  const acl = before?.acl ?? null;
  switch (row.kind) {
    case 'delete':
      if (!isKept || acl === null) return null;
      return {
        cluster,
        op: 'create',
        path,
        args: { acl, ...kindOf(before) },
        data,
        counter: counterOf(before),
      };
    case 'create':
      if (after === null || after.version === null || after.czxid === null) return null;
      return {
        cluster,
        op: 'delete',
        path,
        args: { version: after.version, aversion: after.aversion ?? 0, czxid: after.czxid },
      };
    case 'set':
      if (!isKept || after === null || after.version === null) return null;
      return { cluster, op: 'set', path, args: { version: after.version, ...sameNode(after) }, data };
    case 'acl':
      if (acl === null || after === null || after.aversion === null) return null;
      return { cluster, op: 'acl', path, args: { version: after.aversion, acl, ...sameNode(after) } };
    default:
      return null;
  }
}

async function planJobUndo(job: string, plan: PlanBuilder): Promise<void> {
  const targets = new Map<string, Target>();
  const targetFor = async (id: string): Promise<Target> => {
    const target = targets.get(id) ?? (await targetOf(findCluster(id), plan));
    targets.set(id, target);
    return target;
  };
  const slice = new TimeSlice();
  const isLasting = lastingChangesOf(job);
  for (let before = Number.MAX_SAFE_INTEGER; ;) {
    await slice.yieldIfDue();
    const changes = journal().jobItems(job, before, pageRows);
    const items = changes
      .filter(isLasting)
      .map((change) => itemOf(change, plan))
      .filter((item) => item !== null);
    // A move can have changes in two clusters, one after the other.
    while (items.length > 0) {
      const { cluster } = items[0]!;
      const end = items.findIndex((item) => item.cluster !== cluster);
      await addCheckedItems(items.splice(0, end < 0 ? items.length : end), await targetFor(cluster), plan);
    }
    const last = changes.at(-1);
    if (last === undefined || plan.cancelled()) return;
    before = last.row.id;
  }
}

/** Returns the item that undoes a change. If that is impossible, records the reason in the plan and returns null. */
function itemOf(change: JobEntry, plan: PlanBuilder): ItemToCheck | null {
  const { row, before, after } = change;
  // A counter cannot go back, and it ends with its znode.
  if (row.kind === 'counter') return null;
  plan.facts.read += 1;
  if (row.outcome === 'failed') return null;
  const wasEphemeral = row.kind === 'delete' && isEphemeral(BigInt(before?.ephemeralOwner ?? '0x0'));
  if (!wasEphemeral) lineageOf(change.cluster).requireSame(row.at, 'The job');
  const item = wasEphemeral ? null : inverseOf(change);
  if (item === null) plan.skip(row.path, wasEphemeral ? 'ephemeral' : 'notKept');
  if (item === null && row.kind === 'delete') plan.parents.counters.noteOmitted(row.path);
  if (item === null) return null;
  // Planning spends much of its time on copying objects, and these two are new.
  Object.assign(item.args, { undoes: row.id });
  return row.kind === 'acl' && after?.acl ? { ...item, leftAcl: after.acl } : item;
}

interface Target {
  readonly forecast: RestoreForecast;
  readonly kinds: NewKinds;
}

export async function targetOf(cluster: ClusterSettings, plan: PlanBuilder): Promise<Target> {
  const tree = await plan.treeOf(cluster);
  await plan.quotas.loadQuotas(cluster, tree);
  const forecast = await RestoreForecast.of(cluster, tree, plan.cancelled);
  return { forecast, kinds: new NewKinds(cluster, plan) };
}

async function withSupportedKind(item: NewItem, kinds: NewKinds): Promise<NewItem> {
  const { kind, ...args } = item.args;
  return { ...item, args: { ...args, ...(await kinds.argsOf(kind!)) } };
}

/** Checks items against the current tree and adds them to the plan. They must be in execution order. */
export async function addCheckedItems(
  items: readonly ItemToCheck[],
  { forecast, kinds }: Target,
  plan: PlanBuilder,
): Promise<void> {
  for (const { item, outlook, held, loss } of await forecast.forecast(items)) {
    // The steps run before the next cluster's changes, and before a new ACL of their parent can prevent them.
    const { cluster, counters } = plan.parents;
    if ((cluster ?? item.cluster) !== item.cluster || (item.op === 'acl' && counters.isBehind(item.path)))
      await finishCreates(plan);
    if (outlook === 'stands' && item.op === 'create') plan.parents.noteCreate(item, null);
    if (outlook === 'stands') plan.facts.unchanged += 1;
    else if (outlook === 'go' || outlook === 'refused') {
      if (outlook === 'refused') plan.noteDenied(item.path);
      if (loss !== null) plan.noteLoss(item.path, loss);
      const bytes = item.data?.byteLength ?? 0;
      plan.facts.bytes += bytes;
      const planned = plan.add(
        item.args.kind === undefined ? item : await withSupportedKind(item, kinds),
        bytes - held,
      );
      if (planned === null && item.op === 'create') plan.parents.counters.noteOmitted(item.path);
    } else plan.skip(item.path, outlook);
  }
}

const unknownJob = (job: string) => new ApiError('UNKNOWN_CHANGE', 'The journal has no such job.', { job });

function jobToUndo(job: string) {
  const head = journal().head(job);
  if (head === null) throw unknownJob(job);
  if ((head.row.items ?? 0) > 0 && journal().jobItems(job, Number.MAX_SAFE_INTEGER, 1).length === 0)
    throw new ApiError(
      'CANNOT_UNDO',
      'The changes of this job are no longer stored, because later jobs needed the space.',
      {
        job,
      },
    );
  return { path: head.row.path, cluster: head.cluster, at: head.row.at };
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
    const job = jobToUndo(request.job);
    if (job.cluster !== cluster.id)
      throw new ApiError('UNKNOWN_CHANGE', `The journal has no such job of ${cluster.id}.`);
    await requireExists(cluster, '/');
    await lineageOf(cluster.id).requireSameSince(job.at, 'The job');
  },
  facts(_, { job }) {
    const head = journal().head(job);
    if (head === null) return {};
    const undoneArchivedAt = jobs().store.get(job)?.facts.archivedAt;
    return { undoes: undoesEntry(head.row), ...(undoneArchivedAt !== undefined && { undoneArchivedAt }) };
  },
  roots: ({ job }) => [jobToUndo(job).path],
  plan: (_, { job }, plan) => planJobUndo(job, plan),
};
