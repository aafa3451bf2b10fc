'use client';

import { useTranslations } from 'use-intl';
import { RecordedChangeRow } from '@/components/change-row/recorded-change-row';
import { useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, OldNew } from '@/components/ui/change-row';
import type { RegistryDifference, ZnodeDifference } from '@/lib/api/watch-differences';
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

const namesShown = 3;

/** The instances of a service that have joined or left. */
export function RegistryRow({
  row,
  watch,
  onView,
}: RowProps & { readonly row: RegistryDifference; readonly watch: string }) {
  const t = useTranslations('watches.differences');
  const actionOf = useChangeAction();
  const parts = (['left', 'joined', 'again'] as const).filter((part) => row[part].length > 0);
  const more = parts.reduce((sum, part) => sum + Math.max(0, row[part].length - namesShown), row.more);
  const title = parts.map((part) => `${row[part].join(', ')} ${t(part)}`).join('\n');
  return (
    <ChangeRow
      at={row.at}
      action={actionOf('children')}
      isActionImplied
      subject={row.path}
      detail={
        <span title={title} className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-0.5 text-ink">
          {parts.map((part) => (
            <span key={part} className="flex min-w-0 flex-wrap items-center gap-x-1 gap-y-0.5">
              {row[part].slice(0, namesShown).map((name) => (
                <OldNew key={name} {...(part === 'left' ? { before: name } : { after: name })} />
              ))}
              {t(part)}
            </span>
          ))}
          {more > 0 && <span className="text-ink-2">{t('moreInstances', { count: more })}</span>}
        </span>
      }
      onOpen={() => onView({ selected: watch, view: 'every', znode: row.path })}
    />
  );
}
