'use client';

import { parseAsArrayOf, parseAsString, useQueryStates } from 'nuqs';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { pagePaths } from '@/lib/queries/paths';
import { useMayWatch, useWatchRequests } from '@/lib/queries/saved-watches';
import { uploadWatches } from './upload-watches';
import { parseLinkedWatches } from './watch-address';

const parsers = { watch: parseAsArrayOf(parseAsString, ',') };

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
  const [{ watch }, setQuery] = useQueryStates(parsers);
  const link = mayWatch && watch !== null ? JSON.stringify(watch) : null;
  const handled = useRef<string | null>(null);
  const [failed, setFailed] = useState<string | null>(null);
  useEffect(() => {
    if (handled.current === link) return;
    handled.current = link;
    if (link === null) return;
    void uploadWatches(cluster, requests, parseLinkedWatches(watch ?? [])).then((failures) => {
      const [first] = failures;
      if (first !== undefined) {
        const title = t('linkFailed', { path: readable(first[0]), others: failures.size - 1 });
        toast({ tone: 'danger', title, error: first[1] });
      }
      // The user may have left the page. After a temporary failure, keep the URL for a reload.
      const isDone = [...failures.values()].every(({ isRefusal }) => isRefusal);
      if (isDone && location.pathname.endsWith(pagePaths.watches(cluster))) void setQuery(null);
      else setFailed(link);
    });
  });
  return link !== null && link !== failed;
}
