'use client';

import { parseAsString, useQueryStates } from 'nuqs';
import type { AccessParams } from '@/lib/queries/access';

const fields = {
  user: parseAsString,
  groups: parseAsString,
  cluster: parseAsString,
  right: parseAsString,
  path: parseAsString,
};

const orNull = (text: string | undefined): string | null => text || null;

/** Keeps the query in the URL, so that a permission error can link to it and users can share it. */
export function useAccessUrlState() {
  const [query, setQuery] = useQueryStates(fields, { history: 'push' });
  const { user, groups, cluster, right: permission, path } = query;
  const question: AccessParams = {
    user: user ?? undefined,
    groups: groups ?? undefined,
    cluster: cluster ?? undefined,
    // The server rejects an unknown permission, and the page shows that error.
    right: (permission ?? undefined) as AccessParams['right'],
    path: path ?? undefined,
  };
  return {
    question,
    key: JSON.stringify(query),
    ask: (next: AccessParams) =>
      void setQuery({
        user: orNull(next.user),
        groups: orNull(next.groups),
        cluster: orNull(next.cluster),
        right: orNull(next.right),
        path: orNull(next.path),
      }),
  };
}
