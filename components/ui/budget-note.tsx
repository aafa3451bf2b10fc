'use client';

import { useTranslations } from 'use-intl';

/** Says that the disk budget, and not the retention, decides how far back a page reaches. */
export function BudgetNote({ isLimited }: { readonly isLimited: boolean | undefined }) {
  const t = useTranslations('common');
  return isLimited === true && <p className="text-xs text-warn-text">{t('limitedByBudget')}</p>;
}
