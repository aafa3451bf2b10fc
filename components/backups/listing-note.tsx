'use client';

import { useTranslations } from 'use-intl';

/** Says why a list of backups may be incomplete. */
export function ListingNote({
  fault,
  loading,
}: {
  readonly fault: string | null;
  readonly loading: boolean;
}) {
  const t = useTranslations('backups.bucket');
  if (fault !== null)
    return (
      <p lang="en" className="border-t border-line px-3 py-2 wrap-anywhere text-warn-text">
        {fault}
      </p>
    );
  return (
    loading && (
      <p role="status" className="border-t border-line px-3 py-2 text-ink-2">
        {t('loading')}
      </p>
    )
  );
}
