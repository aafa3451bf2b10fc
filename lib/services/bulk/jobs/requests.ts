import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobKind, JobRequest } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { requirePath } from '@/lib/services/core/clusters/views';
import { journal } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { findCluster } from '@/lib/services/core/clusters/find';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { requireAllowed } from '@/lib/services/core/access/decide';
import type { JobFacts, Touched } from './job-store';
import { type PlanBuilder } from './plan';
import { withStaged, type ImportFile } from '../transfer/stage';
import { uploadedFile } from '../transfer/uploads';
import { readLatest, requireSameZnode, type ExpectedZnode } from '@/lib/services/tree/edit/conflicts';
import { countOf } from '@/lib/services/tree/edit/count';
import { isPointInTimeRestore } from './chosen-changes';
import { planSync, requireTarget } from './plan-sync';
import { planCleanup } from './plan-cleanup';
import { planChange } from './plan-change';
import { isPlanFile, planSaved } from './plan-file';
import { planImport } from './plan-import';
import { planJobUndo } from './plan-restore';
import { planUndoChanges } from './plan-undo-changes';
import { requireHistory } from '@/lib/services/history/recorder/history';
import { requirePast } from '@/lib/services/history/recorder/time-range';
import { jobs } from './registry';
import { requireJobs, seesJob, touchedBy } from './touched';
import { planAcl, planCopy, planDelete, type Copied } from './plan-trees';
import { commonAncestorOf, topmost } from '@/lib/data/subtree/roots';

export function rootsOf(request: JobRequest): string[] {
  switch (request.kind) {
    case 'deleteTree':
    case 'aclTree':
      return topmost(request.paths);
    case 'copyTree':
      return copiesOf(request).map(({ to }) => to);
    case 'moveTree':
      return topmost(request.from.paths);
    case 'restore':
      return [jobToUndo(request.job).path];
    case 'deleteChildren':
    case 'import':
    case 'undoChanges':
    case 'bringOver':
      return [request.path];
    case 'change':
      return [request.change.path];
  }
}

export function copyOf(request: JobRequest): JobFacts['copy'] {
  if (request.kind !== 'copyTree' && request.kind !== 'moveTree') return null;
  const { from, to, into } = request;
  return { from: { cluster: from.cluster, path: commonAncestorOf(topmost(from.paths)) }, to, into };
}

type CopyRequest = JobRequest & { kind: 'copyTree' | 'moveTree' };

