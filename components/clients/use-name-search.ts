'use client';

import { useCallback } from 'react';
import { useSessionNames } from '@/lib/queries/client-details';
import { useNameText } from './name-sources';

/** Returns a lookup of a session's names as one text. The names are loaded only while the user searches. */
export function useNameSearch(cluster: string, filter: string) {
  const isSearching = filter.trim() !== '';
  const { data, isPending } = useSessionNames(cluster, isSearching);
  const textOf = useNameText();
  const namesOf = useCallback(
    (session: string) =>
      (data?.sessions[session] ?? []).map((name) => `${name.name}\n${textOf(name)}`).join('\n'),
    [data, textOf],
  );
  return { namesOf, isPending: isSearching && isPending };
}
