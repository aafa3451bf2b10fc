'use client';

import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { useToast } from '@/components/ui/toast';
import { useWatchRequests } from '@/lib/queries/saved-watches';
import { browserWatches, type BrowserWatch } from './browser-watches';
import { uploadWatches } from './upload-watches';

export interface BrowserWatchActions {
  /** Removes each watch from the storage once the console has it. Resolves with the number of failures. */
  readonly upload: (watches: readonly BrowserWatch[]) => Promise<number>;
  readonly discard: (path: string) => void;
}

export function useBrowserWatchActions(cluster: string): BrowserWatchActions {
  const owner = useStorageOwner(cluster);
  const requests = useWatchRequests(cluster);
  const update = (change: (watch: BrowserWatch) => readonly BrowserWatch[]): void =>
    browserWatches.write(owner, JSON.stringify(browserWatches.read(owner).flatMap(change)));
  return {
    async upload(watches) {
      const failures = await uploadWatches(cluster, requests, watches);
      // A tab of the earlier release may have stored others meanwhile.
      update((watch) => {
        if (!watches.some(({ path, mode }) => path === watch.path && mode === watch.mode)) return [watch];
        return failures.has(watch.path) ? [{ ...watch, failure: failures.get(watch.path) }] : [];
      });
      return failures.size;
    },
    discard: (path) => update((watch) => (watch.path === path ? [] : [watch])),
  };
}

/** Uploads the stored watches that the console has not refused, once for each load of a page. */
export function CarryOver({ cluster }: { readonly cluster: string }): null {
  const t = useTranslations('watches.stored');
  const toast = useToast();
  const owner = useStorageOwner(cluster);
  const { upload } = useBrowserWatchActions(cluster);
  const hasStarted = useRef(false);
  useEffect(() => {
    if (hasStarted.current) return;
    hasStarted.current = true;
    const due = browserWatches.read(owner).filter(({ failure }) => failure?.isRefusal !== true);
    if (due.length === 0) return;
    void upload(due).then(
      (count) =>
        count > 0 && toast({ tone: 'danger', title: t('failed', { count }), detail: t('failedNext') }),
    );
  });
  return null;
}
