'use client';

import { useMemo, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { useToast } from '@/components/ui/toast';
import { browserStore } from '@/lib/queries/browser-store';
import { noWatches, parseWatches, watchesMax, withWatch, type Watch } from './watch-list';

export const watchListStore = browserStore('watched', parseWatches);

export interface WatchList {
  readonly watches: readonly Watch[];
  /** Adds or changes a watch. If the list is full, it shows an error and returns false. */
  readonly put: (watch: Watch) => boolean;
  readonly remove: (path: string) => void;
}

/** Returns the user's watches on a cluster. They are stored in the browser, and all tabs share them. */
export function useWatchList(cluster: string): WatchList {
  const t = useTranslations('watches');
  const toast = useToast();
  const owner = useStorageOwner(cluster);
  const watches = useSyncExternalStore(
    watchListStore.subscribe,
    () => watchListStore.read(owner),
    () => noWatches,
  );
  return useMemo(() => {
    const save = (next: readonly Watch[]): void => watchListStore.write(owner, JSON.stringify(next));
    return {
      watches,
      put: (watch) => {
        const next = withWatch(watchListStore.read(owner), watch);
        if (next === null) toast({ tone: 'danger', title: t('full', { max: watchesMax }) });
        else save(next);
        return next !== null;
      },
      remove: (path) => save(watchListStore.read(owner).filter((watch) => watch.path !== path)),
    };
  }, [owner, watches, t, toast]);
}
