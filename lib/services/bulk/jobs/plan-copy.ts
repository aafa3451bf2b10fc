import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobRequestOf } from '@/lib/api/jobs';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ClusterSettings } from '@/lib/config/settings';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';
import type { WalkPosition, WalkedZnode } from '@/lib/data/subtree/walk';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isEphemeral, nodeKindOf } from '@/lib/protocol/owners';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { findCluster } from '@/lib/services/core/clusters/find';
import { requirePath } from '@/lib/services/core/clusters/views';
import { isKnownMasked, ValueGate } from '@/lib/services/core/redaction/gate';
import { readMissingParents } from '@/lib/services/tree/edit/create-parents';
import { expectedReads } from './expected-reads';
import { NewKinds } from './new-kinds';
import { zxidsOf, type PlanBuilder } from './plan';
import type { Planner } from './planner';
import { requireAbsent, requireExists, requireNotSystem } from './request-checks';
import { TreeDeletes } from './tree-deletes';

/** Plans to copy or move subtrees. Znodes are streamed, not held in memory. */

type CopyRequest = JobRequestOf<'copyTree' | 'moveTree'>;

const isMove = ({ kind }: CopyRequest): boolean => jobKindOf(kind).source === 'deleted';

interface Copied {
  readonly from: string;
  readonly to: string;
}

/** The sources do not overlap. */
function copiesOf({ from, to, into }: CopyRequest): Copied[] {
  return topmost(from.paths).map((path) => ({ from: path, to: into ? joinPath(to, nodeName(path)) : to }));
}

const targetsOf = (request: CopyRequest): string[] => copiesOf(request).map(({ to }) => to);

async function checkCopy(cluster: ClusterSettings, request: CopyRequest): Promise<void> {
  const { from, to, into } = request;
  const source = findCluster(from.cluster);
  from.paths.forEach(requirePath);
  requirePath(to);
  for (const path of from.paths) requireNotSystem(source, path);
  const copies = copiesOf(request);
  if (!into && copies.length > 1) {
    throw new ApiError(
      'BAD_REQUEST',
      `${copies.length} znodes cannot all have the path ${to}. Put them below it instead.`,
    );
  }
  const names = new Set<string>();
  for (const copy of copies) {
    requireNotSystem(cluster, copy.to);
    if (names.has(copy.to)) throw new ApiError('BAD_REQUEST', `Two znodes would have the path ${copy.to}.`);
    names.add(copy.to);
    if (source.id === cluster.id && isWithin(copy.to, copy.from)) {
      throw new ApiError(
        'BAD_REQUEST',
        `${copy.to} is ${copy.from} itself or below it, so it cannot go there.`,
      );
    }
  }
  if (isMove(request)) requireAllowed(source, 'prepare');
  await requireExists(source, copies[0]!.from);
  if (request.parents !== true) await requireExists(cluster, parentPath(copies[0]!.to));
  for (const copy of copies) await requireAbsent(cluster, copy.to);
}

interface Copy {
  readonly path: string;
}

async function planCopy(target: ClusterSettings, request: CopyRequest, plan: PlanBuilder): Promise<void> {
  const source = findCluster(request.from.cluster);
  const roots = new Map(copiesOf(request).map(({ from, to }) => [from, to]));
  plan.facts.expected = await expectedReads(source, [...roots.keys()], plan);
  const targetTree = await plan.treeOf(target);
  await plan.quotas.loadQuotas(target, targetTree);
  const acls = await PlannedAcls.of(target, targetTree);
  const sourceAcls = await PlannedAcls.of(source, await plan.treeOf(source));
  const kinds = new NewKinds(target, plan);
  const deletes = isMove(request) ? new TreeDeletes(source, sourceAcls, plan) : null;
  const gate = new ValueGate(source);
  const copied = new WeakMap<WalkPosition, Copy>();
  const missing =
    request.parents === true ? (await readMissingParents(target, targetsOf(request)[0]!)).missing : [];

  /** Parents are added with the first copy, so that a plan that copies nothing creates nothing. */
  const prepareRoot = async (at: string, acl: readonly Acl[]): Promise<void> => {
    const top = missing[0] ?? at;
    if (!(await acls.parentAllows(top, 'CREATE'))) plan.noteDenied(top);
    if (missing.length > 0) plan.facts.newParents = [...missing];
    for (const path of missing.splice(0))
      plan.addFound({ cluster: target.id, op: 'create', path, args: { acl: aclView(acl) } });
  };

  /** If a znode is skipped, records that in the plan and returns null. */
  const copyOf = async ({
    path,
    place,
    stat,
    readable,
    acl,
    isTooWide,
  }: WalkedZnode): Promise<Copy | null> => {
    const parent = place.parent === null ? null : (copied.get(place.parent) ?? null);
    if (isTooWide === true) plan.skip(path, 'tooWide');
    else if (stat === null || acl === null || !readable) plan.skip(path, 'unreadable');
    else if (isEphemeral(stat.ephemeralOwner)) plan.noteEphemeral(path, stat.ephemeralOwner);
    else if (place.parent !== null && parent === null) plan.skip(path, 'noParent');
    else if (hiddenDigest(acl) !== null) plan.skip(path, 'aclHidden');
    else if (!(await sourceAcls.mayRead(path, acl))) plan.skip(path, 'unreadable');
    else {
      const at = parent === null ? roots.get(path)! : parent.path + path.slice(path.lastIndexOf('/'));
      // A new parent gets its ACL after its children.
      if (parent === null) await prepareRoot(at, acl);
      await gate.recognise(path);
      if (stat.dataLength > 0 && isKnownMasked(source, path) && !isKnownMasked(target, at))
        plan.facts.unmaskedCount = (plan.facts.unmaskedCount ?? 0) + 1;
      plan.facts.bytes += stat.dataLength;
      const args = {
        acl: aclView(acl),
        source: { cluster: source.id, path, ...zxidsOf(stat) },
        ...(await kinds.argsOf(nodeKindOf(stat.ephemeralOwner))),
      };
      plan.addFound(
        { cluster: target.id, op: 'create', path: at, args, counter: nextSequence(stat) },
        stat.dataLength,
      );
      if (stat.numChildren === 0) plan.parents.close(at);
      return { path: at };
    }
    return null;
  };

  await plan.visit(source, [...roots.keys()], { acl: true, kinds: true }, async (node) => {
    plan.facts.read += 1;
    const copy = await copyOf(node);
    const parent = node.place.parent && copied.get(node.place.parent);
    if (copy !== null) copied.set(node.place, copy);
    else if (parent) plan.parents.counters.noteOmitted(joinPath(parent.path, nodeName(node.path)));
    if (copy === null) deletes?.keep(node.place);
    else await deletes?.add(node);
  });
}

export const copyPlanner: Planner<CopyRequest> = {
  needs({ id }, request) {
    const source = { cluster: request.from.cluster, paths: topmost(request.from.paths) };
    return [
      isMove(request)
        ? { ...source, permissions: ['jobs', 'delete'] }
        : { ...source, isSource: true, permissions: ['read'] },
      { cluster: id, paths: targetsOf(request), permissions: ['jobs', 'edit'] },
    ];
  },
  check: checkCopy,
  facts: (_, { from, to, into }) => ({
    copy: { from: { cluster: from.cluster, path: commonAncestorOf(topmost(from.paths)) }, to, into },
  }),
  roots: (request) => (isMove(request) ? topmost(request.from.paths) : targetsOf(request)),
  plan: planCopy,
};
