import 'server-only';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest, UndoScope } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { journal } from '@/lib/services/core/journal/journal';
import { clientOf } from '@/lib/services/history/recorder/session-clients';
import { clock } from '@/lib/config/clock';
import { backupTimeOf } from '../transfer/uploads';
import { isPointInTimeRestore, type UndoRequest } from './chosen-changes';
import type { JobFacts, JobRecord } from './job-store';
import { cleanupOf } from './plan-cleanup';

/** Records what a job undoes, restores or cleans up, because its request is not stored. */

export const undoesEntry = ({ id, kind, at }: ChangeRow): UndoScope => ({ entry: { id, kind, at } });

function scopeOf(
  cluster: ClusterSettings,
  { session, client, zxid, from, to, kinds }: UndoRequest,
): UndoScope {
  const id = session === undefined ? null : parseSessionId(session);
  const address = id === null ? undefined : (clientOf(cluster.id, formatSessionId(id))?.address ?? undefined);
  return { session, client, zxid, from, to, kinds, address };
}

export function originOf(
  cluster: ClusterSettings,
  request: JobRequest,
): Pick<JobFacts, 'undoes' | 'restoredTo' | 'cleanup'> {
  switch (request.kind) {
    case 'undoChanges':
      return isPointInTimeRestore(request)
        ? { restoredTo: request.from }
        : { undoes: scopeOf(cluster, request) };
    case 'restore': {
      const head = journal().head(request.job);
      return head === null ? {} : { undoes: undoesEntry(head.row) };
    }
    case 'import': {
      const restoredTo = request.upload === undefined ? null : backupTimeOf(cluster, request.upload);
      return restoredTo === null ? {} : { restoredTo };
    }
    case 'deleteChildren':
      return { cleanup: cleanupOf(request, clock.now()) };
    default:
      return {};
  }
}

/** Returns the history entry that a job undoes completely. Ephemerals do not count, because nothing restores them. */
export function undoneEntryOf({ facts: { undoes, left, leftCount } }: JobRecord): number | null {
  const isComplete = left.filter(({ why }) => why === 'ephemeral').length === leftCount;
  return isComplete ? (undoes?.entry?.id ?? null) : null;
}
