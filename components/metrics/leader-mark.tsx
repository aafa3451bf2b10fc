'use client';

import { Crown } from 'lucide-react';
import { useTranslations } from 'use-intl';

export function LeaderMark() {
  const t = useTranslations('roles');
  return (
    <Crown role="img" aria-label={t('leader')} size={12} className="shrink-0 text-role-leader">
      <title>{t('leader')}</title>
    </Crown>
  );
}
