import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { copiedCounters } from '@/lib/data/subtree/counter-plan';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';
import type { WalkPosition } from '@/lib/data/subtree/walk';
import { isEphemeral } from '@/lib/protocol/owners';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { findCluster } from '@/lib/services/core/clusters/find';
import { requirePath } from '@/lib/services/core/clusters/views';
import { AccessCheck } from '../checks/access-check';
import { copiedRelatives } from './plan-relatives';
import { expectedReads } from '../planning/expected-reads';
import { isWithinSource } from './within-source';
import type { RootPair } from '../items/pairs';
import type { PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { requireAbsent, requireExists, requireNotSystem } from '../planning/request-checks';
import { TreeCopies } from '../planning/tree-copies';
import { TreeDeletes } from '../planning/tree-deletes';

/** Plans to copy or move subtrees. Znodes are streamed, not held in memory. */

type CopyRequest = JobRequestOf<'copyTree' | 'moveTree'>;

const isMove = ({ kind }: CopyRequest): boolean => jobKindOf(kind).source === 'deleted';

/** The sources do not overlap. */
function copiesOf({ from, to, into }: CopyRequest): RootPair[] {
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
  // A copy may go to an entry whose chroot is inside its source, such as /backups. Its plan precedes the first write.
  const mayNest = !isMove(request) && source.id !== cluster.id;
  for (const copy of copies) {
    requireNotSystem(cluster, copy.to);
    if (names.has(copy.to)) throw new ApiError('BAD_REQUEST', `Two znodes would have the path ${copy.to}.`);
    names.add(copy.to);
    if (!mayNest && (await isWithinSource(source, cluster, copy))) {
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

async function planCopy(target: ClusterSettings, request: CopyRequest, plan: PlanBuilder): Promise<void> {
  const source = findCluster(request.from.cluster);
  const ends = { source, target, roots: copiesOf(request) };
  const roots = new Map(ends.roots.map(({ from, to }) => [from, to]));
  plan.access = new AccessCheck({
    ...request,
    origin: isMove(request) ? 'move' : source.id === target.id ? 'copy' : 'elsewhere',
    relatives: () => copiedRelatives(ends, plan),
  });
  if (request.kind === 'copyTree') plan.keptCounters = request.counters ?? copiedCounters;
  plan.facts.expected = await expectedReads(source, [...roots.keys()], plan);
  const copies = await TreeCopies.of(source, target, plan);
  const deletes = isMove(request) ? new TreeDeletes(source, plan) : null;
  const copyPaths = new WeakMap<WalkPosition, string>();
  await plan.visit(source, [...roots.keys()], { acl: true, kinds: true }, async (node) => {
    const { path, place } = node;
    plan.facts.read += 1;
    const parent = place.parent && copyPaths.get(place.parent);
    const at = parent === null ? roots.get(path) : parent && joinPath(parent, nodeName(path));
    if ((await copies.canCopy(node, at !== undefined)) && (await copies.add(node, at!))) {
      copyPaths.set(place, at!);
      return deletes?.add(node);
    }
    if (parent) plan.parents.counters.noteOmitted(at!, isEphemeral(node.stat?.ephemeralOwner ?? 0n));
    deletes?.keep(place);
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
  facts({ id }, request) {
    const { from, to, into } = request;
    const pairs = { from: { cluster: from.cluster }, to: { cluster: id }, roots: copiesOf(request) };
    return {
      copy: { from: { cluster: from.cluster, path: commonAncestorOf(topmost(from.paths)) }, to, into },
      ...(isMove(request) ? { pairs } : { liveSources: { changed: 0, gone: 0 } }),
    };
  },
  roots: (request) => (isMove(request) ? topmost(request.from.paths) : targetsOf(request)),
  plan: planCopy,
};
