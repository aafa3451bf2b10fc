/** What roles grant. Each right has one row; pages, the command line and the configuration read it from here. */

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

/** Nobody can use these without seeing the znodes, so they include `read`. */
export const withRead: ReadonlySet<Right> = new Set([
  'edit',
  'delete',
  'acl',
  'jobs',
  'backups',
  'reveal',
  'approve',
  // Sessions are told by the znodes that they use, and locks by their names.
  'clients',
]);

/** As a role names them; `all` is every right. */
export type Granted = Right | 'all';

export function grantedRights(names: readonly Granted[]): ReadonlySet<Right> {
  const granted = new Set<Right>(names.flatMap((name) => (name === 'all' ? rights : [name])));
  if ([...granted].some((right) => withRead.has(right))) granted.add('read');
  return granted;
}
