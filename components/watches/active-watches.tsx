'use client';

import { Popover } from '@base-ui/react/popover';
import { useQueryClient } from '@tanstack/react-query';
import { Eye, EyeOff } from 'lucide-react';
import { usePathname } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { CompactEmptyState } from '@/components/ui/states';
import { useLive } from '@/lib/queries/live';
import { pagePaths } from '@/lib/queries/paths';
import { useMarkSeen } from './use-mark-seen';
import { useNotices } from './use-notices';
import { useWatchList } from './use-watch-list';
import { useWatchLog, type ShownLog } from './use-watch-log';
import { useWatchStatus } from './use-watch-status';
import { WatchRows } from './watch-rows';
import { WatchRunner } from './watch-runner';

const countMax = 99;
const rowsMax = 6;
/** Shorter interruptions, such as a reload, are listed only on the Watches page. */
const briefGapMs = 15_000;

/** Runs the user's watches, and shows the count of unseen changes with a popover that lists them. */
export function ActiveWatches({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const [isOpen, setOpen] = useState(false);
  const isOnPage = usePathname() === pagePaths.watches(cluster);
  const log = useWatchLog(cluster);
  const { watches } = useWatchList(cluster);
  const statusOf = useWatchStatus(cluster);
  const failed = watches.filter((watch) => statusOf(watch).state === 'failed').length;
  useNotices(cluster, log, { isListed: isOpen || isOnPage, isWriting: useRunner(cluster) });
  const label = t('indicator', { count: log.unseen });
  const Icon = failed > 0 ? EyeOff : Eye;
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger aria-label={label} title={label} className={buttonClass('quiet', '!gap-1 !px-1.5')}>
        <Icon aria-hidden size={15} className={failed > 0 ? 'text-warn-text' : undefined} />
        {log.unseen > 0 && (
          <span className="tnum min-w-4 rounded-full bg-accent px-1 text-center text-xs font-semibold text-accent-ink">
            {log.unseen > countMax ? `${countMax}+` : log.unseen}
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
              <Popover.Title className="text-sm">{t('title')}</Popover.Title>
              <span className="text-xs text-ink-3">{t('count', { count: watches.length })}</span>
              {failed > 0 && <span className="text-xs text-warn-text">{t('failed', { count: failed })}</span>}
              <Link href={pagePaths.watches(cluster)} className="link ml-auto text-xs">
                {t('showAll')}
              </Link>
            </div>
            <Newest cluster={cluster} log={log} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Newest({ cluster, log }: { readonly cluster: string; readonly log: ShownLog }) {
  const t = useTranslations('watches');
  const seen = useMarkSeen(log);
  const entries = log.entries.filter(
    ({ gap, repeats }) => gap?.ms === undefined || gap.ms / repeats > briefGapMs,
  );
  if (entries.length === 0) {
    return (
      <CompactEmptyState icon={Eye} title={t('noChanges')}>
        {t('noChangesNext')}
      </CompactEmptyState>
    );
  }
  return (
    <>
      <WatchRows cluster={cluster} entries={entries.slice(0, rowsMax)} seen={seen} />
      {entries.length > rowsMax && (
        <p className="border-t border-line px-3 py-2 text-xs">
          <Link href={pagePaths.watches(cluster)} className="link">
            {t('older', { count: entries.length - rowsMax })}
          </Link>
        </p>
      )}
    </>
  );
}

/** Returns a function that says whether this tab writes the log. */
function useRunner(cluster: string): () => boolean {
  const owner = useStorageOwner(cluster);
  const { client } = useLive();
  const queries = useQueryClient();
  const runner = useRef<WatchRunner | null>(null);
  useEffect(() => {
    runner.current = new WatchRunner(cluster, owner, client, queries);
    return runner.current.start();
  }, [cluster, owner, client, queries]);
  return () => runner.current?.isWriting === true;
}
