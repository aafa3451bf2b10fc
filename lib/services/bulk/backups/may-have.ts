import type { Reach } from '@/lib/access/roles';

/** Whether somebody may have a backup of these subtrees. Of an older one, what it has is not known (null). Pure. */
export const mayHave = (reach: Reach, paths: readonly string[] | null): boolean =>
  reach.hasAll('backups') || paths?.every((path) => reach.below('backups', path)) === true;
