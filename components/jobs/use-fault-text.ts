'use client';

import { useTranslations } from 'use-intl';
import { useErrorLine } from '@/components/ui/server-text';

const explained = [
  'CHANGED',
  'BADVERSION',
  'NODEEXISTS',
  'NONODE',
  'RECREATED_DURING_WRITE',
  'NO_COPY',
  'SOURCE',
  'SOURCE_GONE',
  'OUTCOME_UNKNOWN',
  'DEPENDS',
  'NOTEMPTY',
  'NOAUTH',
  'QUOTAEXCEEDED',
] as const;

/** Says why a job skips a znode. */
export function useFaultText(): (fault: { readonly code: string; readonly message: string }) => string {
  const t = useTranslations('jobs.conflicts');
  const errorLine = useErrorLine();
  return ({ code, message }) => {
    const known = explained.find((one) => one === code);
    return known === undefined ? errorLine({ code, message }) : t(known === 'BADVERSION' ? 'CHANGED' : known);
  };
}
