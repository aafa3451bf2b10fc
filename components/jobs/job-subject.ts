import { isRename } from '@/components/ui/change-kinds';
import type { JobKind } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';

/** What a job is about. A request already has enough of it for a title. */
export type JobSubject = Pick<JobView, 'cluster' | 'kind' | 'path' | 'roots' | 'undoes' | 'restoredTo'> &
  Partial<Pick<JobView, 'copy' | 'newParents' | 'cleanup' | 'ops' | 'items' | 'state' | 'isPartial'>>;

/** A job as users think of it. The API has one kind for an import and a restore, and one for all single changes. */
export type JobPurpose =
  | JobKind
  | 'create'
  | 'set'
  | 'acl'
  | 'rename'
  | 'undoChange'
  | 'restoreBackup'
  | 'restoreTime'
  | 'restoreDeleted';

export function purposeOf({ cluster, kind, path, copy, undoes, restoredTo, ops }: JobSubject): JobPurpose {
  if (kind === 'moveTree' && copy && isRename(copy, cluster)) return 'rename';
  if (restoredTo !== undefined) return kind === 'import' ? 'restoreBackup' : 'restoreTime';
  if (kind === 'undoChanges') {
    const { kinds, session, client, zxid } = undoes ?? {};
    // The restore of a deleted subtree also names the session that deleted it.
    const isOfSubtree = client === undefined && ((session ?? zxid) === undefined || path !== '/');
    return kinds?.join() === 'delete' && isOfSubtree ? 'restoreDeleted' : kind;
  }
  if (kind !== 'change') return kind;
  if (undoes !== undefined) return undoes.entry?.kind === 'delete' ? 'restoreDeleted' : 'undoChange';
  return (['create', 'set', 'acl'] as const).find((op) => (ops?.[op] ?? 0) > 0) ?? kind;
}

/**
 * Returns the number for a job's title, button or toast. `total` counts items, which include the counter and final ACL
 * steps. Those are neither znodes nor changes that the user asked for.
 */
export function shownCountOf(subject: JobSubject, total: number): number {
  const purpose = purposeOf(subject);
  const { create = 0, counter = 0, finalAcl = 0 } = subject.ops ?? {};
  if (purpose === 'create' || purpose === 'restoreDeleted') return create;
  if (purpose === 'copyTree') return create - (subject.newParents?.length ?? 0);
  return total > counter + finalAcl ? total - counter - finalAcl : total;
}

/** Whether the job has not begun and still may. */
export function isAhead({ state }: Pick<JobSubject, 'state'>): boolean {
  return state === undefined || state === 'planning' || state === 'planned' || state === 'waiting';
}

/** Whether the plan is complete, and all or a part of it can still run. */
export const mayRun = ({ state, resumable }: JobView): boolean =>
  state === 'planned' || state === 'waiting' || resumable;

/** Whether the job ran to its end, and did only a part of its work. It is then neither done nor failed. */
export const endedPartly = ({ state, isPartial }: JobView): boolean =>
  isPartial && (state === 'done' || state === 'failed');

/** Whether a copy or move ended early. Its znodes at the destination are in the way of a new plan. */
export function isPartialCopy({ copy, state, done }: JobView): boolean {
  return copy !== null && done > 0 && (state === 'failed' || state === 'cancelled');
}
