'use client';

import { parseAsArrayOf, parseAsString, useQueryState } from 'nuqs';
import { useCallback, useSyncExternalStore } from 'react';
import { truncateForUrl } from '@/lib/base/url-limit';
import { browserStore } from '@/lib/queries/browser-store';
import { parseStoredList, moreText, wholeList } from './watch-address';

const store = browserStore('watches', parseStoredList);

/**
 * Returns the watch list from the URL, and its setter. A list that is too long for the URL is completed from browser
 * storage, and is null until the storage has been read.
 */
export function useWatchAddress(
  cluster: string,
): readonly [readonly string[] | null, (texts: readonly string[]) => void] {
  const [inAddress, setInAddress] = useQueryState('watch', parseAsArrayOf(parseAsString, ','));
  const kept = useSyncExternalStore(
    store.subscribe,
    () => store.read(cluster),
    () => null,
  );
  const set = useCallback(
    (texts: readonly string[]): void => {
      const first = truncateForUrl(texts);
      const isWhole = first.length === texts.length;
      if (!isWhole) store.write(cluster, JSON.stringify(texts));
      void setInAddress(isWhole ? [...texts] : [...first, moreText]);
    },
    [cluster, setInAddress],
  );
  return [inAddress && wholeList(inAddress, kept), set];
}
