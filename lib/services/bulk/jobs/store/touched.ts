import 'server-only';
import type { RolePermission } from '@/lib/access/permissions';
import type { ClusterPermissions } from '@/lib/access/roles';
import type { ChangeKind } from '@/lib/api/changes';
import { ApiError, isApiError } from '@/lib/api/errors';
import { findJobKind, jobKindOf, ruleKindOf, type JobKind } from '@/lib/api/job-kinds';
import type { ItemOp } from '@/lib/api/jobs';
import type { Actor } from '@/lib/services/core/access/actor';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { presentActor } from '@/lib/services/core/access/still-valid';
import { findCluster } from '@/lib/services/core/clusters/find';
import type { JobItem } from '../items/item';
import type { JobRecord, Touched } from './job-store';

/** The subtrees that a job touches, and the permissions needed to request it, to see it, and to run each item. */

export type Needed = Touched & { readonly permissions: readonly RolePermission[] };

export const permissionFor: Readonly<Record<ItemOp, RolePermission>> = {
  create: 'edit',
  set: 'edit',
  acl: 'acl',
  delete: 'delete',
  // These complete a create, and leave nothing else behind.
  counter: 'edit',
  finalAcl: 'edit',
};

export const isSingle = (kind: ChangeKind): boolean => findJobKind(kind)?.access === 'singleChange';

/** Checks the permissions for a request before anything is read. Returns the subtrees that it touches. */
export function requireNeeded(kind: JobKind, needed: readonly Needed[]): Touched[] {
  for (const { cluster, paths, permissions } of needed)
    for (const permission of permissions)
      requirePermission(findCluster(cluster), permission, isSingle(kind) ? { at: paths } : { below: paths });
  return needed.map(({ permissions: _, ...touched }) => touched);
}

/** A stored job, or the summary entry of the journal, which may also have the kind `createPath`. */
type Job = Pick<JobRecord, 'cluster' | 'path'> & {
  readonly kind: ChangeKind;
  readonly facts: Pick<JobRecord['facts'], 'copy' | 'touched' | 'undoes'>;
};

/** Returns the subtrees of a job. For one planned while login was disabled, only their common ancestor is known. */
export function touchedBy({ cluster, path, kind, facts }: Job): readonly Touched[] {
  const { touched, copy } = facts;
  if (touched !== undefined) return touched;
  if (copy === null) return [{ cluster, paths: [path] }];
  const { from, to } = copy;
  return [
    { cluster, paths: [to] },
    { cluster: from.cluster, paths: [from.path], isSource: findJobKind(kind)?.source === 'kept' },
  ];
}

/** Returns the other cluster that a move or its undo changes, or null. Both belong to the move's destination. */
export function otherSourceOf({ cluster, kind, facts: { copy, pairs } }: JobRecord): string | null {
  if (pairs !== undefined)
    return [pairs.from.cluster, pairs.to.cluster].find((one) => one !== cluster) ?? null;
  const isMove = findJobKind(kind)?.source === 'deleted';
  return isMove && copy !== null && copy.from.cluster !== cluster ? copy.from.cluster : null;
}

export const hasJobPermission = (job: Job, required: RolePermission): boolean =>
  touchedBy(job).every(({ cluster, paths }) => {
    const access = currentPermissions(cluster);
    const has = isSingle(ruleKindOf(job.kind, job.facts)) ? access.at : access.below;
    return access.hasAll(required) || paths.every((path) => has(required, path));
  });

/** Whether the caller may read everything that the job touches. It is hidden from other users. */
export const seesJob = (job: Job): boolean => !needsLogin() || hasJobPermission(job, 'read');

const undoneBy = { create: 'delete', set: 'set', acl: 'acl', delete: 'create' } as const;

/** Whether the caller may undo a job in all that it changed. The plan of the undo checks each item again. */
export function mayUndoJob(job: JobRecord): boolean {
  const inverses = Object.entries(undoneBy).filter(([op]) => (job.facts.ops[op as ItemOp] ?? 0) > 0);
  const changed = touchedBy(job).filter(({ isSource }) => isSource !== true);
  const scope = { ...job, facts: { ...job.facts, touched: changed } };
  // The undo of a transaction needs no more permissions than the transaction.
  const needed = [
    ...(job.kind === 'setValues' ? [] : ['jobs' as const]),
    ...inverses.map(([, op]) => permissionFor[op]),
  ];
  return !needsLogin() || needed.every((required) => hasJobPermission(scope, required));
}

/** Throws unless the caller may run or stop the job in every subtree that it changes. */
export function requireJobs(job: JobRecord): void {
  const { access } = jobKindOf(ruleKindOf(job.kind, job.facts));
  if (!needsLogin() || access === 'singleChange') return;
  for (const { cluster, paths, isSource } of touchedBy(job))
    if (isSource !== true) requirePermission(findCluster(cluster), access, { below: paths });
}

export type ItemAccess = Pick<JobItem, 'cluster' | 'path' | 'args'> & { readonly op: ItemOp };

export function permitsItem(item: ItemAccess, actor: Actor | null, kind: JobKind): boolean {
  try {
    requireItems([item], actor, kind);
    return true;
  } catch (error) {
    if (isApiError(error, 'FORBIDDEN')) return false;
    throw error;
  }
}

export interface StoredActorOptions {
  /** When the job stored the actor. */
  readonly since?: number | undefined;
  /** Other users read the refusal, so it names the account. */
  readonly isForOthers?: boolean;
}

/** Returns a check of the account's present permissions. Use it at once, because they can change at any time. */
export function permissionCheckOf(
  stored: Actor | null,
  { since, isForOthers = false }: StoredActorOptions = {},
) {
  const actor = needsLogin() ? presentActor(stored ?? anonymous, since) : anonymous;
  if (actor === null) {
    const message = `The account of ${stored?.name ?? 'the requester'} was removed or disabled, or has expired.`;
    throw new ApiError('FORBIDDEN', message);
  }
  const accessIn = (cluster: string): ClusterPermissions => currentPermissions(cluster, actor);
  const requireAt = (cluster: string, required: RolePermission, path: string): void => {
    if (accessIn(cluster).at(required, path)) return;
    const subject = isForOthers ? `${actor.name ?? 'The user'} does not have` : "You don't have";
    const message = `${subject} the "${required}" permission for ${path}.`;
    throw new ApiError('FORBIDDEN', message, { right: required, cluster });
  };
  const requireItem = ({ cluster, op, path, args }: ItemAccess, kind: JobKind): void => {
    const { access } = jobKindOf(kind);
    if (access !== 'singleChange') requireAt(cluster, access, path);
    requireAt(cluster, permissionFor[op], path);
    const source = args.source ?? args.syncedFrom;
    if (source !== undefined) requireAt(source.cluster, 'read', source.path);
  };
  return { accessIn, requireAt, requireItem };
}

export type PermissionCheck = ReturnType<typeof permissionCheckOf>;

/** Checks the roles for single items. Called when they are planned, and again when they run. */
export function requireItems(items: readonly ItemAccess[], actor: Actor | null, kind: JobKind): void {
  if (!needsLogin()) return;
  const { requireItem } = permissionCheckOf(actor);
  for (const item of items) requireItem(item, kind);
}

const anonymous: Actor = { address: null, name: null, reason: null, person: null };
