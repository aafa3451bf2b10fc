'use client';

import { parseAsArrayOf, parseAsString, useQueryStates } from 'nuqs';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { pagePaths } from '@/lib/queries/paths';
import { useMayWatch, useWatchRequests } from '@/lib/queries/saved-watches';
import { userStore } from '@/lib/queries/user-storage';
import { uploadWatches } from './upload-watches';
import { fullList, parseLinkedWatches, parseStoredList } from './watch-address';

const longLists = userStore('watches', parseStoredList);
const parsers = { watch: parseAsArrayOf(parseAsString, ','), path: parseAsString };

/**
 * Adds the watches that the URL names, and then removes them from it, so that a reload does not undo a later removal.
 * Returns whether they are still being added.
 */
export function useLinkedWatches(cluster: string): boolean {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const toast = useToast();
  const requests = useWatchRequests(cluster);
  const mayWatch = useMayWatch(cluster) === true;
  const [{ watch, path }, setQuery] = useQueryStates(parsers);
  const link = mayWatch && (watch !== null || path !== null) ? JSON.stringify([watch, path]) : null;
  const handled = useRef<string | null>(null);
  const [failed, setFailed] = useState<string | null>(null);
  useEffect(() => {
    if (handled.current === link) return;
    handled.current = link;
    if (link === null) return;
    const texts = [...fullList(watch ?? [], longLists.read(cluster)), ...(path === null ? [] : [path])];
    void uploadWatches(cluster, requests, parseLinkedWatches(texts)).then((failures) => {
      const [first] = failures;
      if (first !== undefined) {
        const title = t('linkFailed', { path: readable(first[0]), others: failures.size - 1 });
        toast({ tone: 'danger', title, error: first[1] });
      }
      // Clear the URL only on this page, as others use `path` too. After a temporary failure, keep it for a reload.
      const isDone = [...failures.values()].every(({ isRefusal }) => isRefusal);
      if (isDone && location.pathname.endsWith(pagePaths.watches(cluster))) void setQuery(null);
      else setFailed(link);
    });
  });
  return link !== null && link !== failed;
}
