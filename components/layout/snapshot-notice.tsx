'use client';

import { CircleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import type { SnapshotView } from '@/lib/api/snapshots';
import { inLanguage } from '@/lib/base/localized-text';
import { pagePaths } from '@/lib/queries/paths';

/** Says on every page that the snapshot is damaged, or is no longer served. */
export function SnapshotNotice({ id, snapshot }: { readonly id: string; readonly snapshot: SnapshotView }) {
  const t = useTranslations('snapshot.notice');
  const { locale } = useDisplay();
  const { failure, facts, mode } = snapshot;
  const note = facts?.notes.findLast(({ isDamage }) => isDamage);
  const damage = note === undefined ? t('damaged') : inLanguage(note.text, locale);
  const text = failure === null ? damage : t('ended', { reason: failure });
  return (
    <p className="flex items-center gap-2 bg-danger-soft px-3 py-1 text-xs text-danger-text">
      <CircleAlert aria-hidden size={14} className="shrink-0" />
      <span title={text} className="line-clamp-2 min-w-0 wrap-anywhere">
        {text}
      </span>
      {mode === 'readOnly' && failure === null && note !== undefined && (
        <Link href={pagePaths.overview(id)} className="link shrink-0">
          {t('details')}
        </Link>
      )}
    </p>
  );
}
