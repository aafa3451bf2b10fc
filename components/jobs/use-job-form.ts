'use client';

import { useRef, useState } from 'react';
import { reasonMissing } from '@/components/ui/reason-field';
import type { SubmitState } from '@/components/ui/submit-fields';
import type { ClusterView } from '@/lib/api/clusters';
import { jobKindOf } from '@/lib/api/job-kinds';
import type { JobView } from '@/lib/api/jobs';
import { confirms, nameToType } from '@/lib/base/typed-name';
import { nodeName } from '@/lib/protocol/path';
import { useDecision } from '@/lib/queries/approvals';
import type { useJobStep } from '@/lib/queries/jobs';

/** Returns the text that confirms a deletion to the server: the znode's name, or the number of roots. */
function confirmOf(view: JobView): string | null {
  if (view.ops.delete === 0 || !jobKindOf(view.kind).confirmsDeletes) return null;
  return view.roots === 1 ? nodeName(view.path) || '/' : String(view.roots);
}

export type JobForm = ReturnType<typeof useJobForm>;

/** Holds what the user enters in a job's dialog, and runs, submits, approves or rejects the job with it. */
export function useJobForm(
  cluster: ClusterView,
  view: JobView | undefined,
  step: ReturnType<typeof useJobStep>,
) {
  const [entered, setEntered] = useState({
    typed: '',
    reason: '',
    allowLockout: false,
    comment: '',
    isEmergency: false,
  });
  const [lacksComment, setLacksComment] = useState(false);
  const commentRef = useRef<HTMLInputElement>(null);
  const decision = useDecision(cluster.id);
  const { typed, reason, allowLockout, comment } = entered;
  const confirm = view === undefined ? null : confirmOf(view);
  // Typing "/" would not show that the user has noticed the deletions.
  const expected = confirm && ((confirm === '/' ? null : nameToType(confirm)) ?? String(view?.ops.delete));
  const isRunnable = view !== undefined && view.items > 0 && (view.state === 'planned' || view.resumable);
  const mustAsk = view?.needsApproval === true && view.approval === null;
  const id = view?.id ?? '';
  const enter = (change: Partial<typeof entered>) => setEntered((before) => ({ ...before, ...change }));
  const mode = !mustAsk ? 'direct' : entered.isEmergency ? 'emergency' : 'request';
  const isReasonRequired = cluster.requireReason || mode === 'emergency';
  const submission: SubmitState = {
    mode,
    setEmergency: (isEmergency) => enter({ isEmergency }),
    reason,
    setReason: (text) => enter({ reason: text }),
    isReasonRequired,
    isReady:
      (expected === null || confirms(typed, expected)) &&
      !reasonMissing(isReasonRequired, reason) &&
      (view?.lockout.length === 0 || allowLockout),
  };
  const without = ({ direct: undefined, request: 'ask', emergency: 'emergency' } as const)[mode];
  return {
    ...entered,
    enter,
    submission,
    /** The text that the user must type, or null. */
    expected,
    canRun: isRunnable && cluster.refusesChanges === null,
    lacksComment: lacksComment && comment.trim() === '',
    commentRef,
    decision,
    run: () => step.mutate({ id, step: 'run', confirm: confirm ?? undefined, allowLockout, without, reason }),
    stop: () => step.mutate({ id, step: 'stop' }),
    approve: () => decision.mutate({ id, decision: 'approve', note: comment }),
    reject: () => {
      if (comment.trim() !== '') return decision.mutate({ id, decision: 'refuse', note: comment });
      setLacksComment(true);
      commentRef.current?.focus();
    },
  };
}
