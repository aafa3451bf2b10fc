import 'server-only';
import type { UndoScope } from '@/lib/api/jobs';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { nodeKindOf } from '@/lib/protocol/owners';
import { isSystem, nodeName, parentPath, pathDepth } from '@/lib/protocol/path';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ZnodeImage } from '@/lib/data/history/changes';
import {
  isValueKnown,
  type StateMarks,
  type Rewind,
  type ChangeTrail,
} from '@/lib/services/history/changes/rewind';
import { isOwnCopyOfMove, listedIdOf } from '@/lib/services/history/changes/undone';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { requirePath } from '@/lib/services/core/clusters/views';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { placeholderName } from '@/lib/data/subtree/advance-counter';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { busyPaths } from '@/lib/services/history/recorder/busy-paths';
import { requireHistory } from '@/lib/services/history/recorder/history';
import { clientOf } from '@/lib/services/history/recorder/session-clients';
import { requirePast } from '@/lib/services/history/recorder/time-range';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { chosenChanges, isPointInTimeRestore, type UndoRequest } from './chosen-changes';
import type { NewItem } from '../items/item';
import type { PlanBuilder } from '../planning/plan';
import { ConditionalItems } from '../planning/conditional-items';
import type { Planner } from '../planning/planner';

/**
 * Plans the undo of recorded changes: each znode returns to its state before the first of them. Znodes that somebody
 * else changed in between or afterwards are skipped and listed. Values are loaded page by page, to limit memory.
 */

interface Step {
  /** The path as the console sees it, without the chroot. */
  readonly path: string;
  readonly net: ChangeTrail;
  /** It is not known whether its ACL changed before or after the point in time. */
  readonly keepsAcl: boolean;
}

interface Steps {
  readonly deletes: Step[];
  readonly creates: Step[];
  readonly writes: Step[];
}

/** Returns the ordered steps for all znodes, and records in the plan which ones are skipped. */
function stepsOf(cluster: ClusterSettings, rewind: Rewind, plan: PlanBuilder): Steps {
  const steps: Steps = { deletes: [], creates: [], writes: [] };
  for (const full of rewind.paths()) {
    const path = belowChroot(cluster, full);
    // It only exists within a transaction, but watches report it.
    if (nodeName(full) === placeholderName) continue;
    const past = rewind.at(full);
    const net = past.level === 'unknown' ? null : past.state;
    // Outside the chroot, or created and deleted again.
    if (path === null || (past.level === 'exact' && net?.before === null && net.after === null)) continue;
    plan.addDoubts(past.reasons);
    if (net?.before?.isEphemeral === true) plan.parents.counters.noteOmitted(path);
    if (isSystem(path)) plan.skip(path, 'system');
    else if (net?.before?.isEphemeral === true || net?.after?.isEphemeral === true)
      plan.skip(path, 'ephemeral');
    else if (net === null || !isValueKnown(past)) plan.skip(path, 'uncertain');
    else if (net.isOvertaken) plan.skip(path, 'changed');
    else {
      const { before, after } = net;
      const keepsAcl = past.level !== 'exact' && before?.czxid === after?.czxid;
      if (net.isCut) plan.skip(path, 'between');
      else if (keepsAcl) plan.skip(path, 'aclUncertain');
      const list = before === null ? steps.deletes : after === null ? steps.creates : steps.writes;
      list.push({ path, net, keepsAcl });
    }
  }
  const depth = ({ path }: Step): number => pathDepth(path);
  steps.deletes.sort((one, other) => depth(other) - depth(one));
  // Parents were deleted after their children. This order also reads values together that were stored together.
  steps.creates.sort((one, other) => other.net.newest - one.net.newest);
  if (!areParentsFirst(steps.creates)) steps.creates.sort((one, other) => depth(one) - depth(other));
  steps.writes.sort((one, other) => other.net.oldest - one.net.oldest);
  return steps;
}

function areParentsFirst(creates: readonly Step[]): boolean {
  const left = new Set(creates.map(({ path }) => path));
  return creates.every(({ path }) => {
    left.delete(path);
    return !left.has(parentPath(path));
  });
}

const isEqual = (one: Buffer | null, other: Buffer | null): boolean =>
  one === null || other === null ? one === other : one.equals(other);

