'use client';

import { usePathname, useSearchParams } from 'next/navigation';
import { useMemo, useRef, useSyncExternalStore } from 'react';
import { basePath } from '@/lib/queries/paths';
import { addressChanges, pendingPage } from './address-changes';

/**
 * Returns the query of the page's address, and renders again only if one of `keys` changes. By default that is any key.
 * Use it instead of `useSearchParams`: the router does not hear of a page's own changes, because it would render the
 * whole frame for each (components/layout/navigation-guard.ts).
 */
export function useAddressQuery(keys?: readonly string[]): URLSearchParams {
  const page = usePathname();
  const routed = useSearchParams();
  const last = useRef<{ page: string; query: string } | null>(null);
  const only = (query: string): string => {
    const params = [...new URLSearchParams(query)];
    return String(new URLSearchParams(params.filter(([key]) => keys?.includes(key) ?? true)));
  };
  const ofRouter = (): string => only(String(routed));
  // A navigation renders the new page before it changes the address. Back changes the address first.
  const read = (): string => {
    if (isAt(page)) last.current = { page, query: only(location.search) };
    return last.current?.page === page ? last.current.query : ofRouter();
  };
  const query = useSyncExternalStore(addressChanges.subscribe, read, ofRouter);
  return useMemo(() => new URLSearchParams(query), [query]);
}

/**
 * Returns a check of whether the user is still on this page, and has not clicked a link to another. Slow work asks
 * before it opens its result, because a newer navigation cancels the user's.
 */
export function useIsStaying(): () => boolean {
  const page = usePathname();
  return () => isAt(page) && (pendingPage.get() ?? page) === page;
}

/** A page's path is `/` also where the address has only the base path. */
const isAt = (page: string): boolean =>
  location.pathname === basePath + page || `${location.pathname}/` === basePath + page;
