'use client';

import { useEffect, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { shortcutOf } from '@/components/ui/shortcuts';
import { useToast } from '@/components/ui/toast';
import { useSteady } from '@/components/ui/use-steady';
import { bookmarksMax } from '@/lib/queries/saved-path-lists';
import { noteVisit, toggleBookmark, useIsBookmarked } from '@/lib/queries/saved-paths';

export interface BookmarkState {
  readonly is: boolean;
  readonly toggle: () => void;
}

/**
 * A znode reached by keyboard counts as visited only after this time,
 * or stepping through the tree would flood the recent paths.
 */
const passingMs = 3_000;

/** Returns the znode's bookmark state and binds the bookmark shortcut. Records an existing znode as visited. */
export function useBookmark(
  cluster: string,
  path: string,
  exists: boolean,
  isPassing: boolean,
): BookmarkState {
  const t = useTranslations('places');
  const toast = useToast();
  const is = useIsBookmarked(cluster, path);
  useEffect(() => {
    if (!exists) return;
    if (!isPassing) return noteVisit(cluster, path);
    const timer = setTimeout(() => noteVisit(cluster, path), passingMs);
    return () => clearTimeout(timer);
  }, [exists, isPassing, cluster, path]);
  const toggle = useSteady((): void => {
    if (toggleBookmark(cluster, path)) return;
    toast({ tone: 'danger', title: t('full', { max: String(bookmarksMax) }), detail: t('fullNext') });
  });
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const within = event.target instanceof HTMLElement ? event.target.closest('[role="dialog"]') : null;
      if (within !== null || shortcutOf(event, 'znode') !== 'bookmark') return;
      event.preventDefault();
      toggle();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [toggle]);
  return useMemo(() => ({ is, toggle }), [is, toggle]);
}
