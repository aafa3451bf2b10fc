'use client';

import { parseAsArrayOf, parseAsString, useQueryState } from 'nuqs';
import { useEffect } from 'react';
import { useStorageOwner } from '@/components/account/visitor';
import { browserStore } from '@/lib/queries/browser-store';
import { chartedKeyText, parseChartedKeys, withEdit, type ChartedKey } from './charted-keys';

const saved = browserStore('charts', (text) => parseChartedKeys(text?.split('\n') ?? []));

/**
 * Returns the charts in the URL. If it has none, the user's saved charts are written to it, so that it can be shared.
 * Opening a link does not change the saved charts, but adding, changing or removing a chart does.
 */
export function useChartedKeys(
  cluster: string,
): readonly [readonly ChartedKey[], (keys: readonly ChartedKey[]) => void] {
  const owner = useStorageOwner(cluster);
  const [inUrl, setInUrl] = useQueryState('keys', parseAsArrayOf(parseAsString));
  useEffect(() => {
    const own = saved.read(owner);
    // Deferred, because nuqs drops URL updates while the navigation to this page finishes.
    if (inUrl === null && own.length > 0) queueMicrotask(() => void setInUrl(own.map(chartedKeyText)));
  }, [inUrl, owner, setInUrl]);
  const keys = parseChartedKeys(inUrl ?? []);
  const setKeys = (next: readonly ChartedKey[]): void => {
    saved.write(owner, withEdit(saved.read(owner), keys, next).map(chartedKeyText).join('\n'));
    void setInUrl(next.length === 0 ? null : next.map(chartedKeyText));
  };
  return [keys, setKeys];
}
