import 'server-only';
import { certaintyOf, type Doubt } from '@/lib/api/certainty';
import type { ChangeResponse, UndoBlock, UndoResponse } from '@/lib/api/changes';
import { ApiError, isApiError } from '@/lib/api/errors';
import { findJobKind } from '@/lib/api/job-kinds';
import type { JobRequest } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf } from '@/lib/protocol/acl';
import { parentPath } from '@/lib/protocol/path';
import { limitsPath, parseLimits } from '@/lib/protocol/quota';
import { formatZxid } from '@/lib/protocol/zxid';
import { makerOf } from '@/lib/data/history/change-ids';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { pathNeedsApproval, requireNoApprovalNeeded } from '@/lib/services/core/access/second-person';
import { isCopyOfMove, soleChangeOf } from '@/lib/services/core/journal/change-facts';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { writeAcl } from '@/lib/services/tree/edit/acl';
import { createNode } from '@/lib/services/tree/edit/create';
import { writeData } from '@/lib/services/tree/edit/data';
import { deleteNode } from '@/lib/services/tree/edit/delete-node';
import { writeQuota } from '@/lib/services/tree/quota/quota';
import { limitsView } from '@/lib/services/tree/quota/tree';
import { readParts } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';
import { busyPaths } from '../recorder/busy-paths';
import { Coverage } from '../recorder/coverage';
import { keptChangeOf } from '../recorder/recorded-rows';
import { journalEntryOf, withVisibleClient } from './own-rows';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { withUndoAndJob } from './undone';
import { advanceForUndo, undoCounters } from './undo-counters';
import { planUndo, type UndoTargetState, type UndoView } from './undo-plan';

/** Undoes a change, conditional on the version that it left, so that later changes are not overwritten. */

function find(cluster: ClusterSettings, id: number): JournalEntry {
  if (!Number.isSafeInteger(id)) throw new ApiError('BAD_REQUEST', 'The id of a change is a whole number.');
  const change = journal().get(cluster.id, id) ?? recordedChange(cluster, id);
  const row = change && visibleChange(cluster.id, change.row);
  if (change === null || row === null) {
    throw new ApiError('UNKNOWN_CHANGE', `The journal has no change ${id} of the cluster ${cluster.id}.`);
  }
  return { ...change, row: withUndoAndJob(cluster.id, row) };
}

function recordedChange(cluster: ClusterSettings, id: number): JournalEntry | null {
  const recorded = recordedHistoryOf(cluster).get(id);
  const change = recorded && keptChangeOf(cluster, recorded);
  if (change === null) return null;
  const undoneBy = journal().undoneBy(cluster.id, id);
  if (!isOwnSession(cluster.id, recorded!.session)) return { ...change, row: { ...change.row, undoneBy } };
  // It may be an item of one of the console's own jobs.
  const own = journalEntryOf(cluster, change.row)?.row;
  const { name = null, address = null, reason = null, job = null } = own ?? {};
  const author = { name, address, reason, job, undoneBy: undoneBy ?? own?.undoneBy ?? null };
  return { ...change, row: { ...change.row, ...author } };
}

async function currentStateOf(
  cluster: ClusterSettings,
  path: string,
): Promise<UndoTargetState | null | 'hidden' | 'noParent'> {
  const client = clusterSession(cluster).use();
  const parts = await readParts(client, path);
  if (parts === null) return (await shownStat(client, parentPath(path))) === null ? 'noParent' : null;
  if (parts.stat === null) return 'hidden';
  const { version, aversion, czxid, mzxid, numChildren } = parts.stat;
  const isReadable = parts.data !== 'noAuth';
  return { version, aversion, czxid: formatZxid(czxid), mzxid: formatZxid(mzxid), numChildren, isReadable };
}

/** These block an undo regardless of the current state, so the cluster is not queried. */
const permanentBlocks: ReadonlySet<UndoBlock> = new Set<UndoBlock>([
  'wholeJob',
  'noWay',
  'notDone',
  'alreadyUndone',
  'ephemeral',
  'valueNotKept',
  'aclNotKept',
  'aclHidden',
]);

const permissionFor = { create: 'edit', set: 'edit', quota: 'edit', acl: 'acl', delete: 'delete' } as const;

/** An undo needs the permission for its own operation, no matter who made the change. */
function isGranted(cluster: ClusterSettings, path: string, does: NonNullable<UndoView['does']>): boolean {
  const access = currentPermissions(cluster.id);
  if (does === 'quota' && !access.at('edit', parentPath(path))) return false;
  return access.at(permissionFor[does], path);
}

