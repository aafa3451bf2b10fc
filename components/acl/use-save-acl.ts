'use client';

import { useState } from 'react';
import type { ClusterView } from '@/lib/api/clusters';
import type { AclEntry } from '@/lib/api/common';
import { isApiError } from '@/lib/api/errors';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { ConflictDetails } from '@/lib/api/znodes';
import { useSubmission, type Submission } from '@/lib/queries/submission';
import { useSetAcl } from '@/lib/queries/znodes';

export type AclStep =
  | { readonly kind: 'idle' }
  | {
      readonly kind: 'review';
      readonly entries: readonly AclEntry[];
      readonly busy: boolean;
      readonly error: unknown;
    }
  | {
      readonly kind: 'lockout';
      readonly entries: readonly AclEntry[];
      readonly aversion: number;
      readonly busy: boolean;
    }
  | { readonly kind: 'conflict'; readonly entries: readonly AclEntry[]; readonly details: ConflictDetails };

export interface SaveAcl {
  readonly submission: Submission;
  readonly step: AclStep;
  readonly review: (entries: readonly AclEntry[]) => void;
  readonly send: (aversion: number, allowLockout?: boolean) => Promise<void>;
  readonly close: () => void;
}

/** Tracks an ACL save from the review to success, an error, a lockout warning or a version conflict. */
export function useSaveAcl(
  cluster: ClusterView,
  path: string,
  onSaved: (mode: Submission['mode']) => void,
): SaveAcl {
  const [step, setStep] = useState<AclStep>({ kind: 'idle' });
  const submission = useSubmission(cluster, [path]);
  const setAcl = useSetAcl(cluster.id);
  const reviewing = (entries: readonly AclEntry[], rest: { busy?: boolean; error?: unknown }): AclStep => ({
    kind: 'review',
    entries,
    busy: rest.busy ?? false,
    error: rest.error ?? null,
  });
  const send = async (aversion: number, allowLockout = false): Promise<void> => {
    if (step.kind === 'idle') return;
    const { entries } = step;
    setStep(step.kind === 'lockout' ? { ...step, busy: true } : reviewing(entries, { busy: true }));
    const finish = (): void => {
      setStep({ kind: 'idle' });
      submission.reset();
      onSaved(submission.mode);
    };
    try {
      const change = { path, acl: [...entries], aversion };
      if (submission.mode !== 'direct') await submission.submit({ op: 'acl', ...change }, allowLockout);
      else await setAcl.mutateAsync({ ...change, allowLockout, reason: submission.reason });
      finish();
    } catch (error) {
      if (outcomeCheckOf(error)?.found === 'applied') return finish();
      if (isApiError(error, 'LOCKOUT')) return setStep({ kind: 'lockout', entries, aversion, busy: false });
      if (isApiError(error, 'VERSION_CONFLICT')) {
        return setStep({ kind: 'conflict', entries, details: error.details as unknown as ConflictDetails });
      }
      setStep(reviewing(entries, { error }));
    }
  };
  return {
    submission,
    step,
    review: (entries) => setStep(reviewing(entries, {})),
    send,
    close: () => setStep({ kind: 'idle' }),
  };
}
