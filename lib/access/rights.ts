/** The permissions that roles can grant. The pages, the command line and the configuration all use this list. */

export const rights = [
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
export type Right = (typeof rights)[number];

/** These permissions include `read`, because they cannot be used without seeing znodes. */
export const withRead: ReadonlySet<Right> = new Set([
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
export type Granted = Right | 'all';

export function grantedRights(names: readonly Granted[]): ReadonlySet<Right> {
  const granted = new Set<Right>(names.flatMap((name) => (name === 'all' ? rights : [name])));
  if ([...granted].some((right) => withRead.has(right))) granted.add('read');
  return granted;
}