/** Returns why the znode's state just before the change may differ from its `before`. */
export function doubtsOfChange(cluster: ClusterSettings, { row, before, after }: JournalEntry): Doubt[] {
  if (!row.recorded || before === null) return [];
  const isWatched = Coverage.of(recordedHistoryOf(cluster)).isWatchedAt(row.at);
  if (!isWatched) return row.recorded.since === null ? [] : ['gap'];
  if (before.aversion !== after?.aversion) return ['acl'];
  return row.recorded.since === null ? [] : ['watch'];
}

export async function wouldDisclose(
  cluster: ClusterSettings,
  { row, before }: JournalEntry,
): Promise<boolean> {
  if (row.kind !== 'set' || makerOf(row.id) !== 'recorder' || before === null || before.dataLength === 0)
    return false;
  return new ValueGate(cluster).wouldDisclose(row.path, before.acl && aclOf(before.acl));
}

async function checkUndo(cluster: ClusterSettings, change: JournalEntry): Promise<UndoView> {
  const offline = planUndo(change, null);
  if (offline.block !== null && permanentBlocks.has(offline.block)) return offline;
  if (isCopyOfMove(change.row)) return { ...offline, block: 'partOfMove' };
  const { kind, path } = change.row;
  if (offline.does !== null && !isGranted(cluster, path, offline.does))
    return { ...offline, block: 'notGranted' };
  const now = await currentStateOf(cluster, kind === 'quota' ? limitsPath(path) : path);
  // Check this after the read, which may be the first reply from a replaced cluster.
  if (await lineageOf(cluster.id).wasReplacedSince(change.row.at))
    return { ...offline, block: 'otherCluster' };
  if (now === 'hidden') return { ...offline, block: 'hidden' };
  const undo = planUndo(change, now);
  if (undo.block === null && (await wouldDisclose(cluster, change))) return { ...undo, block: 'valueHidden' };
  return undo;
}

async function undoView(cluster: ClusterSettings, change: JournalEntry): Promise<UndoView> {
  const { path } = change.row;
  const undo = await checkUndo(cluster, change);
  const isBusy = undo.block === null && (await busyPaths(cluster, path, 'own')).has(path);
  const lacksAcl = undo.block === null && doubtsOfChange(cluster, change).includes('acl');
  const more = [...(lacksAcl ? (['acl'] as const) : []), ...(isBusy ? (['busy'] as const) : [])];
  if (undo.block !== null || undo.does !== 'create') return { ...undo, loses: [...more, ...undo.loses] };
  const { parent, own, leftOut } = await undoCounters(cluster, change);
  const counters = [parent, own].filter((one) => one !== null);
  return {
    ...undo,
    loses: [...more, ...undo.loses.filter((loss) => loss !== 'sequence' || own === null)],
    ...(counters.length > 0 && { counters }),
    ...(leftOut !== null && { needsPlan: true as const }),
  };
}

/** Keeps `change` in the response to a write only if the caller can undo it now. */
export async function withUndoOffer<Response extends { readonly change: number | null }>(
  cluster: ClusterSettings,
  write: Promise<Response>,
): Promise<Response> {
  const response = await write;
  const entry = response.change === null ? null : journal().get(cluster.id, response.change);
  // The write succeeded, so a failed check must not turn the response into an error.
  const undo = entry && (await checkUndo(cluster, entry).catch(() => null));
  return undo?.block === null ? response : { ...response, change: null };
}

/** Whether its images may contain data that only a recorder can see. */
export function isRecorded({ row }: JournalEntry): boolean {
  const { id, undoes, job } = row;
  if (makerOf(id) === 'recorder' || (undoes !== null && makerOf(undoes) === 'recorder')) return true;
  const head = job === null ? null : journal().head(job);
  const jobKind = head && findJobKind(head.row.kind);
  // The journal does not store which items were marked.
  return jobKind !== null && jobKind.recordedValues !== 'none';
}

export function readChange(cluster: ClusterSettings, id: number): Promise<ChangeResponse> {
  const change = find(cluster, id);
  const { row } = change;
  return withApiErrors(clusterSession(cluster), row.path, async () => {
    const gate = new ValueGate(cluster);
    const origin = { isRecorded: isRecorded(change) };
    const item = soleChangeOf(row);
    const { before, after } = (item && journal().get(cluster.id, item.id)) ?? change;
    return {
      change: withVisibleClient(cluster.id, row),
      before: await gate.image(row.path, before, origin),
      after: await gate.image(row.path, after, origin),
      certainty: certaintyOf(doubtsOfChange(cluster, change)),
      undo: await undoView(cluster, change),
      ...(row.kind !== 'quota' &&
        pathNeedsApproval(cluster.id, row.path) && { needsApproval: true as const }),
    };
  });
}

