'use client';

import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { useSavedWatches, useWatchRequests, type WatchUpdate } from '@/lib/queries/saved-watches';
import { newWatches } from './new-watches';

const noWatches: readonly SavedWatch[] = [];

export interface WatchList {
  readonly watches: readonly SavedWatch[];
  /** Adds or changes a watch. After a failure, it shows the error and resolves with false. */
  readonly put: (watch: WatchUpdate) => Promise<boolean>;
  /** Removes a watch, and offers to undo that. It never rejects. */
  readonly remove: (watch: SavedWatch) => Promise<void>;
  /** Makes a watch ignore a subtree, and offers to undo that. It never rejects. */
  readonly ignore: (watch: SavedWatch, subtree: string) => Promise<void>;
}

/** Returns the user's watches on a cluster, with actions that report their failures in toasts. */
export function useWatchList(cluster: string): WatchList {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const toast = useToast();
  const requests = useWatchRequests(cluster);
  const watches = useSavedWatches(cluster).data?.watches ?? noWatches;
  return useMemo((): WatchList => {
    const attempt = (
      request: Promise<unknown>,
      failure: 'notSaved' | 'notRemoved',
      path: string,
    ): Promise<boolean> =>
      request.then(
        () => true,
        (error: Error) => {
          const title = t(failure, { path: readable(path) });
          toast({ id: `watch ${path}`, tone: 'danger', title, error });
          return false;
        },
      );
    const put = async (watch: WatchUpdate): Promise<boolean> => {
      const isSaved = await attempt(requests.save([watch]), 'notSaved', watch.path);
      if (isSaved && watch.mode !== undefined) newWatches.add(cluster, watch.path);
      return isSaved;
    };
    const remove = async ({ path, mode, isMuted, ignored, target }: SavedWatch): Promise<void> => {
      if (!(await attempt(requests.remove(path), 'notRemoved', path))) return;
      const onClick = (): void => void put({ path, mode, isMuted, ignored, target: target ?? undefined });
      toast({
        id: `watch ${path}`,
        title: t('removed', { path: readable(path) }),
        action: { label: t('undo'), onClick },
      });
    };
    const ignore = async ({ path, ignored }: SavedWatch, subtree: string): Promise<void> => {
      if (!(await put({ path, ignored: [...ignored, subtree] }))) return;
      toast({
        id: `watch ${path}`,
        title: t('ignored.done', { path: readable(subtree) }),
        action: { label: t('undo'), onClick: () => void put({ path, ignored }) },
      });
    };
    return { watches, put, remove, ignore };
  }, [cluster, watches, requests, t, readable, toast]);
}
