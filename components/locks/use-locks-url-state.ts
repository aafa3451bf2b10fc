'use client';

import { parseAsString, useQueryStates } from 'nuqs';

/** The page's state in the URL: the path of the selected lock, the list's filter, and the ID of a search. */
export function useLocksUrlState() {
  const [query, setQuery] = useQueryStates({
    path: parseAsString,
    scan: parseAsString,
    q: parseAsString.withDefault(''),
  });
  return {
    ...query,
    setPath: (path: string | null) => void setQuery({ path }, { history: 'push' }),
    setQ: (q: string) => void setQuery({ q }, { history: 'replace', throttleMs: 200 }),
    setScan: (scan: string | null) => void setQuery({ scan }, { history: 'push' }),
  };
}
