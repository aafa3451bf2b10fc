'use client';

import { ChartLine, History, Pencil, Trash2 } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { buttonClass, IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import { Duration } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { Note, TimelineEntry } from '@/lib/api/timeline';
import { formatAbsolute } from '@/lib/base/format';
import { pagePaths } from '@/lib/queries/paths';
import { timelineKindStyles } from './kinds';
import { useTimelineEntryText } from './use-entry-text';

export interface EntryRowProps {
  readonly cluster: string;
  readonly entry: TimelineEntry;
  readonly isPinned: boolean;
  readonly onCharts: (at: number) => void;
  readonly onEdit: (note: Note) => void;
  readonly onRemove: (note: Note) => void;
}

export function EntryRow({ cluster, entry, isPinned, onCharts, onEdit, onRemove }: EntryRowProps) {
  const t = useTranslations('timeline');
  const { locale, zone } = useDisplay();
  const { what, detail, who } = useTimelineEntryText()(entry);
  const { icon: Icon, text } = timelineKindStyles[entry.kind];
  const { at, until, lasts } = entry;
  return (
    <li
      data-at={at}
      className={cx(
        'flex flex-wrap items-start gap-x-3 border-b border-line px-3 py-1.5 last:border-0 hover:bg-hover',
        isPinned && 'bg-accent-soft',
      )}
    >
      <span className="flex h-5 w-56 shrink-0 items-center gap-2 max-sm:w-full">
        <Icon aria-label={t(`kinds.${entry.kind}`)} role="img" size={14} className={cx('shrink-0', text)} />
        <time dateTime={new Date(at).toISOString()} className="tnum text-xs whitespace-nowrap">
          {formatAbsolute(at, locale, zone).replace(/\.\d{3}(?!\d)/, '')}
        </time>
      </span>
      <span className="tnum w-24 shrink-0 text-xs leading-5 text-ink-2 max-sm:order-last max-sm:w-full">
        {lasts ? t('lasts') : until !== null ? <Duration ms={until - at} /> : <Time at={at} />}
      </span>
      <span className="min-w-0 grow basis-64 wrap-anywhere">
        <span className="whitespace-pre-wrap">
          {entry.kind === 'note' ? what : <VisibleText text={what} />}
        </span>
        {(detail !== null || who !== null) && (
          <span className="block text-xs text-ink-2">{[detail, who].filter(Boolean).join(' · ')}</span>
        )}
      </span>
      <span className="-my-1 flex">
        {entry.kind === 'note' && (
          <>
            <IconButton icon={Pencil} label={t('note.change')} onClick={() => onEdit(entry.note)} />
            <IconButton icon={Trash2} label={t('note.remove')} onClick={() => onRemove(entry.note)} />
          </>
        )}
        {entry.kind === 'change' && (
          <Link
            href={pagePaths.changes(cluster, entry.change.path)}
            aria-label={t('inChanges')}
            title={t('inChanges')}
            className={buttonClass('quiet', 'w-7 !px-0')}
          >
            <History aria-hidden size={15} />
          </Link>
        )}
        <IconButton icon={ChartLine} label={t('inCharts')} onClick={() => onCharts(at)} />
      </span>
    </li>
  );
}