function copiesOf({ from, to, into }: CopyRequest): Copied[] {
  return topmost(from.paths).map((path) => ({ from: path, to: into ? joinPath(to, nodeName(path)) : to }));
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

/** Checks that the caller may undo a job, and returns the subtrees it changed. A hidden job is reported as unknown. */
export function requireUndo(id: string): Touched[] {
  const head = journal().head(id);
  const kept = jobs().store.get(id);
  const kind = head?.row.kind as JobKind;
  const facts = { copy: head?.row.copy ?? null };
  const job = kept ?? (head && { cluster: head.cluster, path: head.row.path, kind, facts });
  if (job === null || !seesJob(job)) throw unknownJob(id);
  requireJobs(job, 'jobs');
  return touchedBy(job).filter(({ isSource }) => isSource !== true);
}

function isSystem(cluster: ClusterSettings, path: string): boolean {
  return clusterSession(cluster).use().isSystem(path);
}

function requireNotSystem(cluster: ClusterSettings, path: string): void {
  if (path !== '/' && !isSystem(cluster, path)) return;
  throw new ApiError('BAD_PATH', `ZooKeeper does not allow deleting or replacing ${path}.`, { path });
}

async function requireExists(cluster: ClusterSettings, path: string): Promise<void> {
  const session = clusterSession(cluster);
  await withApiErrors(session, path, async () => {
    if ((await shownStat(session.use(), path)) === null) throw new KeeperError('NONODE', { path });
  });
}

async function requireAbsent(cluster: ClusterSettings, path: string): Promise<void> {
  const session = clusterSession(cluster);
  await withApiErrors(session, path, async () => {
    if ((await shownStat(session.use(), path)) !== null) throw new KeeperError('NODEEXISTS', { path });
  });
}

function fileOf(cluster: ClusterSettings, { file, upload }: JobRequest & { kind: 'import' }): ImportFile {
  if ((file === undefined) === (upload === undefined))
    throw new ApiError('BAD_REQUEST', 'An import takes either a file or the id of an upload.');
  return upload === undefined ? Buffer.from(file ?? '', 'base64') : uploadedFile(cluster, upload);
}

async function checkSubtree(file: ImportFile, subtree = '/'): Promise<void> {
  requirePath(subtree);
  if (subtree !== '/' && (await isPlanFile(file)))
    throw new ApiError(
      'BAD_REQUEST',
      'A plan file runs as a whole. Omit subtree, or remove lines from the file.',
    );
}

/** Requires that the znode exists, and that it is the one that the caller saw. */
function requireExpected(cluster: ClusterSettings, expected: ExpectedZnode): Promise<void> {
  const { path, czxid } = expected;
  if (czxid === undefined) return requireExists(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () =>
    requireSameZnode(session, expected, await readLatest(session, path)),
  );
}

export async function checkRequest(cluster: ClusterSettings, request: JobRequest): Promise<void> {
  switch (request.kind) {
    case 'deleteTree':
    case 'aclTree': {
      const roots = topmost(request.paths);
      roots.forEach(requirePath);
      if (request.kind === 'deleteTree' || roots.some((path) => isSystem(cluster, path)))
        for (const path of roots) requireNotSystem(cluster, path);
      const czxid = request.kind === 'deleteTree' ? request.czxid : undefined;
      if (czxid !== undefined && request.paths.length > 1)
        throw new ApiError(
          'BAD_REQUEST',
          `czxid needs a single path, but there are ${request.paths.length}.`,
        );
      return requireExpected(cluster, { path: roots[0]!, czxid });
    }
    case 'deleteChildren':
      requirePath(request.path);
      if (request.ageOf !== undefined && request.olderThanDays === undefined)
        throw new ApiError('BAD_REQUEST', 'ageOf needs olderThanDays. Omit both to delete all children.');
      if (request.path === '/')
        throw new ApiError(
          'BAD_PATH',
          'The children of / cannot be deleted together. Select them in the tree.',
          { path: '/' },
        );
      requireNotSystem(cluster, request.path);
      return requireExists(cluster, request.path);
    case 'change': {
      requirePath(request.change.path);
      if (request.change.op === 'create') return requireAbsent(cluster, request.change.path);
      if (request.change.op === 'undo') return;
      const { change } = request;
      return requireExpected(cluster, change.op === 'set' ? change : { ...change, version: change.aversion });
    }
    case 'undoChanges':
      requirePath(request.path);
      requireHistory(cluster);
      return isPointInTimeRestore(request) ? requirePast(cluster, request.path, request.from!) : undefined;
    case 'bringOver':
      requireTarget(cluster, request);
      return requireExists(cluster, request.path);
    case 'copyTree':
    case 'moveTree':
      return checkCopy(cluster, request);
    case 'import': {
      requirePath(request.path);
      if (isSystem(cluster, request.path)) requireNotSystem(cluster, request.path);
      const file = fileOf(cluster, request);
      await checkSubtree(file, request.subtree);
      // An upload may be large, so it is only validated during planning.
      if (typeof file !== 'string' && !(await isPlanFile(file)))
        await withStaged(file, request, async () => undefined);
      return requireExists(cluster, parentPath(request.path));
    }
    case 'restore': {
      const job = jobToUndo(request.job);
      if (job.cluster !== cluster.id) {
        throw new ApiError('UNKNOWN_CHANGE', `The journal has no such job of ${cluster.id}.`);
      }
      await requireExists(cluster, '/');
      await lineageOf(cluster.id).requireSameSince(job.at, 'The job');
    }
  }
}

async function checkCopy(cluster: ClusterSettings, request: CopyRequest): Promise<void> {
  const { from, to, kind, into } = request;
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
  if (kind === 'moveTree') requireAllowed(source, 'prepare');
  await requireExists(source, copies[0]!.from);
  await requireExists(cluster, parentPath(copies[0]!.to));
  for (const copy of copies) await requireAbsent(cluster, copy.to);
}

/** Counts the znodes that the plan will read, for its progress bar. */
async function expectedOf(
  cluster: ClusterSettings,
  roots: readonly string[],
  plan: PlanBuilder,
): Promise<number | null> {
  const tree = await plan.treeOf(cluster);
  if (tree.count === undefined) return countOf(cluster, roots);
  let sum = 0;
  for (const root of roots) sum += await tree.count(root);
  return sum;
}

export async function planOf(
  cluster: ClusterSettings,
  request: JobRequest,
  plan: PlanBuilder,
): Promise<void> {
  switch (request.kind) {
    case 'deleteTree':
    case 'aclTree': {
      const roots = rootsOf(request);
      plan.facts.expected = await expectedOf(cluster, roots, plan);
      if (request.kind === 'deleteTree') return planDelete(cluster, roots, plan, request.czxid);
      return planAcl(cluster, roots, request.acl, plan);
    }
    case 'copyTree':
    case 'moveTree': {
      const source = findCluster(request.from.cluster);
      plan.facts.expected = await expectedOf(source, topmost(request.from.paths), plan);
      const copies = copiesOf(request);
      return planCopy({ source, target: cluster, copies, move: request.kind === 'moveTree' }, plan);
    }
    case 'deleteChildren':
      plan.facts.expected = await expectedOf(cluster, [request.path], plan);
      return planCleanup(cluster, request.path, plan);
    case 'restore':
      return planJobUndo(request.job, plan);
    case 'undoChanges':
      return planUndoChanges(cluster, request, plan);
    case 'bringOver':
      return planSync(cluster, request, plan);
    case 'change':
      return planChange(cluster, request.change, plan);
    case 'import': {
      const file = fileOf(cluster, request);
      if (await isPlanFile(file)) return planSaved(cluster, { file, path: request.path }, plan);
      await plan.quotas.loadQuotas(cluster, await plan.treeOf(cluster));
      return planImport(cluster, { ...request, file }, plan);
    }
  }
}
