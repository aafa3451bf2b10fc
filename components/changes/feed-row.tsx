'use client';

import { Pin, PinOff, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { formatAbsolute, formatClock } from '@/lib/base/format';
import { VisibleText } from '@/components/ui/visible-text';
import type { EventRow, GapRow } from '@/lib/queries/live-feed';
import { eventIcons, useEventDetails, useGapText } from './event-text';

export const feedColumns =
  'grid grid-cols-[64px_88px_minmax(0,1fr)_24px] gap-x-2 md:grid-cols-[92px_128px_96px_minmax(0,1.4fr)_minmax(0,1fr)_28px] items-center px-3';

export interface FeedEventRowProps {
  readonly row: EventRow;
  readonly pinned: boolean;
  readonly onPin: () => void;
  readonly onOpen: (path: string) => void;
}

export function FeedEventRow({ row, pinned, onPin, onOpen }: FeedEventRowProps) {
  const t = useTranslations('live');
  const { locale, zone } = useDisplay();
  const { event } = row;
  const { icon: Icon, color } = eventIcons[event.kind];
  const details = useEventDetails(row);
  return (
    <>
      <time
        dateTime={new Date(event.at).toISOString()}
        title={formatAbsolute(event.at, locale, zone)}
        className="tnum truncate text-xs text-ink-2"
      >
        {formatClock(event.at, locale, zone, 'seconds')}
        <span className="hidden text-ink-3 md:inline">.{String(event.at % 1000).padStart(3, '0')}</span>
      </time>
      <span
        className="tnum hidden truncate font-mono text-xs text-ink-3 md:inline"
        title={event.zxid === null ? t('zxidUnknown') : undefined}
      >
        {event.zxid ?? '–'}
      </span>
      <span className={cx('inline-flex min-w-0 items-center gap-1 text-xs font-medium', color)}>
        <Icon aria-hidden size={13} className="shrink-0" />
        <span className="truncate">{t(`kinds.${event.kind}`)}</span>
      </span>
      <button
        type="button"
        onClick={() => onOpen(event.path)}
        title={`${event.path} ${details}`}
        className="link block min-w-0 truncate text-left font-mono text-xs"
        aria-label={t('openPath', { path: event.path })}
      >
        <VisibleText text={event.path} />
      </button>
      <span className="tnum hidden truncate text-xs text-ink-2 md:inline" title={details}>
        {details}
      </span>
      <button
        type="button"
        aria-label={pinned ? t('unpin') : t('pin')}
        aria-pressed={pinned}
        title={pinned ? t('unpin') : t('pin')}
        onClick={onPin}
        className={cx(
          'inline-flex size-6 items-center justify-center rounded-base hover:bg-hover',
          pinned ? 'text-accent-text' : 'text-ink-3',
        )}
      >
        {pinned ? <PinOff aria-hidden size={13} /> : <Pin aria-hidden size={13} />}
      </button>
    </>
  );
}

export function FeedGapRow({ row }: { readonly row: GapRow }) {
  const { locale, zone } = useDisplay();
  const text = useGapText()(row);
  return (
    <p className="flex h-full items-center gap-2 bg-warn-soft px-3 text-xs text-warn-text">
      <span className="tnum">{formatClock(row.at, locale, zone, 'seconds')}</span>
      <TriangleAlert aria-hidden size={13} className="shrink-0" />
      <span className="truncate">{text}</span>
    </p>
  );
}
