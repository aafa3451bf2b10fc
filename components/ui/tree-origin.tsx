'use client';

import { useTranslations } from 'use-intl';
import type { TreeOriginView } from '@/lib/api/tree-origin';
import { cx } from './cx';

export interface TreeOriginNoteProps {
  /** Any view with the fields `source` and `zxid`. */
  readonly origin: TreeOriginView;
  readonly className?: string;
}

/** Says where a result was read. */
export function TreeOriginNote({ origin: { source, zxid }, className }: TreeOriginNoteProps) {
  const t = useTranslations('common.treeOrigin');
  return (
    <p className={cx('tnum text-xs text-ink-3', className)}>
      {source === 'recorder' && zxid !== null ? t('recorder', { zxid }) : t('members')}
    </p>
  );
}
