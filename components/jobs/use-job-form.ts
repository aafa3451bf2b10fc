'use client';

import { useRef, useState } from 'react';
import { reasonMissing } from '@/components/ui/reason-field';
import type { SubmitState } from '@/components/ui/submit-fields';
import type { ClusterInfo } from '@/lib/api/clusters';
import { confirmOf, deletesOneEphemeral, textToType } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { confirms } from '@/lib/base/typed-name';
import { useDecision } from '@/lib/queries/approvals';
import { useNamedCluster } from '@/lib/queries/clusters';
import { sourceClusterOf } from '@/lib/queries/job-review';
import type { useJobStep } from '@/lib/queries/jobs';

export type JobForm = ReturnType<typeof useJobForm>;

/** Holds what the user enters in a job's dialog, and runs, submits, approves or rejects the job with it. */
export function useJobForm(
  cluster: ClusterInfo,
  view: JobView | undefined,
  step: ReturnType<typeof useJobStep>,
  initialReason = '',
) {
  const [entered, setEntered] = useState({
    typed: '',
    reason: initialReason,
    allowLockout: false,
    /** The number of values for which the user has confirmed that they leave their mask. */
    unmasking: 0,
    comment: '',
    isEmergency: false,
  });
  const [lacksComment, setLacksComment] = useState(false);
  const commentRef = useRef<HTMLInputElement>(null);
  const decision = useDecision(cluster.id);
  const { typed, reason, allowLockout, comment } = entered;
  const allowUnmasking = entered.unmasking === view?.unmaskedCount;
  const isUnmaskingSettled = view?.unmaskedCount === undefined || allowUnmasking;
  const source = useNamedCluster(
    view && sourceClusterOf(view) !== cluster.id ? sourceClusterOf(view) : undefined,
  );
  const isProduction = cluster.production || source?.production === true;
  const expected =
    view === undefined || (!isProduction && deletesOneEphemeral(view))
      ? null
      : textToType(view, isProduction);
  const isRunnable = view !== undefined && view.items > 0 && (view.state === 'planned' || view.resumable);
  const mustAsk = view?.needsApproval === true && view.approval === null;
  const id = view?.id ?? '';
  const enter = (change: Partial<typeof entered>) => setEntered((before) => ({ ...before, ...change }));
  const mode = !mustAsk ? 'direct' : entered.isEmergency ? 'emergency' : 'request';
  const isReasonRequired = cluster.requireReason || source?.requireReason === true || mode === 'emergency';
  const submission: SubmitState = {
    mode,
    setEmergency: (isEmergency) => enter({ isEmergency }),
    reason,
    setReason: (text) => enter({ reason: text }),
    isReasonRequired,
    isReady:
      (expected === null || confirms(typed, expected)) &&
      !reasonMissing(isReasonRequired, reason) &&
      (view?.lockout.length === 0 || allowLockout) &&
      isUnmaskingSettled,
  };
  const without = ({ direct: undefined, request: 'ask', emergency: 'emergency' } as const)[mode];
  return {
    ...entered,
    enter,
    allowUnmasking,
    isUnmaskingSettled,
    submission,
    /** The text that the user must type, or null. */
    expected,
    canRun: isRunnable && cluster.refusesChanges === null,
    lacksComment: lacksComment && comment.trim() === '',
    commentRef,
    isBusy: step.isPending || decision.isPending,
    error: step.error ?? decision.error,
    run: () =>
      step.mutate({
        id,
        step: 'run',
        confirm: view && confirmOf(view),
        allowLockout,
        allowUnmasking,
        without,
        reason,
      }),
    stop: () => step.mutate({ id, step: 'stop' }),
    approve: () => decision.mutate({ id, decision: 'approve', note: comment, allowUnmasking }),
    reject: () => {
      if (comment.trim() !== '') return decision.mutate({ id, decision: 'refuse', note: comment });
      setLacksComment(true);
      commentRef.current?.focus();
    },
  };
}
