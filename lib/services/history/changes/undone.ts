import 'server-only';
import { shownKinds, type ChangeRow } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import {
  coveringUndo,
  isCopyOfMove,
  journalRow,
  otherAuthorOf,
  soleChangeOf,
  summaryOfJob,
  undoneDeletionOf,
} from '@/lib/services/core/journal/change-facts';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { rowOf } from '../recorder/recorded-rows';
import { journalEntryOf } from './own-rows';

/** Connects a change with the job that made it, and with the change that undid it. */

function undoOf(cluster: string, row: ChangeRow): ChangeRow | null {
  if (row.undoneBy !== null) return journalRow(cluster, row.undoneBy);
  const isSingle = (shownKinds as readonly string[]).includes(row.kind);
  return isSingle && row.outcome === 'done' ? coveringUndo(cluster, row) : null;
}

export function withUndoAndJob(cluster: string, row: ChangeRow): ChangeRow {
  const undo = undoOf(cluster, row);
  const seen = undo && visibleChange(cluster, undo);
  const job = row.job !== null && row.items === null ? summaryOfJob(row.job) : null;
  const item = soleChangeOf(row);
  const undoneDeletion = undoneDeletionOf(cluster, row);
  const resumedBy = row.job !== null && row.items !== null ? otherAuthorOf(row.job) : undefined;
  return {
    ...row,
    ...(typeof resumedBy === 'string' && { resumedBy }),
    ...(undoneDeletion !== undefined && { undoneDeletion }),
    ...(item !== null && { itemKind: item.kind }),
    ...(seen !== null && {
      undoneBy: seen.id,
      undone: { at: seen.at, name: seen.name, address: seen.address },
    }),
    ...(job !== null && { jobKind: job.kind }),
    ...(job?.restoredTo !== undefined && { restoredTo: job.restoredTo }),
  };
}

function ownRowOf(cluster: ClusterSettings, recordedId: number): ChangeRow | undefined {
  const change = recordedHistoryOf(cluster).get(recordedId);
  const row = change !== null && isOwnSession(cluster.id, change.session) ? rowOf(cluster, change) : null;
  return row === null ? undefined : journalEntryOf(cluster, row)?.row;
}

/** A change of this console has one id in the journal and one in the history. Returns the lower one. */
export function listedIdOf(cluster: ClusterSettings, recordedId: number): number {
  const own = ownRowOf(cluster, recordedId);
  // The summary row of a job stands for other znodes too.
  return own?.items === null ? Math.min(own.id, recordedId) : recordedId;
}

/** Like `isCopyOfMove`, for a recorded change. */
export function isOwnCopyOfMove(cluster: ClusterSettings, recordedId: number): boolean {
  const own = ownRowOf(cluster, recordedId);
  return own !== undefined && isCopyOfMove(own);
}
