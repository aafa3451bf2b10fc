import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf, PlannedChange } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { doubtsOfChange, wouldDisclose } from '@/lib/services/history/changes/undo';
import { isOwnCopyOfMove } from '@/lib/services/history/changes/undone';
import { requirePermission } from '@/lib/services/core/access/decide';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { requirePath } from '@/lib/services/core/clusters/views';
import { isCopyOfMove } from '@/lib/services/core/journal/change-facts';
import { journal } from '@/lib/services/core/journal/journal';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { isRecreated, recreatedError } from '@/lib/services/core/journal/recreated';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { keptChangeOf } from '@/lib/services/history/recorder/recorded-rows';
import { ConditionalItems } from '../planning/conditional-items';
import { inverseOf } from '../items/inverse';
import type { NewItem } from '../items/item';
import { findJob, jobs } from '../lifecycle/registry';
import { undoesEntry } from '../store/job-origin';
import { zxidsOf, type PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { requireAbsent, requireExpected } from '../planning/request-checks';
import { permissionFor } from '../store/touched';

/** Plans a single change of one znode, with the parents that a create needs, so that a second person can review it. */

async function currentStat(cluster: ClusterSettings, path: string): Promise<Stat> {
  const stat = await shownStat(clusterSession(cluster).use(), path);
  if (stat === null) throw new KeeperError('NONODE', { path });
  // Without the Stat, there is no way to check that this is the znode that the user saw.
  if (stat === 'hidden') throw new KeeperError('NOAUTH', { path });
  return stat;
}

/** The job also touches the new parents, so only users with permissions for those too can see or approve it. */
async function addWithParents(cluster: ClusterSettings, item: NewItem, plan: PlanBuilder): Promise<void> {
  await plan.add(item);
  const { newParents, touched } = plan.facts;
  if (newParents === undefined || touched === undefined) return;
  // A job is hidden from a requester who cannot read all that it touches, and so would be its error.
  requirePermission(cluster, 'edit', { at: newParents });
  plan.facts.touched = [{ cluster: cluster.id, paths: [...newParents, item.path] }];
}

function planCreate(
  cluster: ClusterSettings,
  { path, data, acl }: PlannedChange & { op: 'create' },
  plan: PlanBuilder,
): Promise<void> {
  const value = data === null ? null : Buffer.from(data, 'base64');
  const args = { acl: acl ?? undefined };
  return addWithParents(cluster, { cluster: cluster.id, op: 'create', path, args, data: value }, plan);
}

function proposedIn(cluster: ClusterSettings, { path, job: id }: PlannedChange & { op: 'proposed' }) {
  const {
    kind,
    state,
    facts: { proposal },
  } = findJob(cluster, id);
  const items =
    kind === 'change' && state === 'planned' && proposal !== undefined ? [...jobs().store.items.all(id)] : [];
  const item = items.find((one) => one.op === 'create' && one.path === path);
  if (item === undefined)
    throw new ApiError('BAD_REQUEST', `The job ${id} is not an open proposal to create ${path}.`);
  return {
    proposal,
    item: { cluster: cluster.id, op: item.op, path, args: { acl: item.args.acl }, data: item.data },
  };
}

async function planUndo(
  cluster: ClusterSettings,
  { path, id }: PlannedChange & { op: 'undo' },
  plan: PlanBuilder,
): Promise<void> {
  const recorded = recordedHistoryOf(cluster).get(id);
  const change = journal().get(cluster.id, id) ?? (recorded && keptChangeOf(cluster, recorded));
  if (change === null || change.row.path !== path || visibleChange(cluster.id, change.row) === null)
    throw new ApiError('UNKNOWN_CHANGE', `There is no change ${id} of ${path}.`);
  lineageOf(cluster.id).requireSame(change.row.at, 'The change');
  plan.facts.undoes = undoesEntry(change.row);
  plan.addDoubts(doubtsOfChange(cluster, change));
  const { before } = change;
  if (isEphemeral(BigInt(before?.ephemeralOwner ?? '0x0'))) return plan.skip(path, 'ephemeral');
  if (isCopyOfMove(change.row) || isOwnCopyOfMove(cluster, id)) return plan.skip(path, 'partOfMove');
  const item = inverseOf(change);
  if (item === null) return plan.skip(path, 'notKept');
  if (await wouldDisclose(cluster, change)) return plan.skip(path, 'valueHidden');
  const recordedAcl = recorded !== null && item.op === 'set' ? before?.acl : null;
  const args = { ...item.args, isRecorded: recorded !== null, ...(recordedAcl && { recordedAcl }) };
  await (await ConditionalItems.of(cluster.id, plan)).add([{ ...item, args }]);
}

async function planChange(
  cluster: ClusterSettings,
  { change }: JobRequestOf<'change'>,
  plan: PlanBuilder,
): Promise<void> {
  plan.facts.read = 1;
  if (change.op === 'create') return planCreate(cluster, change, plan);
  if (change.op === 'undo') return planUndo(cluster, change, plan);
  if (change.op === 'proposed') return addWithParents(cluster, proposedIn(cluster, change).item, plan);
  const { path } = change;
  const stat = await currentStat(cluster, path);
  const { czxid } = zxidsOf(stat);
  const seen = change.op === 'set' ? change.version : change.aversion;
  const now = change.op === 'set' ? stat.version : stat.aversion;
  if (isRecreated(change.czxid, stat)) throw recreatedError(path);
  if (seen !== now) throw new KeeperError('BADVERSION', { path });
  if (change.op === 'acl') {
    await plan.add({ cluster: cluster.id, op: 'acl', path, args: { version: seen, acl: change.acl, czxid } });
    return;
  }
  const data = change.data === null ? null : Buffer.from(change.data, 'base64');
  plan.facts.bytes = data?.byteLength ?? 0;
  await plan.add({ cluster: cluster.id, op: 'set', path, args: { version: seen, czxid }, data });
}

export const changePlanner: Planner<JobRequestOf<'change'>> = {
  // The operation of an undo is only known after planning.
  needs: ({ id }, { change: { op, path } }) => [
    {
      cluster: id,
      paths: [path],
      permissions: [op === 'undo' ? 'read' : permissionFor[op === 'proposed' ? 'create' : op]],
    },
  ],
  async check(cluster, { change }) {
    requirePath(change.path);
    if (change.op === 'create' || change.op === 'proposed') return requireAbsent(cluster, change.path);
    if (change.op === 'undo') return;
    return requireExpected(cluster, change.op === 'set' ? change : { ...change, version: change.aversion });
  },
  facts: (cluster, { change }) =>
    change.op === 'proposed' ? { proposal: proposedIn(cluster, change).proposal } : {},
  roots: ({ change }) => [change.path],
  plan: planChange,
};
