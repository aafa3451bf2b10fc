'use client';

import { useRouter, useSearchParams } from 'next/navigation';
import { useEffect, useState } from 'react';
import { useVisitor } from '@/components/account/visitor';
import { lastPageOf, noteLastPage } from '@/components/layout/last-page';
import type { ClusterView } from '@/lib/api/clusters';
import { pagePaths } from '@/lib/queries/paths';

/**
 * Leaves the list of clusters where another page is the answer: Add cluster if there is none, and at `/` the page that
 * was open last, or the only cluster. Returns whether it leaves.
 */
export function useLanding(
  isHome: boolean,
  clusters: readonly ClusterView[] | undefined,
  isFetching: boolean,
): boolean {
  const router = useRouter();
  const { person, mayChangeSettings } = useVisitor();
  // Links to `/` can have the list's filter.
  const isPlainHome = useSearchParams().toString() === '' && isHome;
  // Another tab must not move this one, so the last page is read once.
  const [last] = useState(() => (isPlainHome ? lastPageOf(person) : undefined));
  const targetOf = (ids: readonly string[]): string | null => {
    if (ids.length === 0) return mayChangeSettings ? pagePaths.addCluster() : null;
    if (last === undefined) return null;
    if (last !== null && ids.includes(last.cluster)) return last.address;
    return ids.length === 1 ? pagePaths.overview(ids[0]!) : null;
  };
  const target = clusters && targetOf(clusters.map(({ id }) => id));
  useEffect(() => {
    // A cached list may lack a cluster that was just added.
    if (target === undefined || isFetching) return;
    if (target !== null) router.replace(target);
  }, [target, isFetching, router]);
  useEffect(() => {
    if (target === null) noteLastPage(person, null);
  }, [target, person]);
  return typeof target === 'string';
}
