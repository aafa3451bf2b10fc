'use client';

import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { useNewestChanges } from '@/lib/queries/changes';

const countedMax = 100;

export interface DeletedTogether {
  /** The number of descendants that the same client deleted. */
  readonly below: number;
  /** Whether there are more than were counted. */
  readonly more: boolean;
  /** The request that restores all of them. */
  readonly request: JobRequest;
}

/** Finds the descendants that the same client deleted, because clients delete a subtree one znode at a time. */
export function useDeletedTogether(cluster: string, change: ChangeRow | undefined): DeletedTogether | null {
  const { path, session, recorded, kind } = change ?? {};
  const isDeletion = kind === 'delete' && recorded !== null && recorded !== undefined;
  const since = recorded?.since ?? null;
  const origin = typeof session === 'string' ? { session } : since !== null ? { from: since } : null;
  const filter =
    isDeletion && !recorded.sessionEnded && path !== undefined && origin !== null
      ? ({ by: 'others', path, below: true, kinds: ['delete'], ...origin } as const)
      : null;
  const { data } = useNewestChanges(cluster, filter, countedMax);
  if (filter === null || data === undefined) return null;
  const deleted = data.changes.filter((row) => row.path !== path && row.recorded?.sessionEnded !== true);
  const below = new Set(deleted.map((row) => row.path)).size;
  if (below === 0) return null;
  const request: JobRequest = { kind: 'undoChanges', path: filter.path, kinds: ['delete'], ...origin };
  return { below, more: data.more, request };
}
