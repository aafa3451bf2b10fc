'use client';

import { useTranslations } from 'use-intl';
import { RecordedChangeRow } from '@/components/change-row/recorded-change-row';
import type { ZnodeDifference } from '@/lib/api/watch-differences';
import type { WatchView } from '@/lib/queries/paths';

export interface RowProps {
  readonly cluster: string;
  readonly onView: (view: WatchView) => void;
}

/** One znode, from its value then to its value now. */
export function ZnodeRow({ cluster, row, onView }: RowProps & { readonly row: ZnodeDifference }) {
  const t = useTranslations('watches.differences');
  const { id, first, writes, isRecreated, hasOtherAcl, client, name, recorded } = row;
  const notes = [
    isRecreated && t('recreated'),
    writes > 1 && t('writes', { count: writes }),
    hasOtherAcl && t('acl'),
  ];
  const note = notes.filter(Boolean).join(' · ');
  // The author of the last change need not have made the others.
  const hasAuthor = first === id && ((client ?? name) !== null || recorded?.own === true);
  return (
    <RecordedChangeRow
      cluster={cluster}
      change={row}
      without={hasAuthor ? undefined : 'who'}
      status={
        note !== '' && (
          <span title={note} className="text-ink-2">
            {note}
          </span>
        )
      }
      onOpen={() => onView({ change: id, ...(first !== id && { first }) })}
    />
  );
}
