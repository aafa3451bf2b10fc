'use client';

import { parseAsBoolean, parseAsInteger, useQueryStates } from 'nuqs';

export function useMembersUrlState() {
  const [query, setQuery] = useQueryStates({
    all: parseAsBoolean.withDefault(false),
    since: parseAsInteger,
    members: parseAsBoolean.withDefault(false),
  });
  return {
    /** Whether to also show the settings on which all members agree. */
    all: query.all,
    setAll: (all: boolean) => void setQuery({ all }),
    members: query.members,
    setMembers: (members: boolean) => void setQuery({ members }, { history: 'push' }),
    /** When a restart of all members began, in epoch ms. */
    since: query.since,
    setSince: (since: number | null) => void setQuery({ since }, { history: 'push' }),
  };
}

export type MembersUrlState = ReturnType<typeof useMembersUrlState>;
