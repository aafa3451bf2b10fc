'use client';

import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from './visitor';

/** Warns that others can reach the console without a login. If dismissed, it reappears on the next page load. */
export function OpenNotice() {
  const t = useTranslations('account.open');
  const { isOpenToAll } = useVisitor();
  const [hidden, setHidden] = useState(false);
  if (!isOpenToAll || hidden) return null;
  return (
    <p className="flex min-h-6 items-center justify-center gap-x-2 bg-warn-soft px-3 py-0.5 text-xs text-warn-text">
      <TriangleAlert aria-hidden size={13} className="shrink-0" />
      <span>
        {t('note')} <span className="hidden sm:inline">{t('next')}</span>
      </span>
      <button
        type="button"
        className="link shrink-0 font-medium !text-current"
        onClick={() => setHidden(true)}
      >
        {t('hide')}
      </button>
    </p>
  );
}