/** Returns the writes for a znode that exists before and after the undo. */
function writesOf(
  base: Pick<NewItem, 'cluster' | 'path'>,
  left: StateMarks,
  before: ZnodeImage,
  after: ZnodeImage,
  keepsAcl: boolean,
): NewItem[] {
  const czxid = formatZxid(left.czxid);
  const acl = aclView(before.acl);
  const hasAcl = keepsAcl || JSON.stringify(acl) === JSON.stringify(aclView(after.acl));
  return [
    ...(isEqual(before.data, after.data)
      ? []
      : [
          {
            ...base,
            op: 'set' as const,
            args: { version: left.version, czxid, isRecorded: true, recordedAcl: acl },
            data: before.data,
          },
        ]),
    ...(hasAcl ? [] : [{ ...base, op: 'acl' as const, args: { version: left.aversion, acl, czxid } }]),
  ];
}

/** Returns null if the history has dropped the change in the meantime. */
function itemsOf(cluster: ClusterSettings, { path, net, keepsAcl }: Step): NewItem[] | null {
  const base = { cluster: cluster.id, path };
  const { before, after } = net;
  if (before === null && after !== null)
    return [
      {
        ...base,
        op: 'delete',
        args: { version: after.version, aversion: after.aversion, czxid: formatZxid(after.czxid) },
      },
    ];
  const was = recordedHistoryOf(cluster).get(net.oldest)?.images().before;
  if (!was) return null;
  if (after === null) {
    const kind = nodeKindOf(was.stat.ephemeralOwner);
    const args = { acl: aclView(was.acl), ...(kind.kind !== 'persistent' && { kind }), isRecorded: true };
    return [{ ...base, op: 'create', args, data: was.data, counter: nextSequence(was.stat) }];
  }
  const is = recordedHistoryOf(cluster).get(net.newest)?.images().after;
  return is ? writesOf(base, after, was, is, keepsAcl) : null;
}

const pageItems = 500;
const pageBytes = 8 * 1_048_576;

async function planUndoChanges(
  cluster: ClusterSettings,
  request: UndoRequest,
  plan: PlanBuilder,
): Promise<void> {
  const rewind = await chosenChanges(cluster, request, plan);
  const busy = await busyPaths(cluster, request.path, 'below');
  const target = await ConditionalItems.of(cluster.id, plan);
  const { deletes, creates, writes } = stepsOf(cluster, rewind, plan);
  const slice = new TimeSlice();
  const gate = new ValueGate(cluster);
  let page: NewItem[] = [];
  let bytes = 0;
  const add = async (): Promise<void> => {
    await target.add(page);
    page = [];
    bytes = 0;
  };
  for (const step of [...deletes, ...creates, ...writes]) {
    await slice.yieldIfDue();
    if (plan.cancelled()) return;
    // A filter may select the copies of a move, and not the deletion of its sources.
    if (
      step.net.before === null &&
      !isPointInTimeRestore(request) &&
      isOwnCopyOfMove(cluster, step.net.oldest)
    ) {
      plan.skip(step.path, 'partOfMove');
      continue;
    }
    const items = itemsOf(cluster, step);
    if (items === null) plan.skip(step.path, 'notKept');
    else if (items.length === 0) plan.facts.unchanged += 1;
    else if (busy.has(step.path)) plan.busy(step.path);
    for (const item of items ?? []) {
      const { recordedAcl } = item.args;
      if (recordedAcl && item.data?.length && (await gate.wouldDisclose(item.path, aclOf(recordedAcl)))) {
        plan.skip(item.path, 'valueHidden');
        continue;
      }
      page.push({ ...item, args: { ...item.args, undoes: listedIdOf(cluster, step.net.oldest) } });
      bytes += item.data?.byteLength ?? 0;
    }
    if (page.length >= pageItems || bytes >= pageBytes) await add();
  }
  await add();
}

function scopeOf(
  cluster: ClusterSettings,
  { session, client, zxid, from, to, kinds }: UndoRequest,
): UndoScope {
  const id = session === undefined ? null : parseSessionId(session);
  const address = id === null ? undefined : (clientOf(cluster.id, formatSessionId(id))?.address ?? undefined);
  return { session, client, zxid, from, to, kinds, address };
}

export const undoChangesPlanner: Planner<UndoRequest> = {
  needs({ id }, { path, session, client }) {
    // Filtering by session or client reveals which znodes that client used.
    const namesClient = session !== undefined || client !== undefined;
    return [{ cluster: id, paths: [path], permissions: namesClient ? ['jobs', 'clients'] : ['jobs'] }];
  },
  async check(cluster, request) {
    requirePath(request.path);
    requireHistory(cluster);
    if (isPointInTimeRestore(request)) await requirePast(cluster, request.path, request.from!);
  },
  facts: (cluster, request) =>
    isPointInTimeRestore(request) ? { restoredTo: request.from } : { undoes: scopeOf(cluster, request) },
  roots: ({ path }) => [path],
  plan: planUndoChanges,
};
