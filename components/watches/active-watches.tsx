'use client';

import { Popover } from '@base-ui/react/popover';
import { Eye, EyeOff } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import { pagePaths, type WatchView } from '@/lib/queries/paths';
import { Differences } from './differences';
import { MarkAsRead } from './mark-as-read';
import { badgeText, differencesOf, hasNews } from './unread';
import { useLimitNotices } from './use-limit-notices';
import { useNotices } from './use-notices';
import { isInactive } from './use-watch-texts';

export interface ActiveWatchesProps {
  readonly cluster: string;
  readonly list: SavedWatchesResponse;
}

/** Announces changes, and counts the differences, and lists them in a popover. */
export function ActiveWatches({ cluster, list }: ActiveWatchesProps) {
  const t = useTranslations('watches');
  const [isOpen, setOpen] = useState(false);
  const isOnPage = usePathname() === pagePaths.watches(cluster);
  const { watches } = list;
  const count = differencesOf(watches);
  const failed = watches.filter(isInactive).length;
  useNotices(cluster, list, isOpen || isOnPage);
  useLimitNotices(cluster, watches);
  const label = count === null ? t('counting') : t('indicator', { count });
  const Icon = failed > 0 ? EyeOff : Eye;
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger aria-label={label} title={label} className={buttonClass('quiet', '!gap-1 !px-1.5')}>
        <Icon aria-hidden size={15} className={failed > 0 ? 'text-warn-text' : undefined} />
        {count !== 0 && (
          <span className="tnum min-w-4 rounded-full bg-accent px-1 text-center text-xs font-semibold text-accent-ink">
            {count === null ? '…' : badgeText(count)}
          </span>
        )}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner align="end" sideOffset={6} collisionPadding={12} className="z-50">
          <Popover.Popup className="pop max-h-(--available-height) w-[calc(100vw-24px)] max-w-130 overflow-y-auto rounded-base bg-surface shadow-lift outline-none">
            <News cluster={cluster} list={list} onLeave={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface NewsProps extends ActiveWatchesProps {
  readonly onLeave: () => void;
}

function News({ cluster, list: { watches, position }, onLeave }: NewsProps) {
  const t = useTranslations('watches');
  const router = useRouter();
  const failed = watches.filter(isInactive).length;
  const onView = (view: WatchView): void => {
    onLeave();
    router.push(pagePaths.watches(cluster, view));
  };
  return (
    <div onClick={({ target }) => (target as Element).closest('a') !== null && onLeave()}>
      <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2">
        <Popover.Title className="text-sm">{t('mine')}</Popover.Title>
        <span className="text-xs text-ink-3">{t('count', { count: watches.length })}</span>
        {failed > 0 && <span className="text-xs text-warn-text">{t('failed', { count: failed })}</span>}
        <Link href={pagePaths.watches(cluster)} className="link ml-auto text-xs">
          {t('showAll')}
        </Link>
        {watches.some(hasNews) && <MarkAsRead cluster={cluster} position={position} />}
      </div>
      <div className="max-h-96 overflow-x-hidden overflow-y-auto">
        <Differences {...{ cluster, watches, onView }} />
      </div>
    </div>
  );
}
