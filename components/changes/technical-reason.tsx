'use client';

import { useTranslations } from 'use-intl';

/** The recorder's own message comes from sockets and members, in English. The sentence above it is translated. */
export function TechnicalReason({ reason }: { readonly reason: string | null }) {
  const t = useTranslations('common');
  if (reason === null) return null;
  return (
    <details className="text-xs text-ink-2">
      <summary className="w-fit cursor-pointer py-1">{t('showDetails')}</summary>
      <p lang="en" className="font-mono wrap-anywhere">
        {reason}
      </p>
    </details>
  );
}
