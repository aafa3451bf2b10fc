'use client';

import { useTranslations } from 'use-intl';
import { Button } from './button';

/** Says that a form starts with the user's earlier input. */
export function RestoredNote({ onDiscard }: { readonly onDiscard: () => void }) {
  const t = useTranslations('common.restored');
  return (
    <div className="flex items-center justify-between gap-2 rounded-base bg-accent-soft px-3 py-1.5 text-sm">
      <p className="text-accent-text">{t('title')}</p>
      <Button onClick={onDiscard}>{t('discard')}</Button>
    </div>
  );
}
