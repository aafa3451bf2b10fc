import type { ClusterPermissions } from '@/lib/access/roles';

/** Whether a user may access a backup of these subtrees. `paths` is null if the content is unknown. Pure. */
export const mayAccessBackup = (access: ClusterPermissions, paths: readonly string[] | null): boolean =>
  access.hasAll('backups') || paths?.every((path) => access.below('backups', path)) === true;
