'use client';

import { useTranslations } from 'use-intl';
import type { BackupPart } from '@/lib/api/backups';

/** Says what a backup or an export lacks. */
export function MissingParts({ missing }: { readonly missing: readonly BackupPart[] }) {
  const t = useTranslations('common.missingParts');
  return (
    <>
      {missing.includes('ttls') && <p className="text-xs text-ink-2">{t('kindsHint')}</p>}
      {missing.includes('quotas') && <p className="text-xs text-ink-2">{t('quotasHint')}</p>}
    </>
  );
}
