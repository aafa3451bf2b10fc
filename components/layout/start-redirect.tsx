'use client';

import { useQuery } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useEffect, useState, type ReactNode } from 'react';
import { useVisitor } from '@/components/account/visitor';
import { useAddressQuery } from '@/components/ui/address';
import { clustersQuery } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { lastPageOf, noteLastPage } from './last-page';

interface StartRedirectProps {
  readonly isHome: boolean;
  /** The list of clusters. */
  readonly children: ReactNode;
}

/**
 * Leaves the list of clusters where another page is the answer: Add cluster if there is none, and at `/` the page that
 * was open last, or the only cluster.
 */
export function StartRedirect({ isHome, children }: StartRedirectProps) {
  const router = useRouter();
  const { person, mayChangeSettings } = useVisitor();
  const { data, isFetching } = useQuery(clustersQuery);
  // Links to `/` can have the list's filter.
  const isPlainHome = useAddressQuery().toString() === '' && isHome;
  // Another tab must not move this one, so the last page is read once.
  const [last] = useState(() => (isPlainHome ? lastPageOf(person) : undefined));
  const targetOf = (ids: readonly string[]): string | null => {
    if (ids.length === 0) return mayChangeSettings ? pagePaths.addCluster() : null;
    if (last === undefined) return null;
    if (last !== null && ids.includes(last.cluster)) return last.address;
    return ids.length === 1 ? pagePaths.overview(ids[0]!) : null;
  };
  const target = data && targetOf(data.clusters.map(({ id }) => id));
  useEffect(() => {
    // A cached list may lack a cluster that was just added.
    if (typeof target === 'string' && !isFetching) router.replace(target);
  }, [target, isFetching, router]);
  useEffect(() => {
    if (target === null) noteLastPage(person, null);
  }, [target, person]);
  return typeof target === 'string' ? <main aria-busy /> : children;
}
