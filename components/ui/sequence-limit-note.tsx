'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { formatNumber } from '@/lib/base/format';
import { sequenceMax, sequenceNearEnd } from '@/lib/base/sequence-numbers';
import { cx } from './cx';
import { useDisplay } from './display';

export interface SequenceLimitNoteProps {
  /** How many sequence numbers the znode has assigned to its children. */
  readonly used: number;
  readonly className?: string;
}

/** Warns when a znode is about to run out of sequence numbers. */
export function SequenceLimitNote({ used, className }: SequenceLimitNoteProps) {
  const t = useTranslations('problems');
  const { locale } = useDisplay();
  if (used < sequenceNearEnd) return null;
  const figures = { value: formatNumber(used, locale), against: formatNumber(sequenceMax, locale) };
  return (
    <div role="note" className={cx('flex items-start gap-2 bg-warn-soft px-3 py-2 text-sm', className)}>
      <TriangleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0">
        <p className="font-medium text-warn-text">{t('is.sequenceNearEnd', figures)}</p>
        <p className="text-ink-2">{t('next.sequenceNearEnd')}</p>
      </div>
    </div>
  );
}
