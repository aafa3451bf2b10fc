'use client';

import { createContext, useContext } from 'react';
import { useTranslations } from 'use-intl';
import { isApiError } from '@/lib/api/errors';
import type { JobRequest } from '@/lib/api/jobs';
import { Button } from './button';

/** Opens the plan for a change that needs approval. Pages that can show plans provide it. */
export const PlanContext = createContext<((request: JobRequest) => void) | null>(null);

/** A button that creates a plan after a change was refused because it needs approval. */
export function PlanOffer({ error }: { readonly error: unknown }) {
  const t = useTranslations('common');
  const open = useContext(PlanContext);
  if (open === null || !isApiError(error, 'APPROVAL_REQUIRED')) return null;
  const plan = error.details['plan'] as JobRequest | undefined;
  return plan === undefined ? null : <Button onClick={() => open(plan)}>{t('planForApproval')}</Button>;
}
