import 'server-only';
import { clusterPermissions, type RolePermission } from '@/lib/access/permissions';
import type { ClusterPermissions } from '@/lib/access/roles';
import type { ChangeRefusal } from '@/lib/api/clusters';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { isOnStandby, standbyState } from '@/lib/config/standby';
import { joinPath } from '@/lib/protocol/path';
import { currentActor, type Actor } from './actor';
import { mayChangeSettings, needsLogin, permissionsFor } from './person';

/** All authorization decisions are made here: for every route, stream and download, and for each cluster of a job. */

/**
 * `prepare` plans or stops a change, but writes nothing yet. `arrange` changes shared console settings, such as how
 * values are decoded, and does not touch the cluster, so a read-only cluster allows it.
 */
export type ClusterAction = 'read' | 'arrange' | 'prepare' | 'change';

/** Returns why the cluster accepts no changes. Responses pass this on to the pages. */
export function changeRefusal(cluster: ClusterSettings): ChangeRefusal | null {
  return cluster.readOnly || isOnStandby() ? 'readOnly' : null;
}

export function requireActiveConsole(): void {
  const { reason } = standbyState();
  if (reason === null) return;
  const successor = reason.console === null ? 'another console' : `the console on ${reason.console}`;
  const why = reason.cause === 'rehearsal' ? 'it runs as a rehearsal' : `${successor} has replaced it`;
  throw new ApiError('READ_ONLY_CONSOLE', `This console is read-only, because ${why}.`, reason);
}

export function requireAllowed(
  cluster: ClusterSettings,
  act: ClusterAction,
  actor: Actor = currentActor(),
): void {
  if (act === 'read') return;
  requireActiveConsole();
  if (act === 'arrange') return;
  if (changeRefusal(cluster) !== null) {
    throw new ApiError(
      'READ_ONLY_CLUSTER',
      cluster.snapshot === undefined
        ? `The cluster ${cluster.id} is marked read-only in the console's configuration.`
        : 'A snapshot is read-only. For a writable copy, use zoodeck open --sandbox.',
    );
  }
  if (act === 'change' && cluster.requireReason && actor.reason === null) {
    throw new ApiError(
      'REASON_REQUIRED',
      `The cluster ${cluster.id} requires a reason for every change (requireReason in the console's configuration).`,
    );
  }
}

/**
 * The scope in which a permission is needed: `everywhere` in the cluster; `somewhere`, if the operation reads only
 * visible znodes; `at` these znodes; or `below`, which means their whole subtrees.
 */
export type PermissionScope =
  | 'everywhere'
  | 'somewhere'
  | { readonly at: readonly string[] }
  | { readonly below: readonly string[] };

export function currentPermissions(cluster: string, actor: Actor = currentActor()): ClusterPermissions {
  return permissionsFor(actor.person, cluster);
}

/** Whether the caller has any permission in the cluster. To other callers it appears not to exist. */
export function knowsCluster(cluster: string, actor: Actor = currentActor()): boolean {
  if (!needsLogin()) return true;
  const permissions = currentPermissions(cluster, actor);
  return clusterPermissions.some((permission) => permissions.has(permission));
}

/** Returns the path with which the permissions page prefills its query. */
function firstPath(
  permissions: ClusterPermissions,
  permission: RolePermission,
  where: PermissionScope,
): string | undefined {
  if (typeof where === 'string') return undefined;
  if ('at' in where) return where.at.find((path) => !permissions.at(permission, path));
  const path = where.below.find((one) => !permissions.below(permission, one));
  return path === undefined ? undefined : joinPath(path, '**');
}

function missingAt(
  permissions: ClusterPermissions,
  permission: RolePermission,
  where: PermissionScope,
): string | null {
  if (where === 'everywhere') return permissions.hasAll(permission) ? null : 'the whole cluster';
  if (where === 'somewhere') return permissions.has(permission) ? null : 'any part of the cluster';
  if ('at' in where) return where.at.find((path) => !permissions.at(permission, path)) ?? null;
  const missing = where.below.find((path) => !permissions.below(permission, path));
  return missing === undefined ? null : `${missing} and its descendants`;
}

/** Checks before anything is read, so the result does not reveal whether the znode exists. */
export function requirePermission(
  cluster: ClusterSettings,
  permission: RolePermission,
  where: PermissionScope,
  actor: Actor = currentActor(),
): void {
  if (!needsLogin()) return;
  const permissions = currentPermissions(cluster.id, actor);
  const missing = missingAt(permissions, permission, where);
  if (missing === null) return;
  throw new ApiError('FORBIDDEN', `You don't have the "${permission}" permission for ${missing}.`, {
    right: permission,
    cluster: cluster.id,
    path: firstPath(permissions, permission, where),
  });
}

/** For routes that concern the whole console. */
export function requireSettings({ person }: Actor = currentActor()): void {
  if (mayChangeSettings(person)) return;
  throw new ApiError('FORBIDDEN', `You don't have the "settings" permission.`, { right: 'settings' });
}
