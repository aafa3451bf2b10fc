import 'server-only';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobEntry } from '@/lib/services/core/journal/journal-store';

/**
 * Returns a filter for a job's journal entries, newest first. It drops the deletes that a cleanup has itself restored,
 * and those creates, because an undo must not touch a child that is in use.
 */
export function lastingChangesOf(job: string): (entry: JobEntry) => boolean {
  if (journal().head(job)?.row.kind !== 'deleteChildren') return () => true;
  const restored = new Set<number>();
  return ({ row }) => {
    if (row.kind === 'delete') return !restored.delete(row.id);
    if (row.undoes !== null && (row.outcome === 'done' || row.code === 'NODEEXISTS'))
      restored.add(row.undoes);
    return false;
  };
}
