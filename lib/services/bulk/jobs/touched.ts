import 'server-only';
import type { RolePermission } from '@/lib/access/permissions';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import type { JobKind, JobOp, JobRequest } from '@/lib/api/jobs';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { topmost } from '@/lib/data/subtree/roots';
import type { Actor } from '@/lib/services/core/access/actor';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { isAccountValid } from '@/lib/services/core/access/still-valid';
import { isKnownMasked } from '@/lib/services/core/redaction/gate';
import { findCluster } from '@/lib/services/core/clusters/find';
import type { JobItem } from './job-items';
import type { JobRecord, Touched } from './job-store';

/** The subtrees that a job touches, and the permissions needed to request it, to see it, and to run each item. */

type Needed = Touched & { readonly rights: readonly RolePermission[] };
type Planned = Exclude<JobRequest, { kind: 'restore' }>;

const permissionFor: Readonly<Record<JobOp, RolePermission>> = {
  create: 'edit',
  set: 'edit',
  acl: 'acl',
  delete: 'delete',
};

/** A single change is only a job so that it can wait for approval. It needs the same permissions as a direct change. */
const isSingle = (kind: JobKind): boolean => kind === 'change';

/** The permission that a kind of job needs for its changes. `delete` and `acl` also cover whole subtrees. */
const permissionOfKind = (kind: JobKind): RolePermission =>
  kind === 'deleteTree' || kind === 'deleteChildren' ? 'delete' : kind === 'aclTree' ? 'acl' : 'jobs';

const copied = (paths: readonly string[], to: string, into: boolean): string[] =>
  topmost(paths).map((path) => (into ? joinPath(to, nodeName(path)) : to));

/** Filtering by session or client reveals which znodes that client used. */
const clientsPermission = ({
  session,
  client,
}: Planned & { kind: 'undoChanges' }): readonly RolePermission[] =>
  session === undefined && client === undefined ? [] : ['clients'];

/** The content of a file is only known later, and is checked by `requireItems`. */
function neededBy({ id }: ClusterSettings, request: Planned): Needed[] {
  switch (request.kind) {
    case 'deleteTree':
      return [{ cluster: id, paths: topmost(request.paths), rights: ['delete'] }];
    case 'deleteChildren':
      return [{ cluster: id, paths: [request.path], rights: ['delete'] }];
    case 'aclTree':
      return [{ cluster: id, paths: topmost(request.paths), rights: ['acl'] }];
    case 'copyTree':
    case 'moveTree': {
      const { from, to, into, kind } = request;
      const source = { cluster: from.cluster, paths: topmost(from.paths) };
      return [
        kind === 'copyTree'
          ? { ...source, isSource: true, rights: ['read'] }
          : { ...source, rights: ['jobs', 'delete'] },
        { cluster: id, paths: copied(from.paths, to, into), rights: ['jobs', 'edit'] },
      ];
    }
    case 'import':
      return [
        {
          cluster: id,
          paths: [request.path],
          rights: request.prune ? ['jobs', 'edit', 'delete'] : ['jobs', 'edit'],
        },
      ];
    case 'undoChanges':
      return [{ cluster: id, paths: [request.path], rights: ['jobs', ...clientsPermission(request)] }];
    case 'bringOver':
      return [{ cluster: id, paths: [request.path], rights: ['jobs'] }];
    case 'change': {
      const { op, path } = request.change;
      // The operation of an undo is only known after planning.
      return [{ cluster: id, paths: [path], rights: [op === 'undo' ? 'read' : permissionFor[op]] }];
    }
  }
}

/** Checks the permissions for a request before anything is read. Returns the subtrees that it touches. */
export function requireRequest(cluster: ClusterSettings, request: Planned): Touched[] {
  const needed = neededBy(cluster, request);
  for (const { cluster: id, paths, rights } of needed)
    for (const right of rights)
      requirePermission(findCluster(id), right, isSingle(request.kind) ? { at: paths } : { below: paths });
  return needed.map(({ rights: _, ...touched }) => touched);
}

type Job = Pick<JobRecord, 'cluster' | 'path' | 'kind'> & {
  readonly facts: Pick<JobRecord['facts'], 'copy' | 'touched'>;
};

/** Returns the subtrees of a job. For one planned while login was disabled, only their common ancestor is known. */
export function touchedBy({ cluster, path, kind, facts }: Job): readonly Touched[] {
  const { touched, copy } = facts;
  if (touched !== undefined) return touched;
  if (copy === null) return [{ cluster, paths: [path] }];
  const { from, to } = copy;
  return [
    { cluster, paths: [to] },
    { cluster: from.cluster, paths: [from.path], isSource: kind === 'copyTree' },
  ];
}

export const hasJobPermission = (job: Job, right: RolePermission): boolean =>
  touchedBy(job).every(({ cluster, paths }) => {
    const access = currentPermissions(cluster);
    const has = isSingle(job.kind) ? access.at : access.below;
    return access.hasAll(right) || paths.every((path) => has(right, path));
  });

/** Whether the caller may read everything that the job touches. It is hidden from other users. */
export const seesJob = (job: Job): boolean => !needsLogin() || hasJobPermission(job, 'read');

/** Throws unless the caller may run, stop or undo the job in every subtree that it changes. */
export function requireJobs(job: Job, right = permissionOfKind(job.kind)): void {
  if (!needsLogin() || isSingle(job.kind)) return;
  for (const { cluster, paths, isSource } of touchedBy(job))
    if (isSource !== true) requirePermission(findCluster(cluster), right, { below: paths });
}

function isMasked(id: string, path: string): boolean {
  const cluster = consoleHost().settings.clusters.find((one) => one.id === id);
  return cluster !== undefined && isKnownMasked(cluster, path);
}

/** Checks the permissions for single items. Called when they are planned, and again when they run. */
export function requireItems(
  items: readonly Pick<JobItem, 'cluster' | 'op' | 'path' | 'args'>[],
  actor: Actor | null,
  kind: JobKind,
): void {
  if (!needsLogin()) return;
  if (actor !== null && !isAccountValid(actor))
    throw new ApiError(
      'FORBIDDEN',
      `The account of ${actor.name ?? 'the requester'} was removed, or has expired.`,
    );
  const known = new Map<string, ClusterPermissions>();
  const permissionsIn = (cluster: string): ClusterPermissions => {
    const access = known.get(cluster) ?? currentPermissions(cluster, actor ?? anonymous);
    known.set(cluster, access);
    return access;
  };
  const requireAt = (cluster: string, right: RolePermission, path: string): void => {
    if (permissionsIn(cluster).at(right, path)) return;
    const message = `You don't have the "${right}" permission for ${path}.`;
    throw new ApiError('FORBIDDEN', message, { right, cluster });
  };
  for (const { cluster, op, path, args } of items) {
    if (!isSingle(kind)) requireAt(cluster, permissionOfKind(kind), path);
    requireAt(cluster, permissionFor[op], path);
    const { source } = args;
    if (source === undefined) continue;
    requireAt(source.cluster, 'read', source.path);
    if (!isMasked(source.cluster, source.path)) continue;
    // The copy must not show a value that the original hides.
    if (!isMasked(cluster, path) || permissionsIn(cluster).at('reveal', path))
      requireAt(source.cluster, 'reveal', source.path);
  }
}

const anonymous: Actor = { address: null, name: null, reason: null, person: null };
