'use client';

import { useTranslations } from 'use-intl';
import type { LensView } from '@/lib/api/lenses';

/** Follows the name of a system of which some znodes were not read. */
export function PartlyRead({ lens: { facts, unread } }: { readonly lens: LensView }) {
  const t = useTranslations('lenses.tones');
  if (facts.length === 0 || unread.length === 0) return null;
  return (
    <>
      {' '}
      <span className="ml-1 text-xs font-normal whitespace-nowrap text-ink-2">{t('partial')}</span>
    </>
  );
}
