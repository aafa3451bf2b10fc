/** The permissions that roles can grant. The pages, the command line and the configuration all use this list. */

/** The permissions that apply to a cluster or a part of it. */
export const clusterPermissions = [
  'read',
  'edit',
  'delete',
  'acl',
  'jobs',
  'members',
  'clients',
  'backups',
  'reveal',
  'approve',
  'audit',
] as const;

/** `metrics` allows only `/api/metrics`, and shows the cluster nowhere else. `settings` applies to the console itself. */
export const rolePermissions = [...clusterPermissions, 'metrics', 'settings'] as const;
export type RolePermission = (typeof rolePermissions)[number];

/** These permissions include `read`, because they cannot be used without seeing znodes. */
export const permissionsImplyingRead: ReadonlySet<RolePermission> = new Set([
  'edit',
  'delete',
  'acl',
  'jobs',
  'backups',
  'reveal',
  'approve',
  // Sessions are shown with their znodes, and locks with their paths.
  'clients',
]);

/** A permission as written in a role. `all` means every permission. */
export type GrantedPermission = RolePermission | 'all';

export function grantedPermissions(names: readonly GrantedPermission[]): ReadonlySet<RolePermission> {
  const granted = new Set<RolePermission>(
    names.flatMap((name) => (name === 'all' ? [...clusterPermissions, 'settings' as const] : [name])),
  );
  if ([...granted].some((permission) => permissionsImplyingRead.has(permission))) granted.add('read');
  return granted;
}

/** `read` includes `metrics`. Lists of permissions leave that out, so that earlier releases can read stored tokens. */
export const effectivePermissions = (can: ReadonlySet<RolePermission>): ReadonlySet<RolePermission> =>
  can.has('read') ? new Set([...can, 'metrics']) : can;
