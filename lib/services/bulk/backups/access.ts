import type { ClusterPermissions } from '@/lib/access/roles';

/** Whether a user may access a backup of these subtrees. `paths` is null if the content is unknown. Pure. */
export const mayAccessBackup = (reach: ClusterPermissions, paths: readonly string[] | null): boolean =>
  reach.hasAll('backups') || paths?.every((path) => reach.below('backups', path)) === true;