const blocks: Record<NonNullable<UndoView['block']>, string> = {
  notDone: 'it failed, or its outcome is unknown',
  alreadyUndone: 'it was undone already',
  ephemeral: 'an ephemeral can be created only by its own session',
  valueNotKept: 'the previous value was not stored',
  aclNotKept: 'the previous ACL was not stored',
  aclHidden: 'members hid the digests of its ACL from the console',
  valueHidden: 'an ACL hid the previous value, and the current ACL would reveal it',
  wholeJob: 'it consists of many changes',
  partOfMove: 'a move created the znode, which may be the only copy. Undo the whole job',
  otherCluster: 'the cluster has since been replaced, or reset to older data',
  noWay: 'it is not a change of a znode',
  changedSince: 'somebody changed the znode since',
  gone: 'the znode is gone',
  exists: 'there is a znode at the path again',
  hasChildren: 'the znode now has children',
  noParent: 'its parent does not exist',
  hidden: 'the console may not read the znode, and somebody may have changed it',
  notGranted: 'you do not have the permission that the undo needs',
};

export async function undoChange(cluster: ClusterSettings, id: number): Promise<UndoResponse> {
  const change = find(cluster, id);
  const { path } = change.row;
  const undo = await withApiErrors(clusterSession(cluster), path, () => undoView(cluster, change));
  if (undo.block !== null) {
    throw new ApiError('CANNOT_UNDO', `Change ${id} of ${path} cannot be undone: ${blocks[undo.block]}.`, {
      id,
      path,
      block: undo.block,
    });
  }
  try {
    await perform(cluster, change, undo);
  } catch (error) {
    throw isApiError(error, 'APPROVAL_REQUIRED') ? asPlan(error, planFor(change, undo)) : error;
  }
  const undoneBy = journal().undoneBy(cluster.id, id);
  const done = undoneBy === null ? null : journal().get(cluster.id, undoneBy);
  // The undo has no entry only if the journal could not be written. Then the original change is returned.
  return { change: done?.row ?? change.row };
}

/** Returns the same undo as a job request, which can wait for approval. */
function planFor({ row: { id, path }, after }: JournalEntry, { does }: UndoView): JobRequest {
  if (does === 'delete') return { kind: 'deleteTree', paths: [path], czxid: after?.czxid ?? undefined };
  // Refer to the change by id, because the requester may not be allowed to see the value.
  return { kind: 'change', change: { op: 'undo', path, id } };
}

function asPlan(error: ApiError, plan: JobRequest): ApiError {
  return new ApiError(error.code, error.message, { ...error.details, plan }, { cause: error });
}

async function perform(cluster: ClusterSettings, change: JournalEntry, undo: UndoView): Promise<void> {
  const { row, before, after } = change;
  const { path, id } = row;
  const czxid = after?.czxid ?? undefined;
  if (undo.does === 'set') {
    await writeData(cluster, { path, data: before?.data ?? null, version: after?.version ?? 0, czxid }, id);
  } else if (undo.does === 'acl') {
    await writeAcl(
      cluster,
      { path, acl: [...(before?.acl ?? [])], aversion: after?.aversion ?? 0, czxid },
      id,
    );
  } else if (undo.does === 'quota') {
    const text = before === null ? null : Buffer.from(before.data ?? '', 'base64').toString('utf8');
    const limits = text === null ? null : limitsView(parseLimits(text));
    await writeQuota(cluster, { path, limits, version: after?.version ?? null, czxid }, id);
  } else if (undo.does === 'delete') {
    const left = { version: after?.version ?? 0, aversion: after?.aversion ?? 0, czxid: czxid ?? '' };
    await deleteNode(cluster, { path, ...left, undoes: id });
  } else await recreate(cluster, change, undo);
}

async function recreate(cluster: ClusterSettings, change: JournalEntry, undo: UndoView): Promise<void> {
  const { path, id } = change.row;
  const session = clusterSession(cluster);
  const { parent, own, leftOut } = await withApiErrors(session, path, () => undoCounters(cluster, change));
  if (leftOut === 'parent') {
    const message = `Change ${id} of ${path} needs a job, because the sequence counter of its parent is behind its name. Plan the job, and review it.`;
    throw new ApiError('CANNOT_UNDO', message, { id, path, plan: planFor(change, undo) });
  }
  requireNoApprovalNeeded(cluster, path, currentActor());
  // This goes first, so that an interruption cannot leave the znode in the way of a sequential create.
  if (parent !== null)
    await withApiErrors(session, parent.path, () =>
      advanceForUndo(cluster, { ...parent, next: parent.next - 1 }),
    );
  const { data = null, acl = null } = change.before ?? {};
  await createNode(cluster, { path, data, acl, mode: 'persistent', ttlMs: null }, id);
  // The znode is back, and the step's own entry records a failure.
  if (own !== null) await advanceForUndo(cluster, own).catch(() => undefined);
}
