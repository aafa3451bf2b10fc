import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { ClusterView } from '@/lib/api/clusters';
import { ApiError, isApiError } from '@/lib/api/errors';
import type { PlannedChange } from '@/lib/api/jobs';
import type { ConflictDetails } from '@/lib/api/znodes';
import { needsApproval } from './approval-paths';
import { useRequestApproval } from './approvals';
import { nodeQuery } from './znodes';

/** How a dialog sends its change: directly, as a request for approval, or at once although it needs approval. */
type SubmitMode = 'direct' | 'request' | 'emergency';

export interface Submission {
  readonly mode: SubmitMode;
  readonly setEmergency: (isEmergency: boolean) => void;
  readonly reason: string;
  readonly setReason: (reason: string) => void;
  readonly isReasonRequired: boolean;
  readonly isReady: boolean;
  /** Sends a change that needs approval. It throws the same errors as the direct change. */
  readonly submit: (change: PlannedChange, allowLockout?: boolean) => Promise<void>;
  readonly reset: () => void;
}

/** Holds the reason for a change of these paths, and submits the change if one of them needs approval. */
export function useSubmission(cluster: ClusterView, paths: readonly string[]): Submission {
  const client = useQueryClient();
  const { mutateAsync } = useRequestApproval(cluster.id);
  const [reason, setReason] = useState('');
  const [emergency, setEmergency] = useState(false);
  const isGuarded = paths.some((path) => needsApproval(cluster, path));
  const mode = !isGuarded ? 'direct' : emergency ? 'emergency' : 'request';
  const isReasonRequired = cluster.requireReason || mode === 'emergency';
  const submit: Submission['submit'] = async (change, allowLockout) => {
    try {
      await mutateAsync({ request: { kind: 'change', change }, reason, allowLockout, emergency });
    } catch (error) {
      if (!isApiError(error, 'VERSION_CONFLICT') || !(change.op === 'set' || change.op === 'acl'))
        throw error;
      // A plan reports only that the version differs. The conflict view also needs the other side.
      const { path, stat, data, acl } = await client.fetchQuery({
        ...nodeQuery(cluster.id, change.path, true),
        staleTime: 0,
      });
      const expectedVersion = change.op === 'set' ? change.version : change.aversion;
      const details: ConflictDetails = { path, expectedVersion, stat, data, acl };
      throw new ApiError(error.code, error.message, details, { cause: error });
    }
  };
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
