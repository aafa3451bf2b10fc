'use client';

import { useTranslations } from 'use-intl';

const explained = [
  ...(['CHANGED', 'BADVERSION', 'NODEEXISTS', 'NONODE', 'RECREATED_DURING_WRITE'] as const),
  ...(['NO_COPY', 'SOURCE', 'SOURCE_GONE', 'OUTCOME_UNKNOWN'] as const),
  ...(['DEPENDS', 'NOTEMPTY', 'NOAUTH', 'QUOTAEXCEEDED'] as const),
];

/** Says why a job skips a znode. Rare reasons keep the server's English sentence. */
export function useFaultText(): (fault: { readonly code: string; readonly message: string }) => string {
  const t = useTranslations('jobs.conflicts');
  return ({ code, message }) => {
    const known = explained.find((one) => one === code);
    return known === undefined ? message : t(known === 'BADVERSION' ? 'CHANGED' : known);
  };
}
