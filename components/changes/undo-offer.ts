import type { ChangeResponse, UndoBlock } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import type { Restorable } from '@/lib/queries/deleted-subtree';

/** The one way in which the details of a change offer to undo it: at once, or through a plan. */
export type UndoOffer =
  | { readonly kind: 'direct' }
  | { readonly kind: 'job' | 'approval' | 'planned'; readonly request: JobRequest }
  | {
      readonly kind: 'subtree';
      readonly request: JobRequest;
      readonly count: number;
      readonly more: boolean;
    };

/** The root of the subtree is back, and its descendants are not. */
const rootIsBack: ReadonlySet<UndoBlock | null> = new Set(['exists', 'alreadyUndone'] as const);

export function undoOfferOf(data: ChangeResponse, deleted: Restorable | null): UndoOffer | null {
  const { change, undo, needsApproval } = data;
  const { id, path, job, items, undoneBy } = change;
  if (job !== null && items !== null)
    return undoneBy === null ? { kind: 'job', request: { kind: 'restore', job } } : null;
  if (deleted?.request.kind === 'undoChanges' && (undo.block === null || rootIsBack.has(undo.block))) {
    const { request, below, more } = deleted;
    return { kind: 'subtree', request, count: below + (undo.block === null ? 1 : 0), more };
  }
  if (undo.block !== null) return null;
  if (needsApproval !== true && undo.needsPlan !== true) return { kind: 'direct' };
  return {
    kind: needsApproval === true ? 'approval' : 'planned',
    request: { kind: 'change', change: { op: 'undo', path, id } },
  };
}
