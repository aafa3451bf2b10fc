import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import type { UndoScope } from '@/lib/api/jobs';
import type { JobRecord } from './job-store';

/** Links a job to the history entry that it undoes. */

export const undoesEntry = ({ id, kind, at }: ChangeRow): UndoScope => ({ entry: { id, kind, at } });

/** Returns the history entry that a job undoes completely. Ephemerals do not count, because nothing restores them. */
export function undoneEntryOf({ facts }: JobRecord): number | null {
  const { undoes, left, leftCount, undoneArchivedAt } = facts;
  if (undoneArchivedAt !== undefined) return null;
  const isComplete = left.filter(({ why }) => why === 'ephemeral').length === leftCount;
  return isComplete ? (undoes?.entry?.id ?? null) : null;
}
