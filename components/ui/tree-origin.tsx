'use client';

import { useTranslations } from 'use-intl';
import type { TreeOriginView } from '@/lib/api/tree-origin';
import { cx } from './cx';
import { usePageSnapshot } from './use-page-snapshot';

export interface TreeOriginNoteProps {
  /** Any view with the fields `source` and `zxid`. */
  readonly origin: TreeOriginView;
  readonly className?: string;
}

/** Says where a result was read. */
export function TreeOriginNote({ origin: { source, zxid }, className }: TreeOriginNoteProps) {
  const t = useTranslations('common.treeOrigin');
  const snapshot = usePageSnapshot();
  // A snapshot is served as a recorder's copy is, and a backup may have no zxid.
  const isSnapshot = snapshot !== null && zxid === (snapshot.facts?.zxid ?? '0x0');
  const copy = isSnapshot ? (zxid === '0x0' ? 'backup' : 'snapshot') : 'recorder';
  return (
    <p className={cx('tnum text-xs text-ink-3', className)}>
      {source === 'members' ? t('members') : zxid === null ? t('copy') : t(copy, { zxid })}
    </p>
  );
}
