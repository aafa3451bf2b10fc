import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { changesPageMax } from '@/lib/api/limits';
import { useNewestChanges, type ChangesFilter } from './changes';

export interface Restorable {
  /** The number of descendants that are restored too. It is 0 for a znode inside a subtree that a job deleted. */
  readonly below: number;
  /** Whether there may be more than were counted. */
  readonly more: boolean;
  readonly request: JobRequest;
}

/**
 * Returns the filter for related deletions: those of the same session, or those in the same gap of the history.
 * Null if neither is known.
 */
function originOf({ session, recorded }: ChangeRow): { session: string } | { from: number } | null {
  if (!recorded || recorded.own === true) return null;
  if (typeof session === 'string') return { session };
  return recorded.since === null ? null : { from: recorded.since };
}

function onItsOwn({ id, path, kind, job, jobKind, items, undoneBy }: ChangeRow): Restorable | null {
  if (undoneBy !== null) return null;
  if (job !== null && (jobKind ?? kind) === 'deleteTree')
    return { below: Math.max(0, (items ?? 0) - 1), more: false, request: { kind: 'restore', job } };
  if (kind !== 'delete') return null;
  return { below: 0, more: false, request: { kind: 'change', change: { op: 'undo', path, id } } };
}

/**
 * Returns the job that restores a deleted znode with its descendants, which clients delete one at a time. Undefined
 * while they are counted, and null if the change is not a deletion that can be undone.
 */
export function useRestoreDeleted(
  cluster: string,
  row: ChangeRow | undefined,
): Restorable | null | undefined {
  const isPossible = row?.outcome === 'done' && row.recorded?.sessionEnded !== true;
  const origin = isPossible && row.kind === 'delete' ? originOf(row) : null;
  const filter: ChangesFilter | null = origin && {
    by: 'others',
    path: row?.path,
    below: true,
    kinds: ['delete'],
    ephemerals: '0',
    ...origin,
  };
  const { data, isError } = useNewestChanges(cluster, filter, changesPageMax);
  if (row === undefined) return undefined;
  if (!isPossible) return null;
  if (origin === null || isError) return onItsOwn(row);
  if (data === undefined) return undefined;
  const deleted = data.changes.filter(({ path, undoneBy }) => path !== row.path && undoneBy === null);
  const below = new Set(deleted.map(({ path }) => path)).size;
  if (below === 0) return onItsOwn(row);
  return {
    below,
    more: data.more,
    request: { kind: 'undoChanges', path: row.path, kinds: ['delete'], ...origin },
  };
}
