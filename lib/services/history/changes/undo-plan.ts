import {
  undoOf,
  type ChangeResponse,
  type NodeImage,
  type UndoBlock,
  type UndoLoss,
} from '@/lib/api/changes';
import { hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';

/** Whether a change can be undone now, and what undoing it would not restore. Pure. */

export type UndoView = ChangeResponse['undo'];

export interface UndoTargetState {
  readonly version: number;
  readonly aversion: number;
  readonly czxid: string;
  readonly mzxid?: string;
  readonly numChildren: number;
  /** Whether the console may read the value. */
  readonly isReadable: boolean;
}

function blocked(does: UndoView['does'], block: UndoBlock): UndoView {
  return { does, block, loses: [] };
}

function keepsValue(image: NodeImage | null): boolean {
  return image !== null && image.dataOmitted === null;
}

/** `found` is null if the znode does not exist, and `noParent` if its parent does not exist either. */
export function planUndo(change: JournalEntry, found: UndoTargetState | 'noParent' | null): UndoView {
  const now = found === 'noParent' ? null : found;
  const { row, before, after } = change;
  // A newer release may have written kinds that this one does not know.
  const does = (undoOf as Partial<typeof undoOf>)[row.kind] ?? 'noWay';
  if (does === 'wholeJob' || does === 'noWay') return blocked(null, does);
  if (row.outcome !== 'done') return blocked(does, 'notDone');
  if (row.undoneBy !== null) return blocked(does, 'alreadyUndone');
  if (row.recorded?.unreadable === true) return blocked(does, 'aclNotKept');
  if (does === 'create') {
    const undo = undoDelete(before, now);
    return undo.block === null && found === 'noParent' ? blocked('create', 'noParent') : undo;
  }
  if (does === 'quota') return undoQuota(change, now);
  if (now === null) return blocked(does, 'gone');
  if (after === null && row.recorded) return blocked(does, 'valueNotKept');
  const left = after?.czxid ?? now.czxid;
  if (left !== now.czxid) return blocked(does, 'changedSince');
  if (does === 'set') {
    if (!keepsValue(before)) return blocked(does, 'valueNotKept');
    if (after?.version !== now.version) return blocked(does, 'changedSince');
    // After a point-in-time recovery, a later write can have the version of a lost one.
    if (after.mzxid && now.mzxid && after.mzxid !== now.mzxid) return blocked(does, 'changedSince');
    return { does, block: null, loses: ['versions', 'mzxid'] };
  }
  if (does === 'acl') {
    if (before === null || before.acl === null) return blocked(does, 'aclNotKept');
    if (hiddenDigest(before.acl) !== null) return blocked(does, 'aclHidden');
    if (after?.aversion !== now.aversion) return blocked(does, 'changedSince');
    return { does, block: null, loses: ['versions'] };
  }
  if (now.numChildren > 0) return blocked(does, 'hasChildren');
  if (after?.version !== now.version || (after.aversion ?? 0) !== now.aversion)
    return blocked(does, 'changedSince');
  return { does, block: null, loses: now.isReadable ? ['sequence'] : ['sequence', 'value'] };
}

/** `now` describes the znode that holds the limits. It and the images are null if there is no quota. */
function undoQuota({ row, before, after }: JournalEntry, now: UndoTargetState | null): UndoView {
  if (row.code === 'RECREATED_DURING_WRITE') return blocked('quota', 'valueNotKept');
  if (before !== null && !keepsValue(before)) return blocked('quota', 'valueNotKept');
  if (after === null && now !== null) return blocked('quota', 'exists');
  if (after !== null && now === null) return blocked('quota', 'gone');
  if (after?.czxid !== now?.czxid || after?.version !== now?.version) return blocked('quota', 'changedSince');
  return { does: 'quota', block: null, loses: ['versions'] };
}

/** An ephemeral can only be created by its own session. */
function undoDelete(before: NodeImage | null, now: UndoTargetState | null): UndoView {
  if (isEphemeral(BigInt(before?.ephemeralOwner ?? '0x0'))) return blocked('create', 'ephemeral');
  if (!keepsValue(before)) return blocked('create', 'valueNotKept');
  if (before === null || before.acl === null) return blocked('create', 'aclNotKept');
  if (hiddenDigest(before.acl) !== null) return blocked('create', 'aclHidden');
  if (now !== null) return blocked('create', 'exists');
  const loses: UndoLoss[] = ['czxid', 'versions', 'sequence', 'kind'];
  return { does: 'create', block: null, loses };
}
