'use client';

import { Popover } from '@base-ui/react/popover';
import { Eye, EyeOff } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import type { SavedWatch, SavedWatchesResponse } from '@/lib/api/saved-watches';
import { pagePaths, type WatchView } from '@/lib/queries/paths';
import { Differences } from './differences';
import { unreadText } from './unread-count';
import { useLimitNotices } from './use-limit-notices';
import { useNotices } from './use-notices';
import { isInactive } from './use-watch-texts';
import { useVisit } from './visit';

export interface ActiveWatchesProps {
  readonly cluster: string;
  readonly list: SavedWatchesResponse;
}

/** Announces changes, and shows the count of unread ones with a popover of what is different. */
export function ActiveWatches({ cluster, list }: ActiveWatchesProps) {
  const t = useTranslations('watches');
  const [isOpen, setOpen] = useState(false);
  const isOnPage = usePathname() === pagePaths.watches(cluster);
  const { watches, unread } = list;
  const failed = watches.filter(isInactive).length;
  useNotices(cluster, list, isOpen || isOnPage);
  useLimitNotices(cluster, watches);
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
          <Popover.Popup className="pop max-h-(--available-height) w-[calc(100vw-24px)] max-w-130 overflow-y-auto rounded-base bg-surface shadow-lift outline-none">
            <News cluster={cluster} watches={watches} onLeave={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface NewsProps extends Pick<ActiveWatchesProps, 'cluster'> {
  readonly watches: readonly SavedWatch[];
  readonly onLeave: () => void;
}

function News({ cluster, watches, onLeave }: NewsProps) {
  const t = useTranslations('watches');
  const router = useRouter();
  const visit = useVisit(cluster, watches, false);
  const failed = watches.filter(isInactive).length;
  const leave = (): void => {
    visit.handOver();
    onLeave();
  };
  const onView = (view: WatchView): void => {
    leave();
    router.push(pagePaths.watches(cluster, view));
  };
  return (
    <div onClick={({ target }) => (target as Element).closest('a') !== null && leave()}>
      <div className="flex items-center gap-2 border-b border-line px-3 py-2">
        <Popover.Title className="text-sm">{t('mine')}</Popover.Title>
        <span className="text-xs text-ink-3">{t('count', { count: watches.length })}</span>
        {failed > 0 && <span className="text-xs text-warn-text">{t('failed', { count: failed })}</span>}
        <Link href={pagePaths.watches(cluster)} className="link ml-auto text-xs">
          {t('showAll')}
        </Link>
      </div>
      <div className="max-h-96 overflow-x-hidden overflow-y-auto">
        <Differences {...{ cluster, watches, visit, onView }} />
      </div>
    </div>
  );
}
