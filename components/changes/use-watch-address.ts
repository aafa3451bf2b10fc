'use client';

import { parseAsArrayOf, parseAsString, useQueryState } from 'nuqs';
import { useCallback, useSyncExternalStore } from 'react';
import { truncateForUrl } from '@/lib/base/url-limit';
import { browserStore } from '@/lib/queries/browser-store';
import { parseStoredList, moreMarker, fullList } from './watch-address';

const store = browserStore('watches', parseStoredList);

/**
 * Returns the watch list from the URL, and its setter. A list that is too long for the URL is completed from browser
 * storage, and is null until the storage has been read.
 */
export function useWatchParam(
  cluster: string,
): readonly [readonly string[] | null, (texts: readonly string[]) => void] {
  const [inUrl, setInUrl] = useQueryState('watch', parseAsArrayOf(parseAsString, ','));
  const stored = useSyncExternalStore(
    store.subscribe,
    () => store.read(cluster),
    () => null,
  );
  const set = useCallback(
    (texts: readonly string[]): void => {
      const first = truncateForUrl(texts);
      const fits = first.length === texts.length;
      if (!fits) store.write(cluster, JSON.stringify(texts));
      void setInUrl(fits ? [...texts] : [...first, moreMarker]);
    },
    [cluster, setInUrl],
  );
  return [inUrl && fullList(inUrl, stored), set];
}
