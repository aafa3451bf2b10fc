import { useState } from 'react';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobView, PlannedChange } from '@/lib/api/jobs';
import { needsApproval } from './approval-paths';
import { useRequestApproval } from './approvals';

/** How a dialog sends its change: directly, as a request for approval, or at once although it needs approval. */
type SubmitMode = 'direct' | 'request' | 'emergency';

export interface Submission {
  readonly mode: SubmitMode;
  readonly setEmergency: (isEmergency: boolean) => void;
  readonly reason: string;
  readonly setReason: (reason: string) => void;
  readonly isReasonRequired: boolean;
  readonly isReady: boolean;
  /** Sends a change that needs approval. It throws the same error codes as the direct change. */
  readonly submit: (change: PlannedChange, allowLockout?: boolean) => Promise<JobView>;
  readonly reset: () => void;
}

/** Holds the reason for a change of these paths, and submits the change if one of them needs approval. */
export function useSubmission(cluster: ClusterInfo, paths: readonly string[]): Submission {
  const { mutateAsync } = useRequestApproval(cluster.id);
  const [reason, setReason] = useState('');
  const [emergency, setEmergency] = useState(false);
  const isGuarded = paths.some((path) => needsApproval(cluster, path));
  const mode = !isGuarded ? 'direct' : emergency ? 'emergency' : 'request';
  const isReasonRequired = cluster.requireReason || mode === 'emergency';
  const submit: Submission['submit'] = (change, allowLockout) =>
    mutateAsync({ request: { kind: 'change', change }, reason, allowLockout, emergency });
  return {
    mode,
    setEmergency,
    reason,
    setReason,
    isReasonRequired,
    isReady: !isReasonRequired || reason.trim() !== '',
    submit,
    reset: () => {
      setReason('');
      setEmergency(false);
    },
  };
}
