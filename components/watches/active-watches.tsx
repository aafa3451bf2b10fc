'use client';

import { Popover } from '@base-ui/react/popover';
import { Eye, EyeOff } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { CompactEmptyState, ErrorNote } from '@/components/ui/states';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import { pagePaths } from '@/lib/queries/paths';
import { unreadText } from './unread-count';
import { useLimitNotices } from './use-limit-notices';
import { useMarkSeen, useVisitStart } from './use-mark-seen';
import { useNotices } from './use-notices';
import { isInactive } from './use-watch-texts';
import { useWatchedRows, type WatchedScope } from './use-watched-rows';
import { WatchRows } from './watch-rows';

const rowsMax = 6;

export interface ActiveWatchesProps {
  readonly cluster: string;
  readonly list: SavedWatchesResponse;
}

/** Announces changes, and shows the count of unread ones with a popover that lists them. */
export function ActiveWatches({ cluster, list }: ActiveWatchesProps) {
  const t = useTranslations('watches');
  const router = useRouter();
  const [isOpen, setOpen] = useState(false);
  const isOnPage = usePathname() === pagePaths.watches(cluster);
  const { watches, unread } = list;
  const failed = watches.filter(isInactive).length;
  useNotices(cluster, list, isOpen || isOnPage);
  useLimitNotices(cluster, watches);
  const openChange = (change: number): void => {
    setOpen(false);
    router.push(pagePaths.watches(cluster, { change }));
  };
  const label = t('indicator', { count: unread, text: unreadText(unread) });
  const Icon = failed > 0 ? EyeOff : Eye;
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger aria-label={label} title={label} className={buttonClass('quiet', '!gap-1 !px-1.5')}>
        <Icon aria-hidden size={15} className={failed > 0 ? 'text-warn-text' : undefined} />
        {unread > 0 && (
          <span className="tnum min-w-4 rounded-full bg-accent px-1 text-center text-xs font-semibold text-accent-ink">
            {unreadText(unread)}
          </span>
        )}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} collisionPadding={12} className="z-50">
          <Popover.Popup
            onClick={({ target }) => (target as Element).closest('a') !== null && setOpen(false)}
            className="pop max-h-(--available-height) w-[calc(100vw-24px)] max-w-130 overflow-y-auto rounded-base bg-surface shadow-lift outline-none"
          >
            <div className="flex items-center gap-2 border-b border-line px-3 py-2">
              <Popover.Title className="text-sm">{t('mine')}</Popover.Title>
              <span className="text-xs text-ink-3">{t('count', { count: watches.length })}</span>
              {failed > 0 && <span className="text-xs text-warn-text">{t('failed', { count: failed })}</span>}
              <Link href={pagePaths.watches(cluster)} className="link ml-auto text-xs">
                {t('showAll')}
              </Link>
            </div>
            <Newest scope={{ cluster, watches }} showsAllUnread={unread <= rowsMax} onOpen={openChange} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface NewestProps {
  readonly scope: WatchedScope;
  readonly showsAllUnread: boolean;
  readonly onOpen: (id: number) => void;
}

function Newest({ scope, showsAllUnread, onOpen }: NewestProps) {
  const t = useTranslations('watches');
  const [rows, feed] = useWatchedRows(scope, false);
  const atStart = useVisitStart(scope.watches);
  useMarkSeen(scope, rows, showsAllUnread);
  if (rows.error !== null) return <ErrorNote error={rows.error} onRetry={feed.reload} className="m-3" />;
  if (rows.changes === null) return <Skeleton className="m-3 h-10" />;
  if (rows.changes.length === 0) {
    return (
      <CompactEmptyState icon={Eye} title={t(rows.next === null ? 'noChanges' : 'noRecentChanges')}>
        {t('noChangesNext')}
      </CompactEmptyState>
    );
  }
  return (
    <WatchRows
      cluster={scope.cluster}
      changes={rows.changes}
      watches={atStart}
      hasOlder={rows.next !== null}
      rowsMax={rowsMax}
      onOpen={onOpen}
    />
  );
}
