'use client';

import { parseAsArrayOf, parseAsString, useQueryStates } from 'nuqs';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { useToast } from '@/components/ui/toast';
import { browserStore } from '@/lib/queries/browser-store';
import { watchListStore } from './use-watch-list';
import { fullList, parseLinkedWatches, parseStoredList, withLinked } from './watch-address';
import { watchesMax } from './watch-list';

const longLists = browserStore('watches', parseStoredList);
const parsers = { watch: parseAsArrayOf(parseAsString, ','), path: parseAsString };

/** Adds the watches that the URL names, and removes them from it, so that a reload does not undo a later removal. */
export function useLinkedWatches(cluster: string): void {
  const t = useTranslations('watches');
  const toast = useToast();
  const owner = useStorageOwner(cluster);
  const [{ watch, path }, setQuery] = useQueryStates(parsers);
  useEffect(() => {
    if (watch === null && path === null) return;
    const texts = [...fullList(watch ?? [], longLists.read(cluster)), ...(path === null ? [] : [path])];
    const all = withLinked(watchListStore.read(owner), parseLinkedWatches(texts));
    watchListStore.write(owner, JSON.stringify(all.slice(0, watchesMax)));
    if (all.length > watchesMax) toast({ tone: 'danger', title: t('full', { max: watchesMax }) });
    // Deferred, because nuqs drops URL updates while the navigation to this page finishes.
    queueMicrotask(() => void setQuery(null));
  }, [cluster, owner, watch, path, setQuery, t, toast]);
}
