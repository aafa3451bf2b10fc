'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { reviewOf, type Review, type ReviewScope } from '@/lib/queries/job-review';
import type { useJobStep } from '@/lib/queries/jobs';

interface EarlyConfirmOptions {
  readonly view: JobView | undefined;
  readonly step: ReturnType<typeof useJobStep>;
  readonly hasFailed: boolean;
  /** Identifies the request. A confirmation does not carry over to another one. */
  readonly revision: string;
  /** The user confirmed the first request before the dialog had the focus. */
  readonly isConfirmed: boolean;
  readonly scope: ReviewScope;
  /** Whether the dialog showed all that the plan does before it arrived. */
  readonly wasPreviewed: (plan: JobView) => boolean;
}

export type EarlyConfirm = ReturnType<typeof useEarlyConfirm>;

/** Holds a confirmation that came before the plan. The plan then runs, unless it has something to warn about. */
export function useEarlyConfirm(options: EarlyConfirmOptions) {
  const { view, step, hasFailed, revision, isConfirmed, scope, wasPreviewed } = options;
  const client = useQueryClient();
  const [held, setHeld] = useState<{ revision: string; review?: Review } | null>(null);
  const [wasConfirmed, setWasConfirmed] = useState(false);
  if (isConfirmed && !wasConfirmed) {
    setWasConfirmed(true);
    setHeld({ revision });
  }
  const isWaiting = held !== null && held.review === undefined;
  if (held !== null && (held.revision !== revision || (isWaiting && hasFailed))) setHeld(null);
  const planned = isWaiting && view?.state === 'planned' ? view : null;
  const check = useEffectEvent((plan: JobView) => reviewOf(client, plan, scope));
  const settle = useEffectEvent((plan: JobView, found: Review) => {
    const reason = found.reason ?? (wasPreviewed(plan) ? null : 'plan');
    setHeld({ revision, review: { ...found, reason } });
    if (reason === null) step.mutate({ id: plan.id, step: 'run', confirm: confirmOf(plan) });
  });
  useEffect(() => {
    if (planned === null) return;
    let isCurrent = true;
    void check(planned).then((found) => isCurrent && settle(planned, found));
    return () => void (isCurrent = false);
  }, [planned]);
  return {
    isWaiting,
    review: held?.review,
    confirm: () => setHeld({ revision }),
    forget: () => setHeld(null),
  };
}
