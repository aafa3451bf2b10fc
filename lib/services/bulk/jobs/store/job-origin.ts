import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import type { UndoScope } from '@/lib/api/jobs';
import type { JobRecord } from './job-store';

/** Links a job to the history entry that it undoes. */

export const undoesEntry = ({ id, kind, at }: ChangeRow): UndoScope => ({ entry: { id, kind, at } });

/** Returns the history entry that a job undoes completely. Plans of earlier releases lack `omittedCount`. */
export function undoneEntryOf({ facts }: JobRecord): number | null {
  const { undoes, left, leftCount, omittedCount, undoneArchivedAt } = facts;
  if (undoneArchivedAt !== undefined) return null;
  const omitted = omittedCount ?? leftCount - left.filter(({ why }) => why === 'ephemeral').length;
  return omitted === 0 ? (undoes?.entry?.id ?? null) : null;
}
