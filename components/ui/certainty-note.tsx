'use client';

import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Certainty } from '@/lib/api/certainty';
import { formatSentences } from '@/lib/base/punctuation';
import { cx } from './cx';
import { useDisplay } from './display';

export interface CertaintyProps {
  readonly certainty: Certainty | undefined;
  readonly className?: string;
}

/** Explains why historical data may be wrong or incomplete. Hidden if the data is exact. */
export function CertaintyNote({
  certainty,
  className,
  children,
}: CertaintyProps & { readonly children?: ReactNode }) {
  const t = useTranslations('recorder.certainty');
  if (certainty === undefined || certainty.level === 'exact') return null;
  const [first, ...more] = certainty.reasons.map((reason) => t(`reasons.${reason}`));
  return (
    <div role="note" className={cx('flex items-start gap-2 bg-warn-soft px-3 py-2 text-sm', className)}>
      <TriangleAlert aria-hidden size={14} className="mt-0.5 shrink-0 text-warn-text" />
      <div className="min-w-0 text-ink-2">
        <p>
          <strong className="font-medium text-warn-text">{t(certainty.level)}</strong> {first}
        </p>
        {more.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {children}
      </div>
    </div>
  );
}

/** The same note as an icon, for a table row. */
export function CertaintyMark({ certainty, className }: CertaintyProps) {
  const { locale } = useDisplay();
  const t = useTranslations('recorder.certainty');
  if (certainty === undefined || certainty.level === 'exact') return null;
  const reasons = certainty.reasons.map((reason) => t(`reasons.${reason}`));
  const label = formatSentences([t(certainty.level), ...reasons], locale);
  return (
    <span role="img" aria-label={label} title={label} className={cx('shrink-0 text-warn-text', className)}>
      <TriangleAlert aria-hidden size={12} />
    </span>
  );
}
