'use client';

import { parseAsString, useQueryStates } from 'nuqs';

/** The page's state in the URL: the path of the selected lock, and the ID of a running or finished search. */
export function useLocksUrlState() {
  const [query, setQuery] = useQueryStates({ path: parseAsString, scan: parseAsString });
  return {
    ...query,
    setPath: (path: string | null) => void setQuery({ path }, { history: 'push' }),
    setScan: (scan: string | null) => void setQuery({ scan }, { history: 'push' }),
  };
}
