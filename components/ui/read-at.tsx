'use client';

import { RotateCw } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from './button';
import type { PageReading } from './page-reading';
import { Time } from './time';

/** The time of a panel that is only read on request, inside a live page or a dialog. A whole page uses `usePageReading`. */
export function ReadAt({ at, busy, cost, onRefresh }: Omit<PageReading, 'isPast' | 'details'>) {
  const t = useTranslations('common');
  return (
    <span className="flex items-center gap-1 text-xs whitespace-nowrap text-ink-3">
      {at !== undefined && <span>{t.rich('asOf', { time: () => <Time at={at} /> })}</span>}
      <IconButton
        icon={RotateCw}
        label={t('readAgain')}
        hint={cost}
        aria-busy={busy || undefined}
        onClick={onRefresh}
      />
    </span>
  );
}
