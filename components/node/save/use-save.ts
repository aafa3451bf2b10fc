'use client';

import { useState } from 'react';
import type { ClusterView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { ConflictDetails, NodeResponse, SetDataResponse } from '@/lib/api/znodes';
import { useSubmission, type Submission } from '@/lib/queries/submission';
import { useSetData } from '@/lib/queries/znodes';
import { toBase64 } from '@/lib/data/values/bytes';
import { isDraftError, storedOf, type Draft } from '../value/draft';

export type SaveStep =
  | { readonly kind: 'idle' }
  | { readonly kind: 'review'; readonly stored: Uint8Array | null; readonly error: unknown }
  | { readonly kind: 'saving'; readonly stored: Uint8Array | null }
  | { readonly kind: 'conflict'; readonly stored: Uint8Array | null; readonly details: ConflictDetails }
  /** The response was lost, and it is unknown whether the value was saved. */
  | { readonly kind: 'unknown'; readonly stored: Uint8Array | null; readonly error: unknown };

export type Saved = Pick<SetDataResponse, 'path' | 'stat'>;

export interface Save {
  readonly submission: Submission;
  readonly step: SaveStep;
  readonly review: () => Promise<void>;
  /** Shows base, theirs and yours without sending anything. */
  readonly compare: (theirs: NodeResponse) => Promise<void>;
  /** Sends the bytes with `version` as the expected version. */
  readonly send: (version: number) => Promise<void>;
  readonly close: () => void;
}

/** Tracks a save from the review to success, an error, a conflict or an unknown outcome. Never retries by itself. */
export function useSave(
  cluster: ClusterView,
  draft: Draft,
  onSaved: (answer: Saved, stored: Uint8Array | null) => void,
  /** Called instead of `onSaved` if the change needs approval. */
  onSubmitted: (mode: Submission['mode']) => void,
): Save {
  const [step, setStep] = useState<SaveStep>({ kind: 'idle' });
  const submission = useSubmission(cluster, [draft.path]);
  const setData = useSetData(cluster.id);
  const review = async (): Promise<void> => {
    const stored = await storedOf(draft);
    if (!isDraftError(stored)) setStep({ kind: 'review', stored, error: null });
  };
  const compare = async (theirs: NodeResponse): Promise<void> => {
    const stored = await storedOf(draft);
    if (isDraftError(stored)) return;
    const { path, stat, data, acl } = theirs;
    setStep({ kind: 'conflict', stored, details: { path, expectedVersion: draft.version, stat, data, acl } });
  };
  const send = async (version: number): Promise<void> => {
    if (step.kind === 'idle') return;
    const { stored } = step;
    setStep({ kind: 'saving', stored });
    const finish = (answer: Saved | null): void => {
      setStep({ kind: 'idle' });
      submission.reset();
      if (answer === null) onSubmitted(submission.mode);
      else onSaved(answer, stored);
    };
    try {
      const change = { path: draft.path, data: stored === null ? null : toBase64(stored), version };
      if (submission.mode === 'direct')
        return finish(await setData.mutateAsync({ ...change, reason: submission.reason }));
      await submission.submit({ op: 'set', ...change });
      finish(null);
    } catch (error) {
      const saved = verifiedSave(error, draft.path);
      if (saved === null) setStep(afterFailure(error, stored));
      else finish(saved);
    }
  };
  const close = (): void => setStep({ kind: 'idle' });
  return { submission, step, review, compare, send, close };
}

/** Returns the result if the response was lost but the console verified that the save was applied. */
export function verifiedSave(error: unknown, path: string): Saved | null {
  const check = outcomeCheckOf(error);
  return check?.found === 'applied' && check.stat !== null ? { path, stat: check.stat } : null;
}

export function afterFailure(error: unknown, stored: Uint8Array | null): SaveStep {
  if (isApiError(error, 'VERSION_CONFLICT')) {
    return { kind: 'conflict', stored, details: error.details as unknown as ConflictDetails };
  }
  const isUnknown = isApiError(error, 'OUTCOME_UNKNOWN') && outcomeCheckOf(error)?.found !== 'notApplied';
  return { kind: isUnknown ? 'unknown' : 'review', stored, error };
}
